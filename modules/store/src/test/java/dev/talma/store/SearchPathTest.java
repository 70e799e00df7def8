package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.UnreadableStateException;
import dev.talma.support.TestPostgres;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests which tables a store uses if the search path has two schemas. The later schema has the
/// tables of a bank.
@Tag("gate")
class SearchPathTest extends StoreFixture {
  private static final ActorId SCORE = new ActorId("score", "x");
  private static final String FIRST = "\"the $first's one?\"";

  private final PGSimpleDataSource source;

  SearchPathTest() throws SQLException {
    source = TestPostgres.newDatabase("create schema " + FIRST);
    try (Store bank = Stores.postgres(source)) {
      Loaded loaded = bank.load(List.of(ANN), NOW, ALL_MESSAGES).getFirst();
      commitAll(bank, List.of(Draft.after(ANN, loaded, 1).state("500").change()));
    }
    Sql.run(
        source,
        "alter database %s set search_path = %s, public"
            .formatted(source.getDatabaseName(), FIRST));
  }

  @Override
  Store open() {
    return Stores.postgres(source);
  }

  private List<String> schemasWith(String table) throws SQLException {
    return Sql.run(
        source, "select schemaname from pg_tables where tablename = '" + table + "' order by 1");
  }

  private List<String> typesIn(String schema) throws SQLException {
    return Sql.run(source, "select type from " + schema + ".talma_state order by type");
  }

  @Test
  @Tag("DU-37")
  void systemWithOtherTypesGetsTablesInFirstSchema() throws SQLException {
    store.serves("score");
    assertEquals(List.of(), store.due("score", NOW, 1));
    assertEquals(0, store.countParked());
    assertEquals(List.of("public"), schemasWith("talma_state"), "a later type may still decide");
    assertEquals(STORED, commit(Draft.after(SCORE, load(SCORE), 1).state("1")));
    assertEquals(List.of("score"), typesIn(FIRST));
    assertEquals(List.of("account"), typesIn("public"));
  }

  @Test
  @Tag("DU-37")
  void tablesThatHoldOneOfItsTypesStayInUseAndAreMigratedThere() throws SQLException {
    Sql.run(source, "drop table public.talma_failure, public.talma_migration");
    store.serves("score");
    store.serves("account");
    Loaded _ = load(SCORE);
    assertEquals(Optional.of("500"), load(ANN).state());
    assertEquals(List.of("account", "score"), typesIn("public"));
    assertEquals(List.of("public"), schemasWith("talma_failure"));
  }

  @Test
  @Tag("DU-37")
  void tablesOfFormat1StayInUseIfNewTypeComesFirst() throws SQLException {
    Sql.run(source, "drop table public.talma_failure, public.talma_migration");
    Loaded _ = load(SCORE);
    assertEquals(Optional.of("500"), load(ANN).state());
    assertEquals(List.of("public"), schemasWith("talma_state"));
  }

  @Test
  @Tag("DU-37")
  void tablesStayInUseWhenAnotherSystemCreatesItsOwn() throws SQLException {
    Loaded ann = load(ANN);
    try (Store game = open()) {
      game.load(List.of(SCORE), NOW, ALL_MESSAGES);
    }
    assertEquals(STORED, commit(Draft.after(ANN, ann, 1).state("600")));
    store.close();
    store = open();
    assertEquals(Optional.of("600"), load(ANN).state());
    assertEquals(List.of("score"), typesIn(FIRST));
  }

  @Test
  @Tag("DU-37")
  void typeThatOtherTablesHoldIsRefusedAndDoesNotBeginEmpty() {
    Loaded _ = load(SCORE);
    String refusal = assertThrows(UnreadableStateException.class, () -> load(ANN)).getMessage();
    assertTrue(refusal.contains("schema public, but they hold the type account"), refusal);
  }

  @Test
  @Tag("DU-37")
  void roleThatMayNotCreateTablesUsesThoseThatItSees() throws SQLException {
    String role = "clerk_" + source.getDatabaseName();
    Sql.run(
        source,
        """
        create role %1$s login; grant usage on schema %2$s to %1$s;
        grant all on all tables in schema public to %1$s;
        grant usage on all sequences in schema public to %1$s\
        """
            .formatted(role, FIRST));
    source.setUser(role);
    Loaded _ = load(SCORE);
    assertEquals(List.of("account", "score"), typesIn("public"));
  }
}
