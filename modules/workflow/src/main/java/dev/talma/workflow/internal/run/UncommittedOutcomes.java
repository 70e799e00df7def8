package dev.talma.workflow.internal.run;

import dev.talma.admission.WorkGate;
import dev.talma.workflow.internal.model.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The outcomes that the runs of one workflow's actor have left, and that the store may not have yet.
/// Each run is named by its slot.
///
/// *Threading*: any thread.
public final class UncommittedOutcomes {
  /// The last attempt of each slot that has left an outcome. All earlier ones are stored.
  @GuardedBy("this")
  private final Map<Integer, String> attempts = new HashMap<>(2);

  /// The turns whose crash marks stay until the result is stored.
  @GuardedBy("this")
  private final Map<Integer, WorkGate.AdmissionPermit> marked = new HashMap<>(0);

  @GuardedBy("this")
  private boolean isClosed;

  /// What one run sees of this object.
  public record Slot(UncommittedOutcomes all, int number) {
    /// Called before an attempt leaves something for the store.
    ///
    /// @param attempt see [RejectedOutcomes#idOf]
    void leaves(String attempt) {
      synchronized (all) {
        all.attempts.put(number, attempt);
      }
    }

    /// Called when the store has all that the run has left.
    void isStored() {
      synchronized (all) {
        all.attempts.remove(number);
      }
    }

    /// Ends a turn when the result of its attempt is stored.
    void endAfterCommit(WorkGate.AdmissionPermit permit) {
      WorkGate.AdmissionPermit over;
      synchronized (all) {
        over = all.isClosed ? permit : all.marked.put(number, permit);
      }
      Optional.ofNullable(over).ifPresent(WorkGate.AdmissionPermit::end);
    }
  }

  /// Called by the actor when it has taken the update of a run.
  public synchronized void taken(int slot) {
    WorkGate.AdmissionPermit permit = marked.remove(slot);
    if (permit != null) {
      WorkGate.afterCommit(permit::end);
    }
  }

  /// {@return the attempts whose outcomes a rejected commit may have had}
  public synchronized Set<String> attempts() {
    return Set.copyOf(attempts.values());
  }

  /// Called when the actor has ended.
  public void close() {
    List<WorkGate.AdmissionPermit> left;
    synchronized (this) {
      isClosed = true;
      left = List.copyOf(marked.values());
      marked.clear();
    }
    left.forEach(WorkGate.AdmissionPermit::end);
  }
}
