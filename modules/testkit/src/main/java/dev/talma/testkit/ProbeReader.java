package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Signal;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs on the test's thread: waits for the messages and signals of the probe's actor, and creates
/// the errors.
final class ProbeReader {
  private final TestContext context;
  private final ActorRef<Object> self;
  private final ProbeActor actor;

  private volatile Optional<ReceivedMessage> last = Optional.empty();

  ProbeReader(TestContext context, ActorRef<Object> self, ProbeActor actor) {
    this.context = context;
    this.self = self;
    this.actor = actor;
  }

  /// Takes the next message.
  ///
  /// @return the message; empty if no message arrived in time
  Optional<ReceivedMessage> next(WaitDeadline deadline) {
    try {
      Optional<ReceivedMessage> next = actor.received.take(deadline);
      last = next.or(() -> last);
      return next;
    } catch (InterruptedException e) {
      throw context.interrupted(name() + " waited for a message", e);
    }
  }

  /// {@return the message that was taken last}
  Optional<ReceivedMessage> last() {
    return last;
  }

  <S extends Signal> S signal(Class<S> type, ActorRef<?> target, String how) {
    WaitDeadline deadline = context.deadline();
    try {
      return actor
          .signals
          .take(signal -> type.isInstance(signal) && signal.ref().equals(target), deadline)
          .map(type::cast)
          .orElseThrow(() -> noSignal(type.getSimpleName(), target, how, deadline));
    } catch (InterruptedException e) {
      throw context.interrupted(name() + " waited for the end of " + target.path(), e);
    }
  }

  private ExpectationError noSignal(
      String type, ActorRef<?> target, String how, WaitDeadline deadline) {
    return failure(
        "expected: %s of %s\n  but none came for %s (the actor %s; did the probe %s it?)%s"
                .formatted(
                    type,
                    target.path(),
                    deadline.soFar(),
                    target.isAlive() ? "is alive" : "has ended",
                    how,
                    ValueFormatter.line("other signals", actor.signals.items()))
            + WaitDeadline.ADVICE);
  }

  /// Runs an action in the probe's actor, and waits until the action has ended.
  void call(String what, Consumer<Context<Object>> action) {
    if (!self.isAlive()) {
      throw new IllegalStateException(name() + " has ended, and cannot " + what);
    }
    try {
      if (!ProbeActor.call(self, action, context.deadline())) {
        throw failure("could not " + what + " in time");
      }
    } catch (InterruptedException e) {
      throw context.interrupted(name() + " tried to " + what, e);
    }
  }

  void awaitEnd() {
    context.awaitEnd(self);
  }

  /// {@return the error for an expected message that did not arrive}
  ///
  /// @param expected describes the expected message
  /// @param got the message that arrived instead
  /// @param more further lines, beginning with a line break; may be empty
  ExpectationError notAsExpected(
      String expected, Optional<ReceivedMessage> got, WaitDeadline deadline, String more) {
    String came =
        got.map(it -> "but got:  " + it + " (after " + deadline.soFar() + ")")
            .orElseGet(() -> "but nothing came for " + deadline.soFar());
    return failure(
        "expected: "
            + expected
            + "\n  "
            + came
            + more
            + ValueFormatter.line("still waiting", actor.received.items())
            + ValueFormatter.line("signals", actor.signals.items())
            + (got.isEmpty() ? WaitDeadline.ADVICE : ""));
  }

  ExpectationError failure(String text) {
    return context.failure(name() + " " + text);
  }

  private String name() {
    return "Probe \"" + self.name() + "\"";
  }
}
