package dev.talma.durable.data;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.talma.postgres.FreePort;
import dev.talma.support.Tier;
import dev.talma.testkit.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.mariadb.jdbc.MariaDbDataSource;

/// A MariaDB on the loopback interface, with the worst defaults: no transactions, no Unicode, and
/// no error for a value that is too long.
final class MariaDbServer {
  private final Process process;
  private final String url;
  private int databases;

  MariaDbServer(Path folder) throws IOException {
    Optional<Path> program =
        Stream.concat(
                Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
            .map(each -> Path.of(each, "mariadbd"))
            .filter(Files::isExecutable)
            .findFirst();
    Tier.rejectIfQuick("MariaDB");
    assumeTrue(
        program.isPresent(),
        "MariaDB is not installed. Install it, for example with `apt install mariadb-server-core`");
    int port = FreePort.find();
    url = "jdbc:mariadb://127.0.0.1:" + port + "/";
    process =
        new ProcessBuilder(
                program.get().toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + folder,
                "--socket=" + folder.resolve("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--skip-grant-tables",
                "--innodb-log-file-size=8M",
                "--innodb-flush-log-at-trx-commit=0",
                "--default-storage-engine=MyISAM",
                "--character-set-server=latin1",
                "--sql-mode=")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    Await.until("MariaDB accepts connections", Duration.ofSeconds(50), this::isReady);
  }

  private boolean isReady() {
    try (Connection _ = source("").getConnection()) {
      return true;
    } catch (SQLException _) {
      return false;
    }
  }

  /// {@return an empty database} Its driver counts only the rows whose values an update changes.
  DataSource newDatabase() throws SQLException {
    String name = "test" + ++databases;
    try (Connection connection = source("").getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + name);
    }
    return source(name);
  }

  private DataSource source(String database) throws SQLException {
    return new MariaDbDataSource(url + database + "?sslMode=disable&useAffectedRows=true");
  }

  void stop() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }
}
