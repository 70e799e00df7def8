package dev.talma.store.internal.projection;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.admin.Operable;
import dev.talma.admin.Operation;
import dev.talma.durable.ActorId;
import dev.talma.durable.Storage;
import dev.talma.store.Projection;
import java.util.Optional;
import java.util.function.Function;

/// Makes the actors of a [Projection].
///
/// @param beginsNow see [Projection#fromNow]
public record ProjectionActors(
    Projection projection, EventFeed<?> feed, ProjectionTarget target, boolean beginsNow)
    implements Function<String, Actor<ProjectionCommand>>, Operable {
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

  @Override
  public boolean has(Operation.Verb verb) {
    return verb == Operation.Verb.SKIP_EVENT;
  }

  @Override
  public Optional<Before> before(ActorSystem system, String name) {
    return Optional.of(
        new Before("", failure(system).map(Projection.Failure::text).orElse(""), ""));
  }

  @Override
  public Optional<String> perform(ActorSystem system, Operation operation) {
    return driver(system)
        .ask(new ProjectionCommand.SkipEvent(Long.parseLong(operation.arguments().get(1))))
        .refusal();
  }

  @Override
  public Optional<Long> failingPosition(ActorSystem system) {
    return failure(system).flatMap(Projection.Failure::position);
  }

  private Optional<Projection.Failure> failure(ActorSystem system) {
    return driver(system).ask(new ProjectionCommand.ShowFailure()).failure();
  }

  @SuppressWarnings("unchecked") // this is the factory of that type
  private ActorRef<ProjectionCommand> driver(ActorSystem system) {
    return (ActorRef<ProjectionCommand>)
        Storage.of(system).references().refer(new ActorId(feed.actorType(), DRIVER));
  }
}
