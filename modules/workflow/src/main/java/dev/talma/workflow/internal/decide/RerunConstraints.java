package dev.talma.workflow.internal.decide;

import dev.talma.spi.PlainText;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Recipient;
import dev.talma.workflow.internal.model.WorkflowInbox;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The facts that a restart or a fork must not drop: the strict mode, a confirmed cancellation, and
/// the pivot of a child. It has no effects.
///
/// A *place* is the number of journal entries that the new run keeps.
record RerunConstraints(WorkflowState state) {
  /// {@return why the request needs an override}
  Optional<String> strictness(Command.Rerun request) {
    return Optional.of(
            "it is strict, and the laws of workflows do not cover a restart or a fork, which can pay twice or skip a payment. Retry the workflow, or let it start over. To take the risk, repeat the request with an override")
        .filter(_ -> state.journalCache.isStrict() && !request.isOverride());
  }

  /// {@return the first place from which a fork can continue, as far as the journal says}
  int firstPlaceOfFork() {
    return Math.max(firstPlaceWithCancellation(), startOfLastPivot(Map.of()));
  }

  /// {@return the first place that keeps the cancellation of a caller}
  ///
  /// For example, a customer cancels an order that is stuck at changed code. A restart would begin
  /// without that cancellation, and would ship. The cancellation of a waiting parent outlasts a restart.
  private int firstPlaceWithCancellation() {
    JournalCache journalCache = state.journalCache;
    if (!state.isOpen()
        || state.cancels().byCaller() == 0
        || journalCache.hasEnding()
        || state.progress().recipients().stream().anyMatch(CompletionNotifier::hasCancelled)) {
      return 0;
    }
    if (journalCache.cancellations() < state.cancels().byCaller()) {
      return journalCache.isPastPivot() ? 0 : Integer.MAX_VALUE;
    }
    List<Entry> journal = journalCache.entries();
    return 1
        + IntStream.range(0, journal.size())
            .filter(
                i ->
                    journal.get(i).call().kind().isOfFunction()
                        && journal.get(i).value().is(Encoded.CANCELLED))
            .max()
            .orElseThrow();
  }

  /// {@return the place of the last start of a child that has passed a pivot; 0 if there is none}
  ///
  /// @param answers how the open descendants stand, if they were asked
  private int startOfLastPivot(Map<String, Command.Standing> answers) {
    List<Entry> journal = state.journalCache.entries();
    var inbox = new WorkflowInbox();
    journal.forEach(inbox::add);
    Map<Call, Integer> starts = new HashMap<>();
    int last = 0;
    for (int i = 0; i < journal.size(); i++) {
      Entry entry = journal.get(i);
      if (entry.isStart()) {
        String key =
            Recipient.Parent.keyOfStart(
                state.progress().id(), entry.call(), starts.merge(entry.call(), 1, Integer::sum));
        boolean hasPivot =
            inbox.remains(key).hasPivot()
                || hasPivot(entry.call().name(), answers, new HashSet<>());
        last = hasPivot && entry.value().equals(Encoded.CHILD) ? i : last;
      }
    }
    return last;
  }

  private static boolean hasPivot(
      String workflow, Map<String, Command.Standing> answers, Set<String> seen) {
    Command.Standing answer = answers.get(workflow);
    return answer != null
        && seen.add(workflow)
        && (answer.hasPivot()
            || answer.children().stream().anyMatch(it -> hasPivot(it, answers, seen)));
  }

  /// {@return why the entries from a place on cannot be dropped} A fork may begin at the start of a
  /// child, because that child stays as it is.
  Optional<String> refusal(int place, boolean isFork, Map<String, Command.Standing> answers) {
    if (place < firstPlaceWithCancellation()) {
      return Optional.of(
          "it was cancelled, and the new run would forget that. Let it finish, if need be with the code that made its journal, or abandon it. With WorkflowType.strict(), a cancellation stays");
    }
    int start = startOfLastPivot(answers);
    if (start == 0 || (isFork && place >= start)) {
      return Optional.empty();
    }
    return Optional.of(
        "its child %s has passed a point of no return. Fork it from the start of that child (#%d), or from a later step. With WorkflowType.strict(), the program declares what each child means"
            .formatted(
                PlainText.of(state.journalCache.entries().get(start).call().name()), start + 1));
  }
}
