package dev.talma.workflow;

import dev.talma.ActorRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// What a [Keeper] shares with the [Runner] of one run of the function. Results pass through this
/// object and not through the mailbox: a keeper that moves takes no more messages, and still stores
/// the result of the last step.
///
/// *Threading*: any thread.
final class Run {
  private final ActorRef<Command> keeper;
  private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable Report> report = new AtomicReference<>();

  /// The step that runs now, for the status.
  volatile Optional<Call> step = Optional.empty();

  /// The messages of a runner.
  sealed interface Signal {
    /// All that the runner has reported is stored.
    ///
    /// @param arrivals the entries that have arrived since the last such message
    record Go(List<Entry> arrivals, boolean isCancelled) implements Signal {}

    /// The [RunLimit] has room.
    record Room() implements Signal {}
  }

  Run(ActorRef<Command> keeper) {
    this.keeper = keeper;
  }

  void add(Entry entry) {
    entries.add(entry);
  }

  List<Entry> takeEntries() {
    List<Entry> taken = new ArrayList<>();
    for (Entry entry = entries.poll(); entry != null; entry = entries.poll()) {
      taken.add(entry);
    }
    return taken;
  }

  boolean hasEntries() {
    return !entries.isEmpty();
  }

  /// Leaves a report, which the keeper takes when the runner has ended.
  void leave(Report last) {
    report.set(last);
  }

  void send(Report next) {
    report.set(next);
    if (!keeper.isEnding()) { // otherwise the message would be a dead letter
      remind();
    }
  }

  /// Lets the keeper take a report that still waits. In a cluster, the message goes to the keeper's
  /// name, and can be lost while the members change.
  void remind() {
    if (report.get() != null) {
      keeper.send(new Command.Look());
    }
  }

  Optional<Report> takeReport() {
    return Optional.ofNullable(report.getAndSet(null));
  }
}
