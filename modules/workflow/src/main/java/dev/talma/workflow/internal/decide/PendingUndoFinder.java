package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Branch;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.Recipient;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds the failed and cancelled calls whose undos wait for the next pivot, for the status. It reads
/// the journal, because a parallel step or a child can fail while the function sleeps.
final class PendingUndoFinder {
  /// @param place counts the calls of the function, from 1
  private record Made(int place, Call call) {}

  /// The parallel steps and children that may need their undos, by their names in a cancellation.
  private final Map<String, Made> promises = new HashMap<>();

  private final SortedMap<Integer, Call> failed = new TreeMap<>();
  private int seen;
  private int calls;
  private int branches;

  /// {@return the calls whose undos wait}
  ///
  /// @param journal has only grown since the last call
  List<Call> in(List<Entry> journal, Progress progress) {
    for (; seen < journal.size(); seen++) {
      read(journal.get(seen), progress.id());
    }
    if (failed.isEmpty()) {
      return List.of();
    }
    BitSet tied = progress.tiedUndos();
    return failed.entrySet().stream()
        .filter(it -> tied.get(it.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private void read(Entry entry, String id) {
    Call call = entry.call();
    calls += call.kind().isOfFunction() ? 1 : 0;
    if (entry.isAsync()) {
      promises.put(Branch.label(++branches, call.name()), new Made(calls, call));
    } else if (entry.isStart()) {
      promises.put(call.name(), new Made(calls, call));
    } else if (entry.isEnd()) {
      String promise = Recipient.Parent.startedBy(id, call.name()).orElse(call.name());
      if (!entry.value().mayHaveHadEffect()) {
        forget(promise);
      } else if (entry.value().isFailure()) {
        fail(promise);
      }
    } else if (call.kind() == Call.Kind.CANCEL) {
      fail(call.name());
    } else if (call.kind() == Call.Kind.UNDO) {
      forget(call.name()); // an operator has answered for a child
    } else if (call.equals(Call.FAILED_CALLS)) {
      Set<Integer> places = entry.value().places(); // the status names each undo while it runs
      failed.keySet().removeAll(places);
      promises.values().removeIf(it -> places.contains(it.place));
    } else if (call.kind() != Call.Kind.START && entry.value().isInDoubt()) {
      failed.put(calls, call);
    }
  }

  private void fail(String promise) {
    Optional.ofNullable(promises.get(promise)).ifPresent(it -> failed.put(it.place, it.call));
  }

  private void forget(String promise) {
    Optional.ofNullable(promises.remove(promise)).ifPresent(it -> failed.remove(it.place));
  }
}
