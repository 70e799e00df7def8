package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.postgres.TcpProxy;
import dev.talma.support.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests the store against the gaps and options of PostgreSQL's driver.
@Tag("DU-36")
@Tag("gate")
class PostgresDriverTest extends StoreFixture {
  private final PGSimpleDataSource source;

  PostgresDriverTest() throws SQLException {
    source = TestPostgres.newSchema();
  }

  @Override
  Store open() {
    return Stores.postgres(source);
  }

  @Test
  @Tag("long")
  void largeCommitOnSilentConnectionRunsAgain() throws Exception {
    try (var proxy = new TcpProxy(source.getPortNumbers()[0])) {
      source.setPortNumbers(new int[] {proxy.port()});
      source.setSocketTimeout(3);
      source.setSendBufferSize(16 * 1024);
      String large = '"' + "x".repeat(900_000) + '"';
      Draft change = Draft.after(ANN, load(ANN), 1).state(large);
      proxy.silence();
      assertEquals(STORED, commit(change));
      assertEquals(Optional.of(large), store.read(ANN).flatMap(Loaded::state));
    }
  }

  @Test
  void forcedBinaryFormatWorksAndStaysForTheProgram() throws SQLException {
    source.setPrepareThreshold(-1);
    try (var pool = new HikariDataSource()) {
      pool.setDataSource(source);
      pool.setMaximumPoolSize(2);
      store.close();
      store = Stores.postgres(pool);
      for (int i = 0; i < 10; i++) {
        assertEquals(STORED, commit(Draft.after(ANN, load(ANN), 1).state("" + i)));
      }
      assertEquals(Optional.of("9"), store.read(ANN).flatMap(Loaded::state));
      store.close();
      try (Connection first = pool.getConnection();
          Connection second = pool.getConnection()) {
        for (Connection each : List.of(first, second)) {
          assertEquals(-1, each.unwrap(PGConnection.class).getPrepareThreshold());
        }
      }
    }
  }

  @Test
  void fetchSizeOfTheProgramCutsNoResult() {
    source.setDefaultRowFetchSize(1);
    assertEquals(STORED, commit(Draft.after(ANN, load(ANN), 1).state("1")));
    assertEquals(
        List.of(Optional.of("1"), Optional.empty()),
        store.load(List.of(ANN, BOB), NOW, ALL_MESSAGES).stream().map(Loaded::state).toList());
  }
}
