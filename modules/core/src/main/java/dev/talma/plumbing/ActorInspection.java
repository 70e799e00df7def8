package dev.talma.plumbing;

import dev.talma.ActorRef;
import dev.talma.internal.ActorInspector;
import dev.talma.observation.Counters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Shows what one actor does now: its current message, its stack, its waiting messages, its asks
/// and its timers. Each method returns the current value, so two calls may show different moments.
///
/// {@snippet :
/// ActorInspection inspection = ActorInspection.of(actor).orElseThrow();
/// inspection.handling().ifPresent(handled -> IO.println(handled.message()));
/// inspection.stack().forEach(IO::println);
/// }
///
/// *Cost*: an actor does no work for its inspection. Only [#stack()] stops the actor, for some
/// microseconds.
///
/// *Threading*: every thread may call every method.
public interface ActorInspection {

  /// {@return the inspection of an actor; empty if the actor has ended, or lives on another node}
  ///
  /// @param actor the actor
  static Optional<ActorInspection> of(ActorRef<?> actor) {
    return ActorInspector.of(actor);
  }

  /// {@return the type of the actor, as in [Counters#waiting()]}
  String type();

  /// {@return the message that the actor is handling; empty if there is none} If the actor has
  /// taken another message in a [selective receive][dev.talma.Mailbox#receive], the result is that
  /// other message.
  Optional<Handled> handling();

  /// {@return the stack of the thread that runs the code of the actor, innermost call first} The
  /// stack does not contain the calls of the runtime that lead to the code of the actor. The list
  /// is empty while no thread runs this code.
  List<StackTraceElement> stack();

  /// {@return the ask whose reply the thread of the actor waits for; empty if it waits for none}
  Optional<Ask> awaits();

  /// {@return the asks by [dev.talma.Context#ask] that have no outcome yet}
  List<Ask> asks();

  /// {@return the requests to this actor whose reply the actor has
  /// [deferred][dev.talma.Context#deferReply], and that still wait for a reply}
  List<Ask> deferred();

  /// {@return the timers of the actor}
  List<PendingTimer> timers();

  /// {@return the number of waiting messages for each class of messages}
  ///
  /// @param limit the method counts about this number of messages, and ignores further messages
  Map<String, Integer> waiting(int limit);

  /// A message that an actor is handling.
  ///
  /// @param message the message
  /// @param sender the actor that has sent the message; empty if the sender was no actor
  /// @param delivery an object that stands for this delivery of the message. If a later inspection
  ///   returns the same object, the actor has handled the same message all the time
  record Handled(Object message, Optional<ActorRef<?>> sender, Object delivery) {}

  /// An ask without an outcome.
  ///
  /// @param target the asked actor
  /// @param request the request
  /// @param age the time since the ask has begun
  /// @param timeout how long the ask may take
  record Ask(ActorRef<?> target, Object request, Duration age, Duration timeout) {}

  /// A timer that will send a message to its actor.
  ///
  /// @param message the message
  /// @param key the key of the timer; empty if it has none
  /// @param left the time until the next message; zero if the message waits in the mailbox
  /// @param period the time between two messages; empty if the timer sends only one message
  record PendingTimer(
      Object message, Optional<Object> key, Duration left, Optional<Duration> period) {}
}
