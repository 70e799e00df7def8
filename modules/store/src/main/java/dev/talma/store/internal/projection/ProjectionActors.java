package dev.talma.store.internal.projection;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.store.Projection;
import java.util.Optional;
import java.util.function.Function;

/// Makes the actors of a [Projection].
///
/// @param beginsNow see [Projection#fromNow]
public record ProjectionActors(
    Projection projection, EventFeed<?> feed, ProjectionTarget target, boolean beginsNow)
    implements Function<String, Actor<ProjectionCommand>> {
  /// The name of the actor that polls.
  public static final String DRIVER = "driver";

  /// {@return the factory of a type, if the type is that of a projection}
  public static Optional<ProjectionActors> of(ActorType<?> type) {
    Object factory = type.factory();
    return factory instanceof ProjectionActors actors ? Optional.of(actors) : Optional.empty();
  }

  @Override
  public Actor<ProjectionCommand> apply(String name) {
    return target instanceof SendingTarget<?> sending && !name.equals(DRIVER)
        ? sending.actor()
        : ProjectionDriver.actor(feed, target, beginsNow, projection);
  }
}
