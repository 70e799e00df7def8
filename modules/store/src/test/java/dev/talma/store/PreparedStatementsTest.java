package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.support.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("DU-36")
@Tag("gate")
class PreparedStatementsTest extends StoreFixture {
  /// Each of four kinds of parts has no row, one row, or two.
  private static final int MIXES = 81;

  private final List<Connection> connections = new CopyOnWriteArrayList<>();
  private final String url;

  PreparedStatementsTest() throws SQLException {
    url = TestPostgres.newSchema().getUrl();
  }

  @Override
  @SuppressWarnings("serial") // never serialized
  Store open() {
    var source =
        new PGSimpleDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            connections.add(connection);
            return connection;
          }
        };
    source.setUrl(url);
    source.setUser("postgres");
    source.setPrepareThreshold(1);
    return Stores.postgres(source);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void furtherMixesOfChangesPrepareNoFurtherStatements(int size) throws SQLException {
    List<ActorId> actors = List.of(ANN, BOB).subList(0, size);
    List<Loaded> loaded = store.load(actors, NOW, ALL_MESSAGES);
    int beforeLastMixes = 0;
    for (int changeNumber = 1; changeNumber < MIXES; changeNumber++) {
      int mix = MIXES - changeNumber;
      int number = changeNumber;
      List<Change> changes =
          IntStream.range(0, size)
              .mapToObj(i -> change(Draft.after(actors.get(i), loaded.get(i), number), mix))
              .toList();
      assertEquals(Collections.nCopies(size, STORED), commitAll(store, changes));
      if (mix == 20) {
        beforeLastMixes = prepared();
      }
    }
    assertTrue(beforeLastMixes > 0);
    assertEquals(beforeLastMixes, prepared());
    assertEquals(MIXES, load(ANN).outbox().size());
  }

  @Test
  void lockedTableStopsNoCommitThatDoesNotUseIt() throws SQLException {
    Loaded loaded = load(ANN);
    int changeNumber = 0;
    for (int mix = MIXES - 1; mix >= 27; mix--) {
      assertEquals(
          List.of(STORED),
          commitAll(store, List.of(change(Draft.after(ANN, loaded, ++changeNumber), mix))));
    }
    int before = prepared();
    try (Connection other = DriverManager.getConnection(url, "postgres", "")) {
      Sql.run(other, "begin");
      Sql.run(other, "lock table talma_timer in share mode");
      assertEquals(STORED, commit(Draft.after(ANN, loaded, ++changeNumber).sent(message(1, BOB))));
    }
    assertEquals(before, prepared());
  }

  private static Change change(Draft draft, int mix) {
    IntStream.range(0, mix % 3).forEach(i -> draft.endedTimer("none " + i));
    IntStream.range(0, mix / 3 % 3).forEach(i -> draft.confirmed(1_000L + i));
    IntStream.range(0, mix / 9 % 3).forEach(i -> draft.sent(message(2L * mix + i, BOB)));
    IntStream.range(0, mix / 27).forEach(i -> draft.timer(timer("timer " + i, NOW)));
    return draft.state("" + mix).change();
  }

  private int prepared() throws SQLException {
    String count = "select count(*) from pg_prepared_statements where statement like 'begin%'";
    return Integer.parseInt(Sql.run(connections.getFirst(), count).getFirst());
  }
}
