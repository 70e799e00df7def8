package dev.talma.workflow.internal.rerun;

import dev.talma.workflow.internal.model.Basis;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.WorkflowInbox;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Finds the calls of a run that have an undo, and what each undo rests on. It has no effects.
final class StandingUndos {
  private final List<Entry> journal;
  private final Progress progress;
  private final BitSet tied;
  private final List<Basis> bases;
  private final WorkflowInbox inbox = new WorkflowInbox();

  /// How many calls stand before each place.
  private final int[] calls;

  /// The places of the steps before and after each `flow.undo`. Two branches can register one name,
  /// so reaching the registration again says too little.
  private final BitSet besideFreeUndo = new BitSet();

  StandingUndos(List<Entry> journal, Progress progress, List<Effect> effects) {
    this.journal = journal;
    this.progress = progress;
    this.tied = progress.tiedUndos();
    this.bases = Basis.of(journal, progress.id());
    this.calls = new int[journal.size() + 1];
    NavigableSet<Integer> steps =
        effects.stream()
            .filter(it -> it.mayStand() && it.place() != Effect.UNREACHED)
            .map(Effect::place)
            .collect(Collectors.toCollection(TreeSet::new));
    for (int i = 0; i < journal.size(); i++) {
      Kind kind = journal.get(i).call().kind();
      inbox.add(journal.get(i));
      calls[i + 1] = calls[i] + (kind.isOfFunction() ? 1 : 0);
      if (kind == Kind.ADD_UNDO) {
        Optional.ofNullable(steps.lower(i)).ifPresent(besideFreeUndo::set);
        Optional.ofNullable(steps.higher(i)).ifPresent(besideFreeUndo::set);
      }
    }
  }

  Basis at(int place) {
    return bases.get(calls[place]);
  }

  /// {@return the basis of a step of this run; empty if it has no undo}
  Optional<Basis> of(Effect effect) {
    return effect.place() != Effect.UNREACHED && hasUndo(effect)
        ? Optional.of(at(effect.place()))
        : Optional.empty();
  }

  private boolean hasUndo(Effect effect) {
    int place = effect.place();
    if (tied.get(calls[place] + 1) || besideFreeUndo.get(place)) {
      return true;
    }
    if (place == journal.size()) {
      return progress.pending().isEmpty(); // a crash has hidden its options
    }
    return journal.get(place).value().equals(Encoded.CHILD)
        && effect.end().map(it -> inbox.remains(it.call().name()).hasUndos()).orElse(true);
  }
}
