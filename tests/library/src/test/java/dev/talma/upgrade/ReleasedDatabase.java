package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Store;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.postgresql.ds.PGSimpleDataSource;
import org.sqlite.SQLiteDataSource;

/// The base of tests that open a copy of a database, which a released version of Talma has written
/// with [ReleasedDataWriter]. The clock is virtual, and begins at the instant of the last write.
abstract class ReleasedDatabase {
  static final Duration PATIENCE = Duration.ofSeconds(30);
  static final Duration HOUR = Duration.ofHours(1);
  static final Duration MINUTE = Duration.ofMinutes(1);

  /// A database for each dump, which no system ever opens.
  private static final Map<Path, PGSimpleDataSource> TEMPLATES = new HashMap<>();

  private static int copies;

  final VirtualTime time = new VirtualTime();
  DataSource source;
  ActorSystem system;
  Supplier<Store> store;

  @Parameter Path released;

  /// {@return the databases of a version of the data, and of all later versions}
  static List<Path> since(int version) throws IOException {
    try (Stream<Path> folders = Files.list(Path.of("src/test/resources/released"))) {
      return folders
          .filter(each -> Integer.parseInt(each.toString().replaceAll(".*version-", "")) >= version)
          .sorted()
          .flatMap(each -> Stream.of(each.resolve("sqlite.db"), each.resolve("postgres.sql")))
          .toList();
    }
  }

  /// {@return the file with the attempts that the workflows in a database have made}
  static Path attemptsOf(Path database) {
    return beside(database, "-attempts.txt");
  }

  /// {@return the file with the attempts of the [Orders] in a database, from `version-3` on}
  static Path orderAttemptsOf(Path database) {
    return beside(database, "-order-attempts.txt");
  }

  static Path beside(Path database, String ending) {
    return database.resolveSibling(database.getFileName().toString().replaceAll("\\..*", ending));
  }

  static DataSource sqlite(Path file) {
    var source = new SQLiteDataSource();
    source.setUrl("jdbc:sqlite:" + file + "?busy_timeout=20000&journal_mode=WAL");
    return source;
  }

  @BeforeEach
  void copyDatabase(@TempDir Path folder) throws IOException, SQLException {
    if (released.endsWith("sqlite.db")) {
      Path file = Files.copy(released, folder.resolve("sqlite.db"));
      source = sqlite(file);
      store = () -> Stores.sqlite(file);
    } else {
      source = restore(released);
      store = () -> Stores.postgres(source);
    }
  }

  /// PostgreSQL copies a database faster than it runs the statements of a dump.
  private static synchronized DataSource restore(Path dump) throws IOException, SQLException {
    if (!TEMPLATES.containsKey(dump)) {
      TEMPLATES.put(dump, TestPostgres.newDatabase(Files.readString(dump)));
    }
    PGSimpleDataSource template = TEMPLATES.get(dump);
    String name = template.getDatabaseName() + "_copy" + ++copies;
    try (Connection connection = template.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + name + " template " + template.getDatabaseName());
    }
    var copy = new PGSimpleDataSource();
    copy.setUrl(template.getUrl());
    copy.setUser(template.getUser());
    copy.setDatabaseName(name);
    return copy;
  }

  @AfterEach
  void close() {
    if (system != null) {
      system.close();
    }
  }

  /// Starts a system on the database, after a time in which no system runs.
  ///
  /// @param types the types beside those of [Wallet]
  void startAfter(Duration outage, ActorType<?>... types) {
    close();
    time.advance(outage);
    system = Wallet.system(store.get(), time, types);
  }

  /// Reads only the store, so the workflow has to continue without a caller.
  void await(WorkflowType<?, ?> type, String name, Phase phase) {
    advanceUntil(() ->
        assertTrue(type.list(system, phase, "", 9).contains(name), name + " is not " + phase));
  }

  /// Moves the clock until a check passes, because the system uses timers to look for stored work.
  void advanceUntil(Runnable check) {
    new ClockDriver(time, PATIENCE, List::of).advanceUntil(ClockDriver.MAX_STEP, check);
  }
}
