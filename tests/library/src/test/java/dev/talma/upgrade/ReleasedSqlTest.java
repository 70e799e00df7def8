package dev.talma.upgrade;

import static dev.talma.upgrade.Shelves.select;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// The SQL functions and views of released versions, and the calls that wait in their databases.
@ParameterizedClass
@MethodSource("databases")
@Tag("gate")
class ReleasedSqlTest extends ReleasedDatabase {
  /// A line for each public function, and for each column of a view.
  private static final String API =
      """
      format('%s(%s) %s', proname, pg_get_function_arguments(oid), pg_get_function_result(oid))
      from pg_proc where proname in ('talma_send', 'talma_start', 'talma_deliver')
      union all select concat_ws(' ', table_name, ordinal_position, column_name, data_type)
      from information_schema.columns
      where table_name in ('talma_workflows', 'talma_all_workflows', 'talma_examples')\
      """;

  static List<Path> databases() throws IOException {
    return since(4).stream().filter(each -> each.endsWith("postgres.sql")).toList();
  }

  @Test
  void waitingCallsTakeEffectOnceAndInOrder() throws SQLException {
    startAfter(HOUR, Shelves.TYPE, Shelves.RESTOCK.actors());
    var shelf = system.actor(Shelves.TYPE, "south");
    advanceUntil(() -> assertEquals(List.of("rice=[5, 6]"), shelf.ask(new Shelves.Show())));
    for (String name : List.of("begun", "waiting")) {
      advanceUntil(
          () -> assertEquals("DONE", Shelves.RESTOCK.on(system, name).status().phase().name()));
    }

    assertEquals(
        List.of("\"4 salt by ada\"", "\"7 tea by bob\""),
        select(source, "result from talma_workflows where type = 'restock' order by name"));
    String again =
        "talma_send('shelf', 'south', 'Add', '{\"article\": \"rice\", \"count\": 5}', 'first')";
    assertEquals(List.of("f"), select(source, again));
  }

  @Test
  void functionsAndViewsStayInMigratedAndInNewDatabases() throws SQLException {
    List<String> before = select(source, API);
    assertTrue(before.size() >= 13, before::toString);

    for (DataSource database : List.of(source, TestPostgres.newDatabase(""))) {
      try (var present = Wallet.system(Stores.postgres(database), time, Shelves.TYPE)) {
        present.actor(Shelves.TYPE, "north").ask(new Shelves.Show());
      }
      List<String> after = select(database, API);
      assertEquals(List.of(), before.stream().filter(line -> !after.contains(line)).toList());
    }
  }
}
