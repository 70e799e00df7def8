package dev.talma.workflow;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The keeper's side of a [Run].
///
/// *Threading*: the keeper.
final class Child {
  final long number;
  final Run run;
  private final ActorSystem system;
  private final Optional<RunLimit> limit;
  private final ActorRef<Run.Signal> runner;

  // What the runner has not been told yet.
  private final List<Entry> arrivals = new ArrayList<>();
  private boolean knowsCancel;

  /// Whether the function waits, and has kept its thread.
  boolean isWaiting;

  /// Starts a runner, which waits for [#go].
  <I, R> Child(
      Context<Command> ctx,
      WorkflowHandle<I, R> self,
      Progress progress,
      List<Entry> journal,
      long number) {
    this.number = number;
    this.run = new Run(ctx.self());
    this.system = ctx.system();
    this.limit = self.type().limit(self.codecs());
    Actor<Run.Signal> code =
        new Runner<>(self, progress, List.copyOf(journal), run)
            .stopTimeout(self.type().stopTimeout());
    this.runner =
        Instruments.untraced(
            system, () -> ctx.spawnMonitored(code, _ -> new Command.RunEnded(number)));
  }

  void arrived(Entry entry) {
    arrivals.add(entry);
  }

  boolean hasNews(Progress progress) {
    return !arrivals.isEmpty() || progress.isCancelled() != knowsCancel;
  }

  /// Lets the function go on. As all output of a durable actor, the message leaves after the
  /// commit.
  void go(Progress progress) {
    isWaiting = false;
    knowsCancel = progress.isCancelled();
    var go = new Run.Signal.Go(List.copyOf(arrivals), knowsCancel);
    boolean _ = Instruments.untraced(system, () -> runner.trySend(go)); // the mailbox has no bound
    arrivals.clear();
  }

  /// Frees the thread of a function that waits.
  void stop() {
    runner.stop();
  }

  /// Interrupts a step. A step that ignores this does not keep other functions waiting.
  void kill() {
    runner.kill();
    limit.ifPresent(it -> it.leave(runner));
  }
}
