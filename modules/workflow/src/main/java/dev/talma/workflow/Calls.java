package dev.talma.workflow;

import dev.talma.spi.TimeSource;
import dev.talma.workflow.Call.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// What all calls of one execution of the function share. Each call takes its result from the
/// [Replay], or gets one and adds it to the journal. Either way, the function sees the result as it
/// is stored.
///
/// *Threading*: the runner.
final class Calls {
  /// Longer waits are cut to this time, so that their deadlines can be stored.
  static final Duration LONGEST = Duration.ofDays(100 * 365);

  final WorkflowHandle<?, ?> self;
  final String id;
  final Link link;
  final Replay replay;
  final Codecs codecs;
  final TimeSource time;
  private final Thread thread = Thread.currentThread();

  /// The step or undo whose code runs now.
  Optional<Pending> inside = Optional.empty();

  /// How many attempts the present call has made.
  int attempts;

  /// When the present call has begun; empty if it has no attempts, and does not wait.
  private Optional<Instant> since = Optional.empty();

  boolean isPastPivot;

  /// Whether the function has ended, and its undos run.
  boolean isEnding;

  boolean hasReturned;

  /// The children that could refuse a cancellation.
  Supplier<List<String>> openChildren = List::of;

  private int cancellations;

  /// @param id see [Workflow#id()]
  Calls(WorkflowHandle<?, ?> self, String id, Link link) {
    this.self = self;
    this.id = id;
    this.link = link;
    this.replay = link.replay(id);
    this.isPastPivot = replay.hasPivot(); // also if new code has lost it
    this.codecs = self.codecs();
    this.time = self.system().settings().timeSource();
  }

  /// {@return the end of a wait that begins now} A negative time is no wait.
  Instant after(Duration wait) {
    return time.now().plus(bounded(wait));
  }

  static Duration bounded(Duration wait) {
    if (wait.isNegative()) {
      return Duration.ZERO;
    }
    return wait.compareTo(LONGEST) > 0 ? LONGEST : wait;
  }

  /// Whether the present call has to throw a cancellation. May ask the open children first.
  boolean isCancelDue() {
    if (isEnding
        || isPastPivot
        || link.has(Encoded.TOO_LATE)
        || !link.cancel().isDue(cancellations, hasReturned)) {
      return false;
    }
    List<String> open = openChildren.get();
    if (!open.isEmpty() && !link.isDry() && link.askedChildrenAt != cancellations) {
      link.askedChildrenAt = cancellations;
      link.outsideTransaction(() -> new Children(this).lookForPivot(open));
    }
    return !link.has(Encoded.TOO_LATE);
  }

  // --- checks

  /// Whether the caller is the function itself, or the code of one of its steps.
  boolean isOwnThread() {
    return Thread.currentThread() == thread;
  }

  static String checked(String name) {
    return Call.checked("The name of a step", Objects.requireNonNull(name, "name"));
  }

  /// As [#call], with a name that the program has given.
  Call named(Kind kind, String name) {
    Call call = call(kind, Objects.requireNonNull(name, "name"));
    String _ = checked(name);
    return call;
  }

  /// Checks that the function may make a call now.
  Call call(Kind kind, String name) {
    Call call = new Call(kind, name);
    requireOwnThread(call);
    link.requireLive();
    if (inside.isPresent()) {
      Call outer = inside.get().toCall();
      String advice =
          outer.kind() == Kind.UNDO
              ? "An undo can only call ask and transaction, without an undo or a limit of their own"
              : "Steps cannot be nested: call it before or after";
      throw link.fault(
          new IllegalStateException(
              "The %s is called inside the %s. %s".formatted(call, outer, advice)));
    }
    return call;
  }

  /// Makes the workflow stuck if the caller is a parallel step, or a thread of the program.
  void requireOwnThread(Call call) {
    if (isOwnThread()) {
      return;
    }
    if (Attempt.CURRENT.isBound() && Attempt.CURRENT.get().isOf(self)) {
      Attempt outer = Attempt.CURRENT.get();
      throw outer.misuse(
          new Misuse(
              "The %s is called inside the parallel %s. Steps cannot be nested: for steps in a row beside the function, use flow.child"
                  .formatted(call, outer.call())));
    }
    var foreign =
        new Misuse(
            "The %s of the workflow %s is called by another thread than that of its function. Use flow.async for parallel work, and call no step inside another"
                .formatted(call, self));
    Link.Unwind _ = link.fault(foreign);
    throw foreign;
  }

  Link.Unwind mismatch(String journal, String code) {
    return link.fault(new Replay.MismatchException(journal, code));
  }

  // --- results

  /// {@return the last call, with the deadline and attempts of earlier runs}
  Pending pending(Call call, Optional<Instant> until) {
    Pending pending =
        replay
            .takePending()
            .orElseGet(() -> Pending.of(call, replay.keyOf(call), time.now(), until));
    since = pending.since();
    return pending;
  }

  /// {@return the entry that ends the present call}
  Entry entry(Call call, Encoded result) {
    Instant now = time.now();
    var timing = Timing.of(since.orElse(now), now, attempts);
    since = Optional.empty();
    attempts = 0;
    return new Entry(call, result, Optional.of(timing));
  }

  /// {@return the value of a call} Throws its stored failure or cancellation.
  Encoded resultOf(Call call, Supplier<Encoded> live) {
    return successful(call, stored(call, live));
  }

  /// {@return the value or the mark of a call}
  Encoded stored(Call call, Supplier<Encoded> live) {
    Optional<Encoded> replayed = link.converted(() -> replay.next(call));
    if (replayed.isPresent()) {
      return replayed.get();
    }
    if (link.size() >= self.type().maxEntries() && !isEnding && !isCancelDue()) {
      throw link.fault(new IllegalStateException(self.type().journalIsFull(self)));
    }
    if (link.isDry()) {
      throw link.stop();
    }
    Encoded result = live.get();
    link.add(entry(call, result));
    return result;
  }

  Encoded successful(Call call, Encoded result) {
    if (result.is(Encoded.CANCELLED)) {
      cancellations++;
      throw new WorkflowCancelledException(call);
    }
    if (result.isFailure()) {
      throw new StepFailedException(call, link.converted(() -> codecs.failure(result)));
    }
    return result;
  }

  Encoded failed(Failure failure) {
    return link.converted(() -> codecs.write(failure));
  }
}
