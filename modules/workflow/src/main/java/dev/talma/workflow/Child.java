package dev.talma.workflow;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// The keeper's side of a [Run].
///
/// The system owns the runner, and not the keeper. So a keeper can move while a step finishes.
///
/// *Threading*: the keeper.
final class Child {
  private static final AtomicLong NUMBERS = new AtomicLong();

  final long number;
  final Run run;
  private final ActorSystem system;
  private final ActorRef<Run.Signal> runner;

  // What the runner has not been told yet.
  private final List<Entry> arrivals = new ArrayList<>();
  private Cancels knownCancel = Cancels.NONE;

  /// Whether the function waits, and has kept its thread.
  boolean isWaiting;

  /// Whether the runner may have missed the offer of a permit, or the news of a cancelled child.
  boolean hasOffer;

  /// Whether an operator has asked for a retry while this run had not reached its wait.
  boolean hasRetry;

  /// Starts a runner, which waits for [#go].
  ///
  /// @param next how far earlier runs have come with the next call
  /// @throws dev.talma.SystemClosedException if the system closes
  Child(
      Context<Command> ctx,
      WorkflowState state,
      LocalRuns runs,
      Frontier.Next next,
      Function<Run, Actor<Run.Signal>> work) {
    this.number = NUMBERS.incrementAndGet();
    this.run = new Run(state.self, ctx.self(), next);
    this.system = ctx.system();
    WorkflowHandle<?, ?> self = state.self;
    Actor<Run.Signal> code = work.apply(run).stopTimeout(self.type().stopTimeout());
    this.runner = Instruments.untraced(system, () -> system.spawn(nameOf(self, number), code));
    run.startedBy(runner);
    runs.add(run);
    Cancellable _ =
        Instruments.untraced(system, () -> ctx.monitor(runner, _ -> new Command.RunEnded(number)));
  }

  /// {@return a name that shows the workflow in logs and in the observer}
  private static String nameOf(WorkflowHandle<?, ?> workflow, long number) {
    String name = workflow.type().name() + "-" + workflow.name();
    String run = "-run-" + number;
    return name.substring(0, Math.min(name.length(), Call.LONGEST_NAME - run.length())) + run;
  }

  void arrived(Entry entry) {
    arrivals.add(entry);
  }

  boolean hasArrivals() {
    return !arrivals.isEmpty();
  }

  boolean knows(Cancels cancel) {
    return knownCancel.covers(cancel);
  }

  /// Lets the function go on. As all output of a durable actor, the message leaves after the
  /// commit.
  void go(Cancels cancel) {
    isWaiting = false;
    knownCancel = cancel;
    var go = new Run.Signal(List.copyOf(arrivals), cancel);
    boolean _ = Instruments.untraced(system, () -> runner.trySend(go)); // the mailbox has no bound
    arrivals.clear();
  }

  /// Whether the runner asks for a permit, or has one.
  boolean needs(Command.NeedsPermit permit) {
    boolean needs = run.ticket.equals(Optional.of(permit.ticket()));
    hasOffer |= needs && permit.isOffer();
    return needs;
  }

  /// Called when the keeper ends in order. A running step may finish, and no further one begins.
  Run.Taken leave(Duration timeout) {
    Run.Taken taken = run.takeLast();
    run.stop(system.settings().timeSource(), timeout);
    stop();
    return taken;
  }

  /// Frees the thread of a function when it waits.
  void stop() {
    run.isDismissed = true;
    runner.stop();
  }
}
