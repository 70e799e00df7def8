package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.SystemEvent.DeadLettered;
import java.util.List;
import java.util.function.Predicate;

/// The dead letters of an actor system, which a test can expect. Each `expect…` method claims the
/// first dead letter that matches, as described at [EventLog].
///
/// {@snippet :
/// worker.send("too late");
/// system.deadLetters().expect("too late", DeadLetter.Reason.NO_PROCESS);
/// system.deadLetters().expectNone();
/// }
public final class DeadLetters {
  private final EventLog<DeadLettered> log;

  DeadLetters(TestContext context) {
    log = new EventLog<>(context, DeadLettered.class, "dead letter", event -> text(event.letter()));
  }

  void open() {
    log.open();
  }

  /// Waits until a message has become a dead letter.
  ///
  /// @param message the expected message, compared with `equals`
  /// @return the dead letter
  /// @throws ExpectationError if the message does not become a dead letter in time
  public DeadLetter expect(Object message) {
    return expectMatching(ValueFormatter.of(message), letter -> letter.message().equals(message));
  }

  /// Waits until a message has become a dead letter for the given reason.
  ///
  /// @param message the expected message, compared with `equals`
  /// @param reason the reason why no actor handled the message
  /// @return the dead letter
  /// @throws ExpectationError if the message does not become a dead letter in time
  public DeadLetter expect(Object message, DeadLetter.Reason reason) {
    return expectMatching(
        ValueFormatter.of(message) + ", " + reason,
        letter -> letter.message().equals(message) && letter.reason() == reason);
  }

  /// Waits for a dead letter to an actor.
  ///
  /// @param target the receiver of the message
  /// @return the dead letter
  /// @throws ExpectationError if no dead letter matches in time
  public DeadLetter expectTo(ActorRef<?> target) {
    return expectMatching("to " + target.path(), letter -> letter.target().equals(target));
  }

  /// Waits for a dead letter that matches a condition.
  ///
  /// @param description completes the sentence "expected a dead letter: …"
  /// @param fits whether a dead letter matches
  /// @return the dead letter
  /// @throws ExpectationError if no dead letter matches in time
  public DeadLetter expectMatching(String description, Predicate<? super DeadLetter> fits) {
    return log.expect(description, event -> fits.test(event.letter())).letter();
  }

  /// Expects that the test has claimed each dead letter with an `expect…` method. See
  /// [EventLog#expectNone()].
  ///
  /// @throws ExpectationError if there is a dead letter that the test has not claimed
  public void expectNone() {
    log.expectNone();
  }

  /// {@return all dead letters so far} An `expect…` method removes no dead letter from this list.
  public List<DeadLetter> all() {
    return log.all().stream().map(DeadLettered::letter).toList();
  }

  /// {@return the dead letters so far that no `expect…` method has returned}
  public List<DeadLetter> unclaimed() {
    return log.unclaimed().stream().map(DeadLettered::letter).toList();
  }

  /// {@return the number of dead letters, and the dead letters that the test has not claimed}
  @Override
  public String toString() {
    return log.toString();
  }

  private static String text(DeadLetter letter) {
    return "%s to %s%s (%s)"
        .formatted(
            ValueFormatter.of(letter.message()),
            letter.target().path(),
            letter.sender().map(from -> " from " + from.path()).orElse(""),
            letter.reason());
  }
}
