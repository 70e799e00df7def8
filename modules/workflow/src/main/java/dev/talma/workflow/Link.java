package dev.talma.workflow;

import dev.talma.ActorStoppingException;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.TalmaException;
import dev.talma.durable.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The runner's side of a [Run]: sends reports, waits for the keeper, and ends the run.
///
/// *Threading*: the runner; any thread may call [#fault].
final class Link {
  private static final Duration REMIND_AFTER = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofMillis(20);

  final Run run;
  final LocalRuns runs;

  // Both are null in a dry run.
  private final @Nullable Mailbox<Run.Signal> mailbox;
  private final @Nullable Context<Run.Signal> ctx;

  private final AtomicReference<@Nullable Throwable> fault = new AtomicReference<>();

  /// All entries, also those that are not stored yet.
  private final List<Entry> journal;

  private Optional<Pending> pending;

  /// The step after the last call that an earlier run may have begun.
  private Optional<Call> begun;

  private Inbox inbox = new Inbox();
  private Cancels cancel = Cancels.NONE;

  /// Whether the store knows that the next step may have begun.
  private boolean isAnnounced;

  private boolean isStopped;
  private final WorkflowHandle<?, ?> self;
  final Lineage lineage;

  /// The limit of which the whole workflow has a permit.
  private Optional<String> admittedBy;

  /// The permit of the next or present attempt.
  private Optional<Permit> permit = Optional.empty();

  // What earlier executions of the function have passed to the run. Each reports it only once.
  private int published;
  private int offered;

  /// How many cancellations the function had got when the run has last asked its [Children].
  int askedChildrenAt = -1;

  /// See [Lineage#undone()].
  Map<String, Lineage.Undone> undone = Map.of();

  /// What has to happen when the function has left its [OuterTransaction]. It takes what the
  /// function has thrown.
  private @Nullable Consumer<Throwable> outside;

  /// Unwinds the function. It is an `Error`, so that `catch (Exception e)` lets it pass.
  static final class Unwind extends Error {
    private static final long serialVersionUID = 1L;

    Unwind() {
      super("Talma frees the thread of this workflow; do not catch this", null, false, false);
    }
  }

  /// What a run begins with.
  ///
  /// @param progress the state; for a parallel step, its call is the pending one
  record Start(
      WorkflowHandle<?, ?> self,
      Progress progress,
      Extras extras,
      List<Entry> journal,
      LocalRuns runs) {}

  /// The link of a [DryRun], which has no runner and no keeper.
  Link(Start start, Run run, Cancels cancel) {
    this(start, run, null, null);
    this.cancel = cancel;
  }

  Link(
      Start start,
      Run run,
      @Nullable Mailbox<Run.Signal> mailbox,
      @Nullable Context<Run.Signal> ctx) {
    this.run = run;
    this.runs = start.runs;
    this.self = start.self;
    this.lineage = start.extras.lineage();
    this.admittedBy = start.extras.permit().map(Permit::limit);
    this.mailbox = mailbox;
    this.ctx = ctx;
    this.journal = new ArrayList<>(start.journal);
    this.pending = start.progress.pending();
    long calls = Entry.callsIn(journal);
    this.isAnnounced = !start.progress.saysNotBegun(calls);
    this.begun =
        start.progress.frontierAt(calls).call().filter(_ -> run.next() == Frontier.Next.BEGUN);
  }

  /// {@return the journal for one execution of the function, from its beginning}
  ///
  /// @param id see [Workflow#id()]
  Replay replay(String id) {
    inbox = new Inbox();
    journal.forEach(inbox::add);
    return new Replay(id, lineage, journal, pending).after(begun);
  }

  boolean isDry() {
    return ctx == null;
  }

  Inbox inbox() {
    return inbox;
  }

  /// {@return the number of entries in the journal}
  int size() {
    return journal.size();
  }

  Cancels cancel() {
    return cancel;
  }

  boolean has(Encoded note) {
    return inbox.hasNote(note);
  }

  /// {@return the children that have refused the cancellation before the undos}
  List<String> refusingChildren() {
    return journal.stream()
        .dropWhile(it -> it.call().kind() != Call.Kind.THROW)
        .filter(it -> it.value().is(Encoded.TOO_LATE))
        .map(it -> it.call().name())
        .toList();
  }

