package dev.talma.durable.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.durable.Event;
import dev.talma.durable.simulation.Mistake.Add;
import dev.talma.store.MemoryStore;
import dev.talma.store.Projection;
import dev.talma.testkit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteDataSource;

class SimulatedProjectionTest {
  record Added() {}

  private static final ActorType<Add> ACCOUNT =
      Mistake.account((_, ctx) -> ctx.emit(new Added())).withEvents(Added.class);

  @Test
  void trialsWithOwnPositionsShareOneDatabase() throws IOException, SQLException {
    // Nothing deletes the folder, because a late call of a killed projection can open the file.
    Path file = Files.createTempDirectory(Path.of("target"), "trials").resolve("report.db");
    var source = new SQLiteDataSource();
    source.setUrl("jdbc:sqlite:" + file + "?busy_timeout=30000&journal_mode=WAL&synchronous=OFF");
    try (Connection connection = source.getConnection();
        Statement sql = connection.createStatement()) {
      sql.execute("create table report (number bigint)");
      var report =
          Projection.sql("report", ACCOUNT, Added.class, source, SimulatedProjectionTest::insert);
      Simulation.defaults()
          .withSeeds(5)
          .withFaults(3, 1)
          .check(trial -> {
            sql.execute("delete from report");
            trial.start(MemoryStore.withOwnPositions(), ACCOUNT, report.actors());
            for (String id : List.of("first", "second", "third")) {
              trial.request(system -> system.actor(ACCOUNT, "a").askOnce(id, new Add(1)));
            }
            report.awaitCurrent(trial.settle(), Duration.ofSeconds(25));
            try (ResultSet row = sql.executeQuery("select group_concat(number) from report")) {
              assertEquals("1,2,3", row.next() ? row.getString(1) : "");
            }
          });
    }
  }

  private static void insert(Event<Added> event, Connection connection) throws SQLException {
    try (Statement sql = connection.createStatement()) {
      sql.execute("insert into report values (" + event.number() + ")");
    }
  }
}
