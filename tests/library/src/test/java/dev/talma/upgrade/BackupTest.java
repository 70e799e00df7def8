package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.postgres.PostgresServer;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.VirtualTime;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Follows the commands of the manual: a backup before an upgrade, and its restore afterwards.
@Tag("long")
class BackupTest {
  @TempDir Path folder;
  private PGSimpleDataSource source;

  @ParameterizedTest
  @ValueSource(strings = {"version-6", "version-7", "version-8", "version-9"})
  void backupFromBeforeTheUpgradeOpensAgain(String version) throws Exception {
    source =
        TestPostgres.newDatabase(
            Files.readString(Path.of("src/test/resources/released", version, "postgres.sql")));
    String[] blocks =
        Files.readString(Path.of("../../docs/manual/upgrading.md")).split("```(sh)?\n", -1);
    run(blocks[1]);
    long balance = balanceAfterDeposit();

    run(blocks[3]);

    source.setDatabaseName(source.getDatabaseName() + "_restored");
    assertEquals(balance, balanceAfterDeposit());
    assertEquals(
        List.of("WAITING"),
        Shelves.select(
            source, "phase from talma_all_workflows where type = 'invoice' and name = 'open'"));
  }

  private long balanceAfterDeposit() {
    try (var system = Wallet.system(Stores.postgres(source), new VirtualTime())) {
      var ada = system.actor(Wallet.TYPE, "ada");
      ada.ask(new Wallet.Deposit("after the backup", 9), PATIENCE);
      return ada.ask(new Wallet.Read(), PATIENCE).balance();
    }
  }

  private void run(String commands) throws IOException {
    Path programs =
        PostgresServer.programs().orElseThrow().resolve("initdb").toRealPath().getParent();
    var shell = new ProcessBuilder("sh", "-ec", commands.replace("shop", source.getDatabaseName()));
    shell
        .environment()
        .putAll(
            Map.of(
                "PATH",
                programs + File.pathSeparator + System.getenv("PATH"),
                "PGHOST",
                "127.0.0.1",
                "PGPORT",
                "" + source.getPortNumbers()[0],
                "PGUSER",
                "postgres"));
    Process process = shell.directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.onExit().join().exitValue(), output);
  }
}
