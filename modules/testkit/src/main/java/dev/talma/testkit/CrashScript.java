package dev.talma.testkit;

import dev.talma.Actor;
import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/// Makes an actor crash at chosen steps. A *step* is a call of [#step()]. The script counts these
/// calls, and continues to count when the actor restarts. For example, a test can make an actor
/// crash at its first start and at its first restart.
///
/// {@snippet :
/// var script = CrashScript.first(2);
/// var worker = system.spawn("worker",
///     script.inFrontOf(worker()).supervised(Restart.upTo(3)));
/// worker.send(job);                  // crashes
/// worker.send(job);                  // crashes
/// worker.send(job);                  // is handled
/// }
///
/// The code of a test's own actor can call [#step()] anywhere. For other actors,
/// [#inFrontOf(Actor)] calls `step()` before each message, and [#atStartOf(Actor)] calls it at each
/// start. At a chosen step, `step()` throws a [ScriptedCrash]. The test need not expect the crashes
/// with this exception. [#throwing(Function)] sets another exception.
///
/// *Threading*: any thread may call every method.
public final class CrashScript {
  private final String description;
  private final LongPredicate crashesAt;
  private final Function<String, ? extends RuntimeException> exception;
  private final Progress progress;

  /// The counters, which a script shares with its copies from [#throwing(Function)].
  private static final class Progress {
    private final AtomicLong steps = new AtomicLong();
    private final AtomicLong crashes = new AtomicLong();
    private final AtomicInteger demanded = new AtomicInteger();
    private volatile boolean ended;
  }

  private CrashScript(
      String description,
      LongPredicate crashesAt,
      Function<String, ? extends RuntimeException> exception,
      Progress progress) {
    this.description = description;
    this.crashesAt = crashesAt;
    this.exception = exception;
    this.progress = progress;
  }

  private static CrashScript of(String description, LongPredicate crashesAt) {
    return new CrashScript(description, crashesAt, ScriptedCrash::new, new Progress());
  }

  /// {@return a script that makes the actor crash only at the next step after a call of
  /// [#crashNext()]}
  public static CrashScript onDemand() {
    return of("on demand", step -> false);
  }

  /// {@return a script that makes the actor crash at every step}
  public static CrashScript always() {
    return of("always", step -> true);
  }

  /// {@return a script that makes the actor crash only at the first steps}
  ///
  /// @param count the number of crashes; with 2, the actor crashes at the steps 1 and 2
  public static CrashScript first(long count) {
    return of("the first " + count, step -> step <= count);
  }

  /// {@return a script that makes the actor crash at the given steps}
  ///
  /// @param steps the numbers of the steps; the first step is 1
  public static CrashScript at(long... steps) {
    long[] sorted = steps.clone();
    Arrays.sort(sorted);
    return of("at " + Arrays.toString(sorted), step -> Arrays.binarySearch(sorted, step) >= 0);
  }

  /// {@return a script that makes the actor crash at every nth step}
  ///
  /// @param period 3 for the steps 3, 6, 9 and so on
  /// @throws IllegalArgumentException if the period is below 1
  public static CrashScript every(long period) {
    if (period < 1) {
      throw new IllegalArgumentException("The period must be at least 1, but is " + period);
    }
    return of("every " + period, step -> step % period == 0);
  }

  /// {@return a script that makes the actor crash at random steps} The same seed always chooses the
  /// same steps, even if the threads run in another order. The message of each crash contains the
  /// seed.
  ///
  /// @param probability the probability of a crash at each step, from 0 to 1
  /// @param seed chooses the steps
  /// @throws IllegalArgumentException if the probability is below 0 or above 1
  public static CrashScript random(double probability, long seed) {
    if (!(probability >= 0 && probability <= 1)) {
      throw new IllegalArgumentException(
          "The probability must be between 0 and 1, but is " + probability);
    }
    return of(
        String.format(Locale.ROOT, "at random, %s of the time, seed %d", probability, seed),
        step -> new SplittableRandom(seed ^ step * 0x9E3779B97F4A7C15L).nextDouble() < probability);
  }

  /// {@return this script with another exception} Both scripts share their counters. The test must
  /// expect the crashes with the other exception: see [TestSystem#crashes()].
  ///
  /// @param exception makes the exception; gets a text with the number of the step
  public CrashScript throwing(Function<String, ? extends RuntimeException> exception) {
    return new CrashScript(description, crashesAt, exception, progress);
  }

  /// Counts one step, and throws an exception if the actor has to crash at this step.
  public void step() {
    long step = progress.steps.incrementAndGet();
    if (progress.ended || !(isDemanded() || crashesAt.test(step))) {
      return;
    }
    progress.crashes.incrementAndGet();
    throw exception.apply("scripted crash at step %d (%s)".formatted(step, description));
  }

  private boolean isDemanded() {
    return progress.demanded.getAndUpdate(n -> Math.max(0, n - 1)) > 0;
  }

  /// Makes the actor crash at the next step, even if the script has not chosen this step. After two
  /// calls, the actor crashes at the next two steps.
  public void crashNext() {
    progress.demanded.incrementAndGet();
  }

  /// Ends the script: the actor does not crash at later steps.
  public void end() {
    progress.ended = true;
  }

  /// {@return the number of steps so far}
  public long steps() {
    return progress.steps.get();
  }

  /// {@return the number of crashes so far}
  public long crashes() {
    return progress.crashes.get();
  }

  /// {@return an actor that counts a step at each message, and then passes the message to the given
  /// actor}
  ///
  /// The result is an actor of the loop style, without supervision and with an unbounded mailbox,
  /// even if the given actor has other settings. Add the settings that the test needs.
  ///
  /// @param actor the actor that handles the messages
  /// @param <M> the type of its messages
  public <M> Actor<M> inFrontOf(Actor<M> actor) {
    return inFrontOf(actor, message -> true);
  }

  /// {@return an actor that counts a step only at the messages that match a condition} In all other
  /// respects, the result is the same as from [#inFrontOf(Actor)].
  ///
  /// @param actor the actor that handles the messages
  /// @param counts whether the script counts a step for a message
  /// @param <M> the type of its messages
  public <M> Actor<M> inFrontOf(Actor<M> actor, Predicate<? super M> counts) {
    return (mailbox, ctx) ->
        actor.run(
            new ObservedMailbox<>(
                mailbox,
                message -> {
                  if (counts.test(message)) {
                    step();
                  }
                }),
            ctx);
  }

  /// {@return an actor that counts a step at each start and restart, before the code of the given
  /// actor runs} The result has the same settings as a result of [#inFrontOf(Actor)].
  ///
  /// @param actor the actor that handles the messages
  /// @param <M> the type of its messages
  public <M> Actor<M> atStartOf(Actor<M> actor) {
    return (mailbox, ctx) -> {
      step();
      actor.run(mailbox, ctx);
    };
  }

  /// {@return the rule of the script, and the numbers of steps and crashes}
  @Override
  public String toString() {
    return "crash script: %s (%d steps, %d crashes)".formatted(description, steps(), crashes());
  }
}
