package dev.talma.store.internal.sql.tables;

import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.postgres.PostgresDialect;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// Deals with sequences of PostgreSQL that are behind their tables. Logical replication copies only
/// rows, and so do some dumps. SQLite keeps its counters in rows.
///
/// The database can move while the program runs, and the role may lack the right to set a sequence.
/// So epochs and batches get correct numbers even before [#advance] has run.
public final class SequenceRepair {
  /// Room for the numbers that other nodes take while a sequence is set.
  private static final int MARGIN = 10_000;

  /// @param name SQL for the name of the sequence
  /// @param sample a fast query for a number that is in use
  /// @param highest a query for the highest number that is in use
  private record Sequence(String name, String sample, String highest) {
    static Sequence ofIds(String table) {
      String highest = "select max(id) from " + table;
      return new Sequence("pg_get_serial_sequence('" + table + "', 'id')", highest, highest);
    }

    String isBehind() {
      return """
      case when has_sequence_privilege(%1$s, 'update') and has_sequence_privilege(%1$s, 'usage')
        then (%2$s) > coalesce(pg_sequence_last_value(%1$s), 0) else false end\
      """
          .formatted(name, sample);
    }

    String set() {
      return "select setval(%1$s, greatest((%2$s), nextval(%1$s)) + %3$s) where %4$s"
          .formatted(name, highest, MARGIN, isBehind());
    }
  }

  private static final List<Sequence> ALL =
      List.of(
          Sequence.ofIds("talma_inbox"),
          Sequence.ofIds("talma_batch"),
          new Sequence(
              "'talma_epoch'",
              "select max(epoch) from (select epoch from talma_state limit 1000) as few",
              "select max(epoch) from talma_state"));

  /// The subquery sees only batches that were committed before the new batch got its id.
  private static final String ADD_BATCH =
      """
      insert into talma_batch (type, size, at) values (?, ?, ?) on conflict do nothing
      returning id, (select max(other.id) from talma_batch as other)\
      """;

  private static final String ADD_BATCH_AT_END =
      """
      insert into talma_batch (id, type, size, at) overriding system value
      select coalesce(max(id), 0) + ?, ?, ?, ? from talma_batch on conflict do nothing returning id\
      """;

  private static final String BEHIND = "The sequence of talma_batch is behind its table";

  /// SQL for the id of the new batch in the table `batch`, which has the type of the event `r`. SQL has
  /// no other way than a failing cast to end the transaction if that id is too low.
  static final String CHECKED_BATCH =
      """
      coalesce((select b.id from batch as b where b.type = r.type
          and b.id >= coalesce((select id from talma_batch order by id desc limit 1), 0)),
        cast('%s, so Talma repeats this commit ' || r.position as bigint))\
      """
          .formatted(BEHIND);

  private SequenceRepair() {}

  /// {@return whether [#CHECKED_BATCH] has ended a commit} Then [#addBatch] finds a correct id.
  public static boolean isBehind(Sessions.FailedException failure) {
    return String.valueOf(failure.getMessage()).contains(BEHIND);
  }

  /// Moves each sequence past the numbers in its table, if the role has the right.
  public static void advance(Sessions sessions, SqlDialect dialect) {
    if (!(dialect instanceof PostgresDialect)) {
      return;
    }
    for (Sequence each : ALL) {
      String check = "select 1 where " + each.isBehind();
      if (sessions.read("check its sequences", session -> session.finds(check))) {
        boolean _ = sessions.write("set its sequences", session -> set(session, each));
      }
    }
  }

  private static boolean set(JdbcSession session, Sequence sequence) throws SQLException {
    session.read("$impatient", _ -> {});
    session.read("$lock", _ -> {});
    return session.finds(sequence.set());
  }

  /// Adds a row to `talma_batch`. {@return its id, which is above those of all committed batches}
  static long addBatch(JdbcSession session, String type, int size, Instant time)
      throws SQLException {
    long[] id = {0};
    boolean[] isLast = {false};
    JdbcSession.RowReader reader =
        row -> {
          id[0] = row.getLong(1);
          isLast[0] = id[0] >= row.getLong(2);
        };
    session.read(ADD_BATCH, reader, type, size, time);
    if (!isLast[0]) {
      int _ = session.write("delete from talma_batch where id = ?", id[0]);
      id[0] = 0;
    }
    while (id[0] == 0) {
      // a random distance, so that two commits seldom want the same id
      int distance = ThreadLocalRandom.current().nextInt(1, 100);
      session.read(ADD_BATCH_AT_END, row -> id[0] = row.getLong(1), distance, type, size, time);
    }
    return id[0];
  }
}
