package dev.talma.benchmarks.durable;

import dev.talma.ActorType;
import dev.talma.durable.Store;
import dev.talma.store.Rehearsal;
import dev.talma.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConfig.JournalMode;
import org.sqlite.SQLiteConfig.SynchronousMode;
import org.sqlite.SQLiteConfig.TempStore;

/// An SQLite file in the folder for temporary files. The database has the same settings as in
/// Talma's store.
final class SqliteDatabase implements Database {
  private final Path directory;
  private final Path file;

  SqliteDatabase() throws IOException {
    directory = Files.createTempDirectory("talma-bench-");
    file = directory.resolve("bank.db");
  }

  @Override
  public Rehearsal rehearsal(ActorType<?>... types) {
    return Rehearsal.of(file, types);
  }

  @Override
  public Store store() {
    return Stores.sqlite(file);
  }

  @Override
  public Connection connect() throws SQLException {
    var config = new SQLiteConfig();
    config.setJournalMode(JournalMode.WAL);
    config.setSynchronous(SynchronousMode.FULL);
    config.setCacheSize(-64 * 1024);
    config.setWalAutocheckpoint(12_000);
    config.setTempStore(TempStore.MEMORY);
    config.setGetGeneratedKeys(false);
    config.setBusyTimeout(5_000);
    return config.createConnection("jdbc:sqlite:" + file);
  }

  @Override
  public int pool() {
    return 1;
  }

  @Override
  public String table() {
    return "(select ? as name, ? as epoch, ? as revision, ? as changed, ? as body)";
  }

  @Override
  public List<Object[]> parameters(Connection connection, List<Row> group) {
    var now = Instant.now().toString();
    return group.stream()
        .map(row -> new Object[] {row.name(), row.epoch(), row.revision(), now, row.body()})
        .toList();
  }

  @Override
  public void close() throws IOException {
    try (var files = Files.list(directory)) {
      for (var each : files.toList()) {
        Files.delete(each);
      }
    }
    Files.delete(directory);
  }
}
