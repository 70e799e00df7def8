package dev.talma.workflow.internal.fork;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Origin;
import dev.talma.workflow.internal.model.Progress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Reads the [Origin] of a run from the lineage that [ForkPlan#lineage] has written.
public record StoredOrigin(Lineage lineage) implements Origin {
  public static Origin of(Progress state) {
    Lineage lineage = state.parts().lineage();
    return lineage.equals(Lineage.NONE) ? NONE : new StoredOrigin(lineage);
  }

  @Override
  public List<String> names() {
    return lineage.origins();
  }

  @Override
  public Optional<String> firstName() {
    return lineage.past().map(Lineage.Past::name);
  }

  @Override
  public String key(String firstKey) {
    return lineage.keys().getOrDefault(firstKey, firstKey);
  }

  @Override
  public Optional<Instant> firstUse(String key) {
    return lineage.firstUse(key);
  }

  @Override
  public boolean hasSucceeded(String key) {
    return lineage.hasSucceeded(key);
  }

  @Override
  public Optional<Encoded> keptResult(String key) {
    return lineage.result(key);
  }

  @Override
  public boolean hasPassed(int calls) {
    return lineage.past().filter(it -> calls < it.calls()).isPresent();
  }

  @Override
  public Optional<Boolean> keptAnswer(Call change, int calls) {
    return lineage
        .past()
        .filter(_ -> hasPassed(calls))
        .map(it -> it.changes().contains(change.name()));
  }
}
