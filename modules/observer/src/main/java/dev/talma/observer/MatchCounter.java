package dev.talma.observer;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.inspect.Remedy;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Counts the workflows that an action for all matches would change, one page for each question.
final class MatchCounter {
  private static final int PAGE = 1_000;

  /// The count of new starts reads the journal of each workflow.
  private static final int PAGE_WITH_JOURNALS = 100;

  private MatchCounter() {}

  static Reply count(StoreAdmin store, Question.CountMatches ask) {
    Remedy remedy = ask.remedy();
    int size = remedy.action().equals("start-over") ? PAGE_WITH_JOURNALS : PAGE;
    WorkflowFilter.Page page = ask.filter().page(store, ask.after(), size);
    List<StoreAdmin.Row> counted = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    for (StoreAdmin.Row row : remedy.withoutRejecting(store, remedy.select(store, page.rows()))) {
      if (remedy.needsConfirmation(store, row.actor())) {
        leftOut.add(row.actor().toString());
      } else {
        counted.add(row);
      }
    }
    List<ActorId> workflows = counted.stream().map(StoreAdmin.Row::actor).toList();
    return new Reply.Mended(
        counted.size(),
        leftOut,
        page.next(),
        Optional.of(Remedy.countRevived(counted)),
        Optional.of(workflows));
  }

  static Reply count(StoreAdmin store, Question.CountByAction ask) {
    WorkflowFilter.Page page = ask.filter().page(store, ask.after(), PAGE);
    return new Reply.Counted(
        page.rows().size(), Remedy.countByAction(store, page.rows()), page.next());
  }
}