  /// Adds a result. It shares a commit with whatever the function does next.
  void add(Entry entry) {
    run.add(entry);
    journal.add(entry);
    if (entry.isNote() || entry.call().kind() == Call.Kind.THROW) {
      inbox.add(entry);
    }
    if (entry.call().kind().isOfFunction()) {
      pending = Optional.empty();
      begun = Optional.empty();
      cancel = cancel.forced(false);
    }
  }

  /// @param number counts the calls of `progress` in one execution
  void publish(int number, Encoded progress) {
    if (number > published) {
      published = number;
      run.publish(progress);
    }
  }

  void offer(int branch, Branch.Code code) {
    if (branch > offered) {
      offered = branch;
      run.offer(branch, code);
    }
  }

  // --- permits

  /// Whether the whole workflow has a permit of a limit.
  boolean holds(Limit limit) {
    return admittedBy.equals(Optional.of(limit.name()));
  }

  /// Makes the workflow stuck if its limit has a bound that the system would ignore.
  void requireDeclared(Limit limit, String what) {
    LimitRules declared = converted(() -> LimitActor.declaredRules(self.system(), limit.name()));
    if (!declared.implies(limit.rules)) {
      throw fault(
          new IllegalArgumentException(
              "The limit \"%s\" of %s has the bounds \"%s\", but only those in withTypes count: \"%s\". Declare the bounds there, or use a limit with another name"
                  .formatted(limit.name(), what, limit.rules, declared)));
    }
  }

  /// Returns when the next attempt has its permit. If it has to wait, the run ends.
  void acquire(Limit limit, Pending step, Duration timeout) {
    if (holds(limit)) {
      throw fault(
          new IllegalArgumentException(
              "The %s has the limit \"%s\" of its own workflow, and could wait for ever. Give it another limit"
                  .formatted(step.toCall(), limit.name())));
    }
    if (permit.isEmpty()) {
      String what = "the " + step.toCall();
      outsideTransaction(
          () -> {
            permit =
                Optional.of(request(limit, step.key(), Optional.of(Calls.bounded(timeout)), what));
            runs.attempts.add(permit.get());
          });
    }
  }

  /// @param timeout the time limit of the attempt; empty for a whole workflow
  Permit request(Limit limit, String ticket, Optional<Duration> timeout, String what) {
    run.ticket = Optional.of(ticket);
    return converted(() -> Permit.acquire(self, limit, ticket, timeout))
        .orElseThrow(
            () -> {
              String detail = "a permit of the limit \"%s\" for %s".formatted(limit.name(), what);
              run.leave(
                  new Report.Queued(
                      new Permit.Queue(ticket, Permit.Wanted.of(limit)),
                      WorkflowStatus.of(WorkflowStatus.Phase.WAITING, detail)));
              return stop();
            });
  }

  /// Ends the run until a cancelled child has news. {@return the error to throw}
  Unwind awaitChild(String child, WorkflowStatus status) {
    run.leave(new Report.AwaitsChild(child, status));
    return stop();
  }

  /// Gives back the permit of an attempt, if there is one.
  void release() {
    permit.ifPresent(
        held -> {
          run.ticket = Optional.empty();
          runs.attempts.remove(held);
          if (isInterrupted()) { // a killed actor cannot send
            Thread _ = Thread.ofVirtual().start(() -> held.release(self));
          } else {
            held.release(self);
          }
        });
    permit = Optional.empty();
  }

  // --- reports

  /// Waits until all results are stored.
  void flush() {
    if (run.hasNews()) {
      report(new Report.Stepped(Optional.empty()));
    }
  }

  /// As [#flush()], and the store then knows that a step may have begun. If it knows that
  /// already, the name of the step gets no commit of its own.
  void announce(Call step) {
    if (run.hasNews() || !isAnnounced) {
      report(new Report.Stepped(Optional.of(step)));
    }
  }

  /// Returns when the keeper has stored a report, and lets the function go on.
  void report(Report report) {
    outsideTransaction(() -> exchange(report));
  }

  /// Waits without holding a transaction of the program open: the store may need its connection.
  /// After such a transaction, the function is executed again.
  void outsideTransaction(Runnable wait) {
    if (OuterTransaction.isActive()) {
      outside = _ -> wait.run();
      throw new Unwind();
    }
    wait.run();
  }

