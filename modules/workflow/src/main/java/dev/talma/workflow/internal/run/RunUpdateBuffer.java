package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Frontier.Next;
import dev.talma.workflow.internal.model.RunReport;
import dev.talma.workflow.internal.model.RunUpdate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Collects what a run has done, until the workflow's actor takes it as a [RunUpdate].
///
/// *Threading*: the lock of its [Run] guards it.
final class RunUpdateBuffer {
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Integer, RunUpdate.StepCode> codes = new HashMap<>();
  private final List<Integer> tied = new ArrayList<>(0);
  private Optional<RunReport> report = Optional.empty();
  private Optional<Encoded> published = Optional.empty();
  private Optional<Call> step = Optional.empty();
  private Optional<Call> begun = Optional.empty();
  private Next next;

  RunUpdateBuffer(Next next) {
    this.next = next;
  }

  void begin(Call call) {
    step = Optional.of(call);
    begun = step;
    next = Next.BEGUN;
  }

  void endStep() {
    step = Optional.empty();
  }

  void add(Entry entry) {
    entries.add(entry);
    if (entry.call().kind().isOfFunction()) {
      markNextNotBegun();
    }
  }

  void markNextNotBegun() {
    next = Next.NOT_BEGUN;
    begun = Optional.empty();
    endStep();
  }

  void publish(Encoded progress) {
    published = Optional.of(progress);
  }

  void offer(int number, RunUpdate.StepCode code) {
    codes.put(number, code);
  }

  void tie(int call) {
    tied.add(call);
  }

  void leave(RunReport last) {
    report = Optional.of(last);
    endStep();
  }

  boolean hasUpdate() {
    return !entries.isEmpty() || published.isPresent() || !codes.isEmpty();
  }

  boolean hasReport() {
    return report.isPresent();
  }

  Next next() {
    return next;
  }

  Optional<Call> step() {
    return step;
  }

  RunUpdate take(boolean isCutOff) {
    var update =
        new RunUpdate(
            report,
            List.copyOf(entries),
            next,
            step,
            begun,
            published,
            Map.copyOf(codes),
            List.copyOf(tied),
            isCutOff);
    tied.clear();
    report = Optional.empty();
    entries.clear();
    published = Optional.empty();
    codes.clear();
    return update;
  }
}
