package dev.talma.store.internal.projection;

import dev.talma.Request;
import dev.talma.codec.KnownAs;
import dev.talma.plumbing.ActorRole;
import dev.talma.store.Projection;
import java.util.Optional;

/// The messages of the actors of a [Projection]. They go to other nodes, so their names must stay.
@KnownAs("dev.talma.store.ProjectionCommand")
@ActorRole.Is(ActorRole.SERVICE)
public sealed interface ProjectionCommand {

  // --- for the driver

  /// Ends a pause of the driver.
  ///
  /// @param evenIfFailing whether the pause after a failure ends, too
  record Hurry(boolean evenIfFailing) implements ProjectionCommand {}

  record ShowFailure() implements ProjectionCommand, Request<ProjectionCommand, Shown> {}

  record Shown(Optional<Projection.Failure> failure) {}

  /// See [dev.talma.durable.Intervention#skipEvent].
  record SkipEvent(long position)
      implements ProjectionCommand, Request<ProjectionCommand, Answer> {}

  record Answer(Optional<String> refusal) {}

  // --- for the actor of a SendingTarget; the reply is its position afterwards

  record ShowPosition() implements ProjectionCommand, Request<ProjectionCommand, Long> {}

  record Advance(long from, long head, int limit)
      implements ProjectionCommand, Request<ProjectionCommand, Long> {}

  record Skip(long from, long to)
      implements ProjectionCommand, Request<ProjectionCommand, Boolean> {}
}
