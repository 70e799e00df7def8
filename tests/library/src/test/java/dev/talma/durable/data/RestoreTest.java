package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.AskTimeoutException;
import dev.talma.durable.Store;
import dev.talma.observation.Problem;
import dev.talma.store.MemoryStore;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.ds.PGSimpleDataSource;

/// The store is copied, restored or edited, and the tables of its projection stay as they are.
@ParameterizedClass
@MethodSource("databases")
@Tag("long")
class RestoreTest extends DataTestBase {
  private Projection lines;

  @BeforeEach
  void createProjection() {
    sql("create table seen (line text)");
    lines =
        Projection.sql(
            "lines",
            Order.TYPE,
            Order.Changed.class,
            source,
            (event, connection) ->
                sql(connection, "insert into seen values (?)", event.value().status()));
    types = List.of(Order.TYPE, lines.actors());
  }

  private Supplier<Store> backup() throws Exception {
    if (source instanceof PGSimpleDataSource postgres) {
      DataSource copy = TestPostgres.copy(postgres);
      return () -> Stores.postgres(copy);
    }
    Path file = folder.resolve("backup.db");
    sql("vacuum into '" + file + "'");
    return () -> Stores.sharedSqlite(file);
  }

  private void apply(String... statuses) {
    change("a", statuses);
    lines.awaitCurrent(system(), PATIENCE);
  }

  private String seen() {
    return String.join(" ", sql("select line from seen order by line"));
  }

  private void assertStopped() {
    Await.untilPasses(
        PATIENCE,
        () -> assertContains("store lacks events", problems(Problem.Kind.LAGGING_PROJECTION)));
    assertEquals(Optional.empty(), lines.status(system()).failure().orElseThrow().position());
    assertContains(
        "resumeAfter",
        assertThrows(AskTimeoutException.class, () -> lines.awaitCurrent(system(), Duration.ZERO)));
  }

  /// Leaves the table without stamps, as in data of format 2.
  private void removeStamp() {
    sql("delete from talma_projection where name like '% stamp'");
  }

  @Test
  @Tag("DA-18")
  void restoredStoreThatHasPassedThePositionStopsTheProjection() throws Exception {
    apply("a");
    Supplier<Store> backup = backup();
    apply("b", "c");
    crash();
    stores = backup;
    types = List.of(Order.TYPE);
    time.advance(Duration.ofSeconds(1));
    change("a", "x", "y", "z");
    crash();
    types = List.of(Order.TYPE, lines.actors());
    assertStopped();
    assertFalse(lines.skip(system(), 4));
    assertEquals("a b c", seen());
    assertThrows(IllegalArgumentException.class, () -> lines.resumeAfter(system(), 5));
    assertTrue(lines.resumeAfter(system(), 1));
    apply();
    assertEquals("a b c x y z", seen());
    assertFalse(lines.resumeAfter(system(), 1));
  }

  @Test
  @Tag("DA-18")
  void positionWithoutStampStaysStoppedUntilItsOwnStoreIsBack() {
    apply("a", "b");
    crash();
    removeStamp();
    Supplier<Store> own = stores;
    Store empty = new MemoryStore();
    stores = () -> empty;
    assertStopped();
    change("a", "x", "y", "z");
    crash();
    assertStopped();
    assertEquals(3, lines.status(system()).behind());
    crash();
    stores = own;
    apply("c");
    assertEquals("a b c", seen());
  }

  @Test
  @Tag("DA-18")
  void wholeCopyGoesOnAfterRetention() throws Exception {
    types = List.of(Order.TYPE.withEventRetention(Duration.ofMinutes(1)), lines.actors());
    apply("a", "b");
    clock()
        .jumpUntil(
            Duration.ofMinutes(2),
            () -> assertEquals(List.of(), sql("select id from talma_batch")));
    crash();
    stores = backup();
    apply("c");
    assertEquals("a b c", seen());
    assertFalse(lines.acceptGap(system()));
  }

  @Test
  @Tag("DA-22")
  void indexFollowsEditByHand() {
    String edit =
        "update talma_state set body = '{\"status\":\"%s\",\"notes\":[]}' where name = 'a'";
    change("a", "open");
    crash();
    sql(edit.formatted("paid"));
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of("a"), find("paid")));
    sql(edit.formatted("sent"));
    clock().jumpUntil(Duration.ofMinutes(10), () -> assertEquals(List.of("a"), find("sent")));
    assertEquals(List.of(), find("open"));
    assertEquals(List.of(), find("paid"));
  }

  private List<String> find(String key) {
    return system().find(type(), Order.STATUS, key, "", 9);
  }
}
