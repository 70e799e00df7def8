package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// A group of actors that run functions: each message is a function.
interface ActorGroup {

  /// Sends a function to one of the actors.
  void tell(int actor, Runnable function);

  /// {@return a new group of actors}
  ///
  /// @param side `pekko`, `handler` or `loop`
  /// @param size the number of actors
  static ActorGroup of(String side, int size) {
    return switch (side) {
      case "pekko" -> new PekkoGroup(size);
      case "handler" ->
          new TalmaGroup(size, Actor.handler(() -> (function, ctx) -> function.run()));
      case "loop" ->
          new TalmaGroup(
              size,
              (mailbox, ctx) -> {
                for (var function : mailbox) {
                  function.run();
                }
              });
      default -> throw new IllegalArgumentException(side);
    };
  }

  /// A group of Talma's actors.
  final class TalmaGroup extends TalmaState implements ActorGroup {
    private final java.util.List<dev.talma.ActorRef<Runnable>> actors;

    TalmaGroup(int size, Actor<Runnable> actor) {
      actors = Stream.generate(() -> system.spawn(actor)).limit(size).toList();
    }

    @Override
    public void tell(int actor, Runnable function) {
      actors.get(actor).send(function);
    }
  }

  /// A group of Pekko's actors.
  final class PekkoGroup extends PekkoState implements ActorGroup {
    private final java.util.List<org.apache.pekko.actor.typed.ActorRef<Runnable>> actors;

    PekkoGroup(int size) {
      actors =
          Stream.generate(() ->
                  spawn(
                      Behaviors.<Runnable>receiveMessage(function -> {
                        function.run();
                        return Behaviors.same();
                      })))
              .limit(size)
              .toList();
    }

    @Override
    public void tell(int actor, Runnable function) {
      actors.get(actor).tell(function);
    }
  }
}
