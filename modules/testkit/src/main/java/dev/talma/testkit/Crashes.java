package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.EscalatedException;
import dev.talma.observation.SystemEvent.Crashed;
import dev.talma.plumbing.Causes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/// The crashes of a system's actors. A test expects the crashes that it causes on purpose. Any
/// other crash is a bug, and makes [TestSystem#close()] fail.
///
/// {@snippet :
/// worker.send(new Divide(1, 0));
/// system.crashes().expect(worker, ArithmeticException.class);
/// }
///
/// Each `expect…` method claims the first crash that matches, as described at [EventLog]. A crash
/// also counts as expected in these cases:
/// - its exception is a [ScriptedCrash], or has a [ScriptedCrash] in its chain of causes;
/// - its exception is the [EscalatedException] of an expected crash;
/// - the test [tolerates][#tolerate(Class)] it.
public final class Crashes {
  private final EventLog<Crashed> log;
  private final Set<Throwable> claimed = ConcurrentHashMap.newKeySet();
  private final List<Predicate<? super Crashed>> tolerated = new CopyOnWriteArrayList<>();

  Crashes(TestContext context) {
    log = new EventLog<>(context, Crashed.class, "crash", Crashes::text);
  }

  void open() {
    log.open();
  }

  /// {@return the actors of the crashes after the first `count` ones} Does not wait.
  List<ActorRef<?>> actorsAfter(int count) {
    List<Crashed> all = log.all();
    return all.subList(count, all.size()).stream().<ActorRef<?>>map(Crashed::ref).toList();
  }

  /// Waits for a crash of an actor.
  ///
  /// @param ref the actor
  /// @return the crash
  /// @throws ExpectationError if the actor does not crash in time
  public Crashed expect(ActorRef<?> ref) {
    return expectMatching("of " + ref.path(), crash -> crash.ref().equals(ref));
  }

  /// Waits for a crash with an exception of the given type.
  ///
  /// @param cause the type of the exception
  /// @return the crash
  /// @throws ExpectationError if no crash matches in time
  public Crashed expect(Class<? extends Throwable> cause) {
    return expectMatching(
        "by a " + cause.getSimpleName(), crash -> cause.isInstance(crash.cause()));
  }

  /// Waits until the given actor crashes with an exception of the given type.
  ///
  /// @param ref the actor
  /// @param cause the type of the exception
  /// @return the crash
  /// @throws ExpectationError if no crash matches in time
  public Crashed expect(ActorRef<?> ref, Class<? extends Throwable> cause) {
    return expectMatching(
        "of " + ref.path() + " by a " + cause.getSimpleName(),
        crash -> crash.ref().equals(ref) && cause.isInstance(crash.cause()));
  }

  /// Waits for a crash that matches a condition.
  ///
  /// @param description completes the sentence "expected a crash: …"
  /// @param fits whether a crash matches
  /// @return the crash
  /// @throws ExpectationError if no crash matches in time
  public Crashed expectMatching(String description, Predicate<? super Crashed> fits) {
    Crashed crash = log.expect(description, fits);
    claimed.add(crash.cause());
    return crash;
  }

  /// Expects that the test has claimed each crash with an `expect…` method. The test must claim
  /// even the crashes that it tolerates. See [EventLog#expectNone()].
  ///
  /// @throws ExpectationError if there is a crash that the test has not claimed
  public void expectNone() {
    log.expectNone();
  }

  /// Tolerates all earlier and later crashes with exceptions of the given type.
  ///
  /// @param cause the type of the exception, or of an exception in its chain of causes
  public void tolerate(Class<? extends Throwable> cause) {
    tolerated.add(crash -> Causes.of(crash.cause()).anyMatch(cause::isInstance));
  }

  /// Tolerates all earlier and later crashes of an actor.
  ///
  /// @param ref the actor
  public void tolerate(ActorRef<?> ref) {
    tolerated.add(crash -> crash.ref().equals(ref));
  }

  /// Tolerates all earlier and later crashes.
  public void tolerateAll() {
    tolerated.add(crash -> true);
  }

  /// {@return all crashes so far, both expected and unexpected crashes}
  public List<Crashed> all() {
    return log.all();
  }

  /// {@return the crashes so far that the test has not expected}
  public List<Crashed> unexpected() {
    return log.unclaimed().stream().filter(crash -> !isExpected(crash)).toList();
  }

  /// {@return the number of crashes, and the crashes that the test has not claimed}
  @Override
  public String toString() {
    return log.toString();
  }

  /// Throws an error if an actor crashed and the test did not expect the crash. The first exception
  /// is the cause of the error, and the others are suppressed exceptions, so that tools show all
  /// stack traces.
  void requireExpected(String system) {
    List<Crashed> unexpected = unexpected();
    if (unexpected.isEmpty()) {
      return;
    }
    StringBuilder text = new StringBuilder();
    text.append(unexpected.size() == 1 ? "An actor" : "Actors")
        .append(" of \"")
        .append(system)
        .append(
            "\" crashed, and the test did not expect it. To expect a crash, call system.crashes().expect(ref). If an exception means \"no\", give its class the annotation @Rejection:");
    unexpected.stream().limit(10).forEach(crash -> text.append("\n  ").append(text(crash)));
    if (unexpected.size() > 10) {
      text.append("\n  and ").append(unexpected.size() - 10).append(" more");
    }
    ExpectationError error = new ExpectationError(text.toString(), unexpected.getFirst().cause());
    unexpected.stream().skip(1).limit(9).map(Crashed::cause).forEach(error::addSuppressed);
    throw error;
  }

  private boolean isExpected(Crashed crash) {
    return ScriptedCrash.isBehind(crash.cause())
        || tolerated.stream().anyMatch(fits -> fits.test(crash))
        || (crash.cause() instanceof EscalatedException
            && Causes.of(crash.cause()).anyMatch(claimed::contains));
  }

  private static String text(Crashed crash) {
    return "%s, %s: %s"
        .formatted(
            crash.ref().path(),
            crash.messageType().equals("none")
                ? "outside of any message"
                : "handling " + crash.messageType(),
            ValueFormatter.of(crash.cause()));
  }
}
