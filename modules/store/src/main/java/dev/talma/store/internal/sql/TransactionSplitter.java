package dev.talma.store.internal.sql;

import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.Store.RequestId;
import dev.talma.store.internal.sql.jdbc.JdbcSession.Mode;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.Sessions.Patience;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.postgres.CommitShapes;
import dev.talma.store.internal.sql.tables.CommitWriter;
import dev.talma.store.internal.sql.tables.EventWrites;
import dev.talma.store.internal.sql.tables.ReplyRows;
import dev.talma.store.internal.sql.tables.SequenceRepair;
import dev.talma.store.internal.sql.tables.SizeLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Divides the changes of one commit into transactions, so that a refused change fails alone.
///
/// *Threading*: any thread.
final class TransactionSplitter {
  /// The greatest number of characters that one transaction writes. A single change with more
  /// characters gets its own transaction, which may take long. For larger groups, the driver and
  /// the server need more time to get memory than the fewer commits save.
  private static final int MOST = 1024 * 1024;

  private final Sessions sessions;
  private final SqlDialect dialect;

  /// Whether the sequence of the batches was behind its table: see [SequenceRepair].
  private volatile boolean checksBatches;

  TransactionSplitter(Sessions sessions, SqlDialect dialect) {
    this.sessions = sessions;
    this.dialect = dialect;
  }

  /// Lets the next commits rely on the sequences again.
  void sequencesAdvanced() {
    checksBatches = false;
  }

  /// See [dev.talma.durable.Store#commit(List, List, List)].
  ///
  /// @param addedLater the types whose loads add no row
  List<Outcome> commit(
      List<Change> changes,
      List<Remarks> remarks,
      List<Attachments> attachments,
      Set<String> addedLater) {
    Map<ActorId, Outcome> outcomes = HashMap.newHashMap(changes.size());
    List<CommitWriter.Entry> group = new ArrayList<>();
    long size = 0;
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      try {
        SizeLimits.check(change, remarks.get(i));
      } catch (IllegalArgumentException e) {
        outcomes.put(change.actor(), new Outcome.Rejected(e));
        continue;
      }
      long more =
          SizeLimits.size(change, remarks.get(i)) + SizeLimits.size(attachments.get(i).rows());
      if (size + more > MOST && !group.isEmpty()) {
        write(group, size, outcomes);
        group.clear();
        size = 0;
      }
      group.add(
          new CommitWriter.Entry(
              change,
              remarks.get(i),
              attachments.get(i),
              change.revision() == 1 && addedLater.contains(change.actor().type())));
      size += more;
    }
    if (!group.isEmpty()) {
      write(group, size, outcomes);
    }
    return changes.stream().map(change -> outcomes.get(change.actor())).toList();
  }

  /// If the database refuses a row, this method tries each half of the group alone.
  private void write(List<CommitWriter.Entry> group, long size, Map<ActorId, Outcome> outcomes) {
    boolean usesSeparateStatements =
        !dialect.writesGroupsAtOnce()
            || (checksBatches && group.stream().anyMatch(EventWrites::adds));
    try {
      outcomes.putAll(
          sessions.run(
              "store changes",
              usesSeparateStatements ? Mode.WRITE : Mode.WRITE_EACH,
              size > MOST ? Patience.LONG : Patience.of(group.size()),
              session -> CommitWriter.write(session, group, usesSeparateStatements)));
    } catch (CommitShapes.PausedException _) {
      write(group, size, outcomes);
    } catch (Sessions.FailedException e) {
      if (e.trouble != SqlDialect.Trouble.REFUSED) {
        throw e;
      }
      if (!usesSeparateStatements
          && SequenceRepair.isBehind(e)
          && group.stream().anyMatch(EventWrites::adds)) {
        checksBatches = true;
        write(group, size, outcomes);
        return;
      }
      if (group.size() == 1) {
        Change change = group.getFirst().change();
        outcomes.put(
            change.actor(),
            repeatsReply(change) ? new Outcome.NotOwner() : new Outcome.Rejected(e));
        return;
      }
      int half = group.size() / 2;
      write(group.subList(0, half), size, outcomes);
      write(group.subList(half, group.size()), size, outcomes);
    }
  }

  private boolean repeatsReply(Change change) {
    List<RequestId> requests =
        change.replies().stream()
            .map(reply -> new RequestId(change.actor(), reply.request()))
            .toList();
    return sessions.read("read replies", session -> ReplyRows.replies(session, requests)).stream()
        .anyMatch(Optional::isPresent);
  }
}
