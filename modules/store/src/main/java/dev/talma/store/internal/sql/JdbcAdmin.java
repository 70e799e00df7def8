package dev.talma.store.internal.sql;

import dev.talma.admin.InputIndexes;
import dev.talma.admin.JobMarks;
import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.durable.IndexStore;
import dev.talma.durable.Intervention;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Loaded;
import dev.talma.durable.RowStore;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreException;
import dev.talma.durable.StoredFailure;
import dev.talma.store.internal.sql.jdbc.MarkKind;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.postgres.VacuumBlockerDetector;
import dev.talma.store.internal.sql.tables.ActionRows;
import dev.talma.store.internal.sql.tables.AdminRows;
import dev.talma.store.internal.sql.tables.FailureRows;
import dev.talma.store.internal.sql.tables.JournalRows;
import dev.talma.store.internal.sql.tables.LoadRows;
import dev.talma.store.internal.sql.tables.MapRows;
import dev.talma.store.internal.sql.tables.NewestWorkflowsQuery;
import dev.talma.store.internal.sql.tables.PendingInterventionRows;
import dev.talma.store.internal.sql.tables.RecentWorkflowsQuery;
import dev.talma.store.internal.sql.tables.SqlActorEraser;
import dev.talma.store.internal.sql.tables.StoredMapMarkerColumns;
import dev.talma.store.internal.sql.tables.WorkflowsByKeyQuery;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// The [StoreAdmin] of an SQL database: of a system's store, or of a tool with its own connections.
public final class JdbcAdmin implements StoreAdmin, InputIndexes.Source, JobMarks.Source {
  private final Sessions reads;
  private final Sessions writes;
  private final BooleanSupplier hasTables;
  private final VacuumBlockerDetector vacuumBlockers;
  private final Runnable closing;
  private final InputIndexes inputIndexes;

  private JdbcAdmin(
      Sessions reads,
      Sessions writes,
      BooleanSupplier hasTables,
      VacuumBlockerDetector vacuumBlockers,
      Optional<IndexStore> filling,
      Runnable closing) {
    this.reads = reads;
    this.writes = writes;
    this.hasTables = hasTables;
    this.vacuumBlockers = vacuumBlockers;
    this.closing = closing;
    this.inputIndexes = new WorkflowsByKeyQuery(reads, hasTables, filling);
  }

  /// {@return the admin of a system's store, which uses the connections of that store}
  static StoreAdmin ofStore(
      Sessions sessions,
      BooleanSupplier hasTables,
      VacuumBlockerDetector vacuumBlockers,
      IndexStore filling) {
    return new JdbcAdmin(
        sessions, sessions, hasTables, vacuumBlockers, Optional.of(filling), () -> {});
  }

  /// {@return the admin for a tool} It never creates or migrates tables.
  public static StoreAdmin ofTool(SqlDialect forReads, SqlDialect forWrites) {
    Sessions reads = new Sessions(forReads);
    Sessions writes = new Sessions(forWrites);
    Runnable closing =
        () -> {
          reads.close();
          writes.close();
        };
    try {
      requireTables(reads, forReads);
    } catch (RuntimeException refused) {
      closing.run();
      throw refused;
    }
    return new JdbcAdmin(
        reads, writes, () -> true, new VacuumBlockerDetector(), Optional.empty(), closing);
  }

  private static void requireTables(Sessions sessions, SqlDialect dialect) {
    if (!sessions.read("be opened", session -> session.finds("$exists", "talma_state"))) {
      throw new StoreException(
          "The database %s has no tables of Talma. In PostgreSQL, name their schema in the URL: currentSchema=NAME"
              .formatted(dialect.name()));
    }
    if (!sessions.read("be opened", session -> session.finds("$exists", "talma_entry"))) {
      throw new StoreException(
          "The database %s has the tables of an older Talma. Upgrade the program first"
              .formatted(dialect.name()));
    }
  }

  private <T> T read(String what, T withoutTables, Sessions.Work<T> work) {
    return hasTables.getAsBoolean() ? reads.read(what, work) : withoutTables;
  }

  /// As [#read], for the data of actors. Counts stay available while a standby is missing.
  private <T> T show(String what, T withoutTables, Sessions.Work<T> work) {
    return hasTables.getAsBoolean() ? reads.show(what, work) : withoutTables;
  }

  private <T> List<T> list(String what, Sessions.Work<List<T>> work) {
    return hasTables.getAsBoolean() ? reads.list(what, work) : List.of();
  }

