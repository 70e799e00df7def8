package dev.talma.workflow;

import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import dev.talma.workflow.Frontier.Next;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a [Keeper] shares with the [Runner] of one run of the function. Results pass through this
/// object and not through the mailbox: a keeper that ends takes no more messages, and still stores
/// the result of the last step.
///
/// Each interrupt of Talma goes through [#cutOff] or [#interrupt]. From then on, the run stores
/// nothing more, whatever its step returns or throws.
///
/// *Threading*: any thread.
final class Run {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// Completes when the runner has ended, or was cut off.
  final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private final WorkflowHandle<?, ?> workflow;
  private final ActorRef<Command> keeper;
  private volatile @Nullable ActorRef<Signal> runner;

  // The lock of this object guards these fields.
  private final List<Entry> entries = new ArrayList<>();
  private @Nullable Report report;
  private Next next;
  private @Nullable Call step;
  private @Nullable Call begun;
  private @Nullable Object attempt;
  private RunQueue.@Nullable Permit permit;
  private CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);
  private boolean hasKeeper = true;
  private boolean isStopping;
  private boolean isCutOff;
  private boolean isInterruptible;
  private @Nullable Thread thread;
  private boolean isCancelled;
  private final Map<Integer, Branch.Code> codes = new HashMap<>();
  private Optional<Encoded> published = Optional.empty();

  /// The ticket for which the runner asks a limit, or has a permit.
  volatile Optional<String> ticket = Optional.empty();

  /// Whether the keeper has stopped the runner. That signal is lost if its commit is refused.
  volatile boolean isDismissed;

  /// The message of a runner: all that it has reported is stored.
  ///
  /// @param arrivals the entries that have arrived since the last such message
  record Signal(List<Entry> arrivals, Cancels cancel) {}

  /// What the keeper has to store.
  ///
  /// @param next how far the run has come after these entries
  /// @param step the step that runs; its result is not among the entries
  /// @param begun the step that this run has begun after these entries, even if it has ended
  record Taken(
      List<Entry> entries,
      Next next,
      Optional<Call> step,
      Optional<Call> begun,
      Optional<Encoded> published) {}

  Run(WorkflowHandle<?, ?> workflow, ActorRef<Command> keeper, Next next) {
    this.workflow = workflow;
    this.keeper = keeper;
    this.next = next;
  }

  // --- for the runner

  /// {@return the identity of a new attempt; empty if the run may begin no step}
  synchronized Optional<Object> beginAttempt(Call call, boolean interruptible) {
    if (isStopping || isCutOff || (interruptible && isCancelled)) {
      return Optional.empty();
    }
    isInterruptible = interruptible;
    thread = Thread.currentThread();
    step = call;
    begun = call;
    next = Next.BEGUN;
    attempt = new Object();
    return Optional.of(attempt);
  }

  /// Ends the time limit of the attempt. Its step still counts as running, until its result is
  /// [added][#add] or its failure is [reported][#leave].
  synchronized void endAttempt() {
    attempt = null;
  }

  synchronized void add(Entry entry) {
    if (!isCutOff) {
      entries.add(entry);
      if (entry.call().kind().isOfFunction()) {
        next = Next.NOT_BEGUN;
        begun = null;
        step = null;
      }
    }
  }

  synchronized boolean runs(Object wanted) {
    return !isCutOff && wanted.equals(attempt);
  }

  synchronized void publish(Encoded progress) {
    published = isCutOff ? published : Optional.of(progress);
  }

  /// Leaves the code of an open parallel step for the keeper.
  synchronized void offer(int branch, Branch.Code code) {
    codes.put(branch, code);
  }

  synchronized boolean hasNews() {
    return !entries.isEmpty() || published.isPresent() || !codes.isEmpty();
  }

  synchronized Next next() {
    return next;
  }

  synchronized boolean isStopping() {
    return isStopping;
  }

  synchronized boolean isCutOff() {
    return isCutOff;
  }

  /// Leaves a report, which the keeper takes at its next message, or when the runner has ended.
  synchronized void leave(Report last) {
    if (!isCutOff) {
      report = last;
      step = null;
    }
  }

  /// Lets the keeper take a report that still waits. In a cluster, the message goes to the keeper's
  /// name, and can be lost while the members change.
  void remind() {
    synchronized (this) {
      if (report == null || !hasKeeper) {
        return;
      }
    }
    if (!keeper.isEnding()) { // otherwise the message would be a dead letter
      keeper.send(new Command.Look());
    }
  }

  // --- for the keeper

  void startedBy(ActorRef<Signal> actor) {
    runner = actor;
  }

  synchronized Taken take() {
    var taken =
        new Taken(List.copyOf(entries), next, step(), Optional.ofNullable(begun), published);
    entries.clear();
    published = Optional.empty();
    return taken;
  }

  synchronized Map<Integer, Branch.Code> takeCodes() {
    Map<Integer, Branch.Code> taken = Map.copyOf(codes);
    codes.clear();
    return taken;
  }

  /// Interrupts an interruptible attempt, and lets no further one begin.
  synchronized void cancel() {
    isCancelled = true;
    if (attempt != null && isInterruptible) {
      interrupt();
    }
  }

  /// As [#cutOff()], but the run ends only when the attempt's code returns, or at its time limit.
  /// So no undo overtakes a step that ignores the interrupt.
  synchronized void interrupt() {
    isCutOff = true;
    if (attempt != null && thread != null) {
      thread.interrupt();
    }
  }

  /// As [#take()], for a keeper that ends. No further step begins.
  synchronized Taken takeLast() {
    hasKeeper = false;
    isStopping = true;
    return take();
  }

  synchronized Optional<Report> takeReport() {
    Optional<Report> taken = Optional.ofNullable(report);
    report = null;
    return taken;
  }

  /// {@return the step that runs now}
  synchronized Optional<Call> step() {
    return Optional.ofNullable(step);
  }

  /// Lets the run keep a permit until it waits or ends.
  ///
  /// @param value null for a parallel step, which needs none
  void hold(RunQueue.@Nullable Permit value) {
    synchronized (this) {
      permit = value;
      released = new CompletableFuture<>();
    }
    if (ended.isDone()) {
      releasePermit();
    }
  }

  void releasePermit() {
    RunQueue.Permit held;
    CompletableFuture<Boolean> done;
    synchronized (this) {
      held = permit;
      done = released;
      permit = null;
    }
    if (held != null) {
      held.release();
    }
    boolean _ = done.complete(true);
  }

  /// {@return completes when the function waits or has ended}
  synchronized CompletableFuture<?> atRest() {
    return released;
  }

  // --- the end

  /// Lets the running step finish, and cuts it off after a timeout. No further step begins.
  ///
  /// A runner outside of a step gets no stop signal, because a [Signal] may be on its way, and
  /// would be a dead letter. That runner ends at its next report, or its keeper stops it.
  void stop(TimeSource time, Duration timeout) {
    boolean isInStep;
    synchronized (this) {
      isStopping = true;
      isInStep = step != null;
    }
    Cancellable timer = time.schedule(timeout, this::giveUp);
    var _ = ended.thenRun(timer::cancel);
    Optional.ofNullable(runner).filter(_ -> isInStep).ifPresent(ActorRef::stop);
  }

  /// Called when the stop timeout is over.
  void giveUp() {
    Optional<Call> running = step();
    cutOff();
    running.ifPresent(
        call ->
            LOG.warn(
                "The {} of the workflow {} has not finished within its stop timeout. It is interrupted, and runs again",
                call,
                workflow));
  }

  /// Cuts off an attempt that has passed its time limit, unless it has ended.
  ///
  /// @return whether the attempt was cut off
  boolean cutOff(Object late, Report failure) {
    boolean isFirst;
    synchronized (this) {
      if (!late.equals(attempt)) {
        return false;
      }
      isFirst = !isCutOff;
      leave(failure);
      isCutOff = true;
    }
    cutOff();
    return isFirst;
  }

  /// Interrupts the runner. A step that ignores the interrupt keeps no other function waiting.
  void cutOff() {
    synchronized (this) {
      isCutOff = true;
    }
    Optional.ofNullable(runner).ifPresent(ActorRef::kill);
    end();
  }

  void end() {
    synchronized (this) {
      step = null;
    }
    boolean _ = ended.complete(true);
    releasePermit();
  }
}
