package dev.talma.workflow.internal.limit;

import dev.talma.TalmaException;
import dev.talma.spi.PlainText;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Command.Blockers;
import dev.talma.workflow.internal.model.LimitCommand;
import dev.talma.workflow.internal.model.Permit;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;

/// Finds workflows that hold permits, and wait for work that needs one of these permits.
///
/// In the *wait-for graph*, a workflow points to the workflows and limits that it waits for, and a
/// full limit points to its holders. A holder is in a deadlock if nothing that it reaches can go
/// on by itself. The audit of a limit starts the search, and so repeats it. The search usually ends
/// at the first child.
///
/// *Threading*: any thread. One search runs at a time.
public final class PermitDeadlockDetector {
  private final Consumer<Runnable> inActor;

  // The lock of this object guards these fields.
  private final SequencedSet<String> suspects = new LinkedHashSet<>();
  private boolean isSearching;

  public PermitDeadlockDetector(Consumer<Runnable> inActor) {
    this.inActor = inActor;
  }

  /// Lets a holder know whether it is in a deadlock.
  public void check(WorkflowRef<?, ?> holder) {
    synchronized (this) {
      suspects.add(holder.id().toString());
      if (isSearching) {
        return;
      }
      isSearching = true;
    }
    inActor.accept(() -> {
      for (Optional<String> next = next(); next.isPresent(); next = next()) {
        search(holder, next.get());
      }
    });
  }

  private synchronized Optional<String> next() {
    isSearching = !suspects.isEmpty();
    return Optional.of(suspects).filter(_ -> isSearching).map(SequencedSet::removeFirst);
  }

  /// @param system any workflow of this system
  private void search(WorkflowRef<?, ?> system, String suspect) {
    try {
      Set<String> holders = new HashSet<>(Set.of(suspect));
      Optional<String> advice =
          fullLimit(system, suspect, holders).map(PermitDeadlockDetector::advice);
      for (String each : advice.isPresent() ? holders : Set.of(suspect)) {
        system.actorOf(each).send(new Command.Deadlock(advice));
        synchronized (this) {
          suspects.remove(each);
        }
      }
    } catch (TalmaException | IllegalStateException | IllegalArgumentException _) {
      // the next audit searches again
    }
  }

  /// {@return a limit of the deadlock; empty if there is no deadlock}
  ///
  /// @param holders gets the holders that the search has met
  private static Optional<String> fullLimit(
      WorkflowRef<?, ?> system, String suspect, Set<String> holders) {
    Deque<String> left = new ArrayDeque<>(List.of(suspect));
    Set<String> seen = new HashSet<>(left);
    SequencedSet<Permit.Wanted> limits = new LinkedHashSet<>();
    while (!left.isEmpty()) {
      Blockers blockers = system.actorOf(left.pop()).ask(new Command.ShowBlockers());
      if (blockers.isEmpty()) {
        return Optional.empty();
      }
      blockers.workflows().stream().filter(seen::add).forEach(left::push);
      for (Permit.Wanted wanted : blockers.permits()) {
        if (limits.add(wanted)) {
          List<String> keeping =
              LimitActor.of(system.system(), wanted.limit())
                  .ask(new LimitCommand.ShowHolders(wanted.key()));
          if (keeping.isEmpty()) {
            return Optional.empty();
          }
          holders.addAll(keeping);
          keeping.stream().filter(seen::add).forEach(left::push);
        }
      }
    }
    return limits.stream().findFirst().map(Permit.Wanted::limit);
  }

  private static String advice(String limit) {
    return "a deadlock: it waits for work that needs a permit of the limit \"%s\", whose holders all wait, too. Raise the limit now, and give children and steps another limit than their parents"
        .formatted(PlainText.of(limit));
  }
}