  @Override
  public List<Group> groups(int most) {
    return reads.withListPermit(
        () -> read("count actors", List.of(), session -> AdminRows.groups(session, most)));
  }

  @Override
  public List<Row> actors(String type, Optional<String> label, String after, int limit) {
    return list("list actors", session -> AdminRows.actors(session, type, label, after, limit));
  }

  @Override
  public List<Row> recent(
      String type, Optional<String> label, Instant since, String after, int limit) {
    return list(
        "list workflows",
        session -> RecentWorkflowsQuery.page(session, type, label, since, after, limit));
  }

  @Override
  public Optional<List<Row>> newest(Search search, int limit) {
    return Optional.of(
        list("list workflows", session -> NewestWorkflowsQuery.page(session, search, limit)));
  }

  @Override
  public InputIndexes inputIndexes() {
    return inputIndexes;
  }

  @Override
  public Optional<ActionLog> actions() {
    return hasTables.getAsBoolean() ? Optional.of(new ActionRows(reads, writes)) : Optional.empty();
  }

  @Override
  public Optional<Loaded> read(ActorId actor) {
    return show("read an actor", Optional.empty(), session -> LoadRows.read(session, actor));
  }

  @Override
  public boolean hasData(ActorId actor) {
    return show(
        "read an actor",
        false,
        session ->
            SqlActorEraser.hasData(session, actor)
                || (MapRows.hasTable(session) && StoredMapMarkerColumns.hasAny(session, actor)));
  }

  @Override
  public List<JournalEntry> entries(ActorId actor, long after, int limit) {
    return show(
        "read a journal",
        List.of(),
        session -> JournalRows.pageForTool(session, actor, after, limit));
  }

  @Override
  public List<RowStore.Row> rows(RowStore.Key after, int limit) {
    return show("read rows", List.of(), session -> MapRows.pageForTool(session, after, limit));
  }

  @Override
  public List<Reminder> reminders(int limit) {
    return list("list reminders", session -> AdminRows.reminders(session, limit));
  }

  @Override
  public List<StoredFailure> parkedOf(ActorId owner) {
    return list("list parked work", session -> FailureRows.parkedOf(session, owner));
  }

  @Override
  public List<StoredFailure> parkedAt(ActorId actor, int limit) {
    return list("list parked work", session -> FailureRows.parkedAt(session, actor, limit));
  }

  @Override
  public List<StoredFailure> parkedAfter(String after, int limit) {
    Instant time = parked(after).map(StoredFailure::time).orElse(Instant.MIN);
    return list(
        "list parked work", session -> FailureRows.parkedAfter(session, time, after, limit));
  }

  @Override
  public Optional<StoredFailure> parked(String id) {
    return show("read parked work", Optional.empty(), session -> FailureRows.parked(session, id));
  }

  @Override
  public Backlog backlog(Set<String> types, Instant overdue) {
    return read(
        "count parked and late work",
        new Backlog(Map.of(), Map.of(), Map.of()),
        session -> AdminRows.backlog(session, vacuumBlockers, types, overdue));
  }

  @Override
  public void request(Intervention intervention) {
    int _ =
        writes.write(
            "keep the request of an operator",
            session -> PendingInterventionRows.add(session, intervention));
  }

  @Override
  public List<Intervention> requested() {
    return read("read the requests of operators", List.of(), PendingInterventionRows::all);
  }

  @Override
  public boolean remove(Intervention intervention) {
    return writes.write(
        "remove the request of an operator",
        session -> PendingInterventionRows.remove(session, intervention));
  }

  @Override
  public void answer(Intervention intervention, String refusal) {
    int _ =
        writes.write(
            "answer an operator",
            session -> PendingInterventionRows.answer(session, intervention, refusal));
  }

  @Override
  public Optional<String> takeAnswer(Intervention intervention) {
    Optional<String> answer =
        read(
            "read an answer",
            Optional.empty(),
            session -> PendingInterventionRows.answerTo(session, intervention));
    if (answer.isPresent()) {
      int _ =
          writes.write(
              "remove an answer",
              session -> PendingInterventionRows.removeAnswer(session, intervention));
    }
    return answer;
  }

  @Override
  public Map<String, Long> marks(String type) {
    return read("read its marks", Map.of(), session -> MarkKind.CRASH.all(session, type));
  }

  @Override
  public void close() {
    closing.run();
  }
}
