package dev.talma.workflow.internal.rerun;

import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.model.Basis;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.Timing;
import dev.talma.workflow.internal.rerun.Effect.Outcome;
import dev.talma.workflow.internal.rerun.Keys.Choice;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Makes what a restart or a fork knows of the earlier runs, from the choices of [Keys]. It has no
/// effects.
///
/// @param place the new run keeps the calls before this place
/// @param hasUndone whether the workflow has run its undos
public record NextLineage(
    Fork fork,
    int place,
    Lineage lineage,
    Command.Rerun request,
    boolean hasUndone,
    List<Choice> choices,
    Map<String, Encoded> refusals,
    Function<Effect, Undone> undone) {
  /// {@return the lineage of the new run}
  ///
  /// @param name the name of the workflow
  /// @param hasBegunNext whether the call after the journal may have begun
  /// @param mended the started workflows that have run again since their failure
  public Lineage of(String name, Progress progress, boolean hasBegunNext, Set<String> mended) {
    Lineage.Past earlier = lineage.past().orElse(Lineage.Past.none(name));
    Map<String, String> keys = new HashMap<>(lineage.keys());
    Map<String, String> effects = new HashMap<>(hasUndone ? Map.of() : earlier.effects());
    Map<String, Encoded> replies = new HashMap<>(earlier.replies());
    Set<String> succeeded = new HashSet<>();
    var standing =
        new StandingUndos(fork.journal(), progress, choices.stream().map(Choice::effect).toList());
    Map<String, Basis> bases = new HashMap<>(earlier.undos());
    Map<String, Basis> inputs = new HashMap<>(earlier.inputs());
    for (Choice each : choices) {
      Effect effect = each.effect();
      standing.of(effect).ifPresent(it -> bases.merge(effect.key(), it, Basis::completedBy));
      if (effect.isStart() && effect.place() != Effect.UNREACHED) {
        inputs.putIfAbsent(effect.key(), standing.at(effect.place()));
      }
      boolean isMended =
          effect.isStart() && effect.call().map(Call::name).filter(mended::contains).isPresent();
      if (isMended) {
        bases.putIfAbsent(effect.key(), standing.at(effect.place()));
      }
      boolean needsUndo =
          undone.apply(effect) == Undone.SKIPPED
              || (bases.containsKey(effect.key())
                  && (effect.isAmong(request.standing())
                      || (effect.isStart() && !each.isTakenBack())));
      if (each.key() == Keys.Key.NEW) {
        if (effect.place() >= place
            || each.isTakenBack()) { // the undo of a kept step needs its key
          keys.put(effect.firstKey(), each.nextKey());
        }
        effects.remove(effect.key());
      } else if (effect.mayStand() && (!hasUndone || needsUndo || isMended)) {
        effects.put(effect.key(), effect.words());
      }
      if (each.key() != Keys.Key.NEW && effect.outcome() == Outcome.SUCCEEDED) {
        succeeded.add(effect.key());
        if (effect.call().filter(it -> it.kind() == Kind.ASK).isPresent()) {
          standing
              .at(effect.place())
              .result()
              .ifPresent(it -> replies.putIfAbsent(effect.key(), it));
        }
      }
    }
    int pivot = fork.pivot();
    Map<Call, Integer> occurrences = new HashMap<>();
    for (int i = 0; i < fork.journal().size(); i++) {
      Call call = fork.journal().get(i).call();
      if (call.kind() == Kind.UNDO || call.kind() == Kind.ADD_UNDO) {
        int occurrence = occurrences.merge(call, 1, Integer::sum);
        String key = lineage.key(progress.id(), call, occurrence);
        if (call.kind() == Kind.UNDO) {
          keys.put(Call.key(progress.id(), call, occurrence), Call.key(key, call, 0));
        } else if (!hasUndone && i > pivot) {
          effects.put(key, "the " + call);
          bases.putIfAbsent(key, standing.at(i));
        }
      }
    }
    long calls = Entry.callsIn(fork.journal().subList(0, fork.ending()));
    if (hasBegunNext && !fork.hasEnding()) {
      calls++;
      if (progress.openCall(calls - 1).isEmpty()
          && (progress.isOpen() || progress.phase() == WorkflowStatus.Phase.ABANDONED)) {
        effects.put(
            Lineage.keyOfUnnamed(calls), "its call number " + calls + ", which may have begun");
      }
    }
    Set<String> changes = new HashSet<>(fork.names(Kind.CHANGED));
    changes.addAll(earlier.changes());
    bases.keySet().retainAll(effects.keySet());
    Set<String> children = new HashSet<>(earlier.children());
    fork.journal().stream()
        .filter(it -> it.isStart() && it.value().equals(Encoded.CHILD))
        .forEach(it -> children.add(it.call().name()));
    replies.keySet().retainAll(succeeded);
    var past =
        new Lineage.Past(
            earlier.name(),
            Math.max(calls, earlier.calls()),
            changes,
            effects,
            succeeded,
            bases,
            firstUses(earlier, progress),
            refusals,
            children,
            replies,
            inputs);
    return new Lineage(
        keys,
        Optional.of(past),
        lineage.origin(),
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        Optional.empty());
  }

  /// A start counts only if the other workflow is known to have begun.
  private Map<String, Instant> firstUses(Lineage.Past earlier, Progress progress) {
    Map<String, Instant> uses = new HashMap<>(earlier.firstUses());
    List<Entry> journal = fork.journal();
    for (Choice each : choices) {
      Effect effect = each.effect();
      if (each.key() == Keys.Key.NEW) {
        uses.remove(effect.key());
      } else if (effect.mayStand() && effect.place() < journal.size()) {
        Entry entry = journal.get(effect.place());
        if (!effect.isStart() || entry.isStart() || effect.outcome() == Outcome.SUCCEEDED) {
          uses.putIfAbsent(
              effect.key(), Instant.ofEpochMilli(entry.timing().map(Timing::begin).orElse(0L)));
        }
      } else if (effect.place() == journal.size() && !effect.isStart()) {
        progress
            .pending()
            .flatMap(Pending::since)
            .or(() -> Entry.endOfLastCall(journal))
            .ifPresent(it -> uses.putIfAbsent(effect.key(), it));
      }
    }
    return uses;
  }
}