  /// As [#report], for a caller outside of the function.
  void exchange(Report report) {
    requireRunning();
    boolean _ = Thread.interrupted(); // a step may have left it; the mailbox notices a kill anyway
    run.leave(report);
    if (report instanceof Report.Waiting waiting) {
      pending = Optional.of(waiting.pending());
    } else if (report instanceof Report.Admitted(Permit whole)) {
      admittedBy = Optional.of(whole.limit());
    } else {
      isAnnounced = true;
    }
    awaitKeeper();
  }

  /// Waits until the keeper has stored all reports, or the beginning of the run.
  void awaitKeeper() {
    Objects.requireNonNull(mailbox);
    try {
      Optional<Run.Signal> signal;
      do {
        run.remind();
        signal = mailbox.poll(REMIND_AFTER);
        if (signal.isEmpty() && (run.isDismissed || run.ended.isDone())) {
          throw stop();
        }
      } while (signal.isEmpty());
      signal.get().arrivals().forEach(inbox::add);
      journal.addAll(signal.get().arrivals());
      cancel = signal.get().cancel();
      var _ = mailbox.poll(Duration.ZERO); // or an interrupt would make the signal a dead letter
    } catch (TalmaException stopped) {
      throw stop();
    }
  }

  /// {@return the result of a conversion} Waits through an outage of the store. After any other
  /// exception, the workflow is stuck.
  <T> T converted(Supplier<T> conversion) {
    while (true) {
      try {
        return conversion.get();
      } catch (StoreException outage) {
        if (isDry()) {
          throw fault(outage);
        }
        requireRunning();
        boolean _ = Thread.interrupted();
        LockSupport.parkNanos(PAUSE.toNanos());
      } catch (RuntimeException refused) {
        throw fault(refused);
      }
    }
  }

  // --- a transaction around the function

  /// Leaves the function so that its transaction commits. {@return nothing}
  ///
  /// @param then takes what the function has thrown
  Error commitThen(Consumer<Throwable> then) {
    outside = then;
    throw OuterTransaction.<RuntimeException>commit();
  }

  /// Does the work for which the function has left its transaction.
  ///
  /// @return false if the function has ended for another reason
  boolean goesOn(Throwable thrown) {
    Consumer<Throwable> work = outside;
    outside = null;
    if (work == null || isStopped || fault.get() != null) {
      return false;
    }
    work.accept(thrown);
    return true;
  }

  // --- the end of the run

  /// Ends the run without a report. {@return the error to throw}
  Unwind stop() {
    isStopped = true;
    return new Unwind();
  }

  /// Whether Talma has unwound the function for another reason than a fault.
  boolean isUnwinding() {
    return isStopped || outside != null || isInterrupted();
  }

  /// Whether a shutdown or a move ends this run. An exception may then be caused by that.
  boolean isStopping() {
    return isStopped || isInterrupted() || run.isStopping() || runs.isDraining();
  }

  /// Whether Talma has interrupted this thread, or is about to. The [Run] and the runtime both set
  /// their mark before the interrupt, so code that has noticed the interrupt cannot hide it.
  private boolean isInterrupted() {
    if (ctx == null) {
      return false;
    }
    try {
      var _ = ctx.sender(); // a killed actor can make no call of its context
      return run.isCutOff();
    } catch (ActorStoppingException _) {
      return true;
    }
  }

  void requireRunning() {
    if (isStopping()) {
      throw stop();
    }
  }

  /// Makes the workflow stuck, even if its code catches the error. {@return the error to throw}
  Unwind fault(Throwable cause) {
    boolean _ = fault.compareAndSet(null, cause);
    return new Unwind();
  }

  Optional<Throwable> fault() {
    return Optional.ofNullable(fault.get());
  }

  /// Lets the undos of a cancelled workflow run in spite of its fault.
  void forgetFault() {
    fault.set(null);
  }

  /// Refuses to go on after an interrupt of Talma, and after the function was unwound, for example
  /// in a `finally` block.
  void requireLive() {
    if (isUnwinding() || fault.get() != null) {
      throw new Unwind();
    }
  }
}
