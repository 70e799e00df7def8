package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.durable.Bank;
import dev.talma.durable.BankProcess;
import dev.talma.durable.BankReplica;
import dev.talma.durable.Namespace;
import dev.talma.postgres.PostgresServer;
import dev.talma.support.JavaProcess;
import dev.talma.upgrade.ReleasedCode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Runs the [Bank] on real processes, each in a network namespace of its own. The database and the
/// scenario run in a further namespace, so the network of the machine stays as it is.
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES) // each wait has a limit of its own
@EnabledIfSystemProperty(
    named = "talma.chaos",
    matches = "full",
    disabledReason = "a long chaos scenario: ./talma soak runs it")
@EnabledIfSystemProperty(
    named = "user.name",
    matches = "root",
    disabledReason = "a long chaos scenario: ./talma soak runs it, but only as root")
class NamespacesTest {
  private static final String PRESENT = System.getProperty("java.class.path");
  private static final int MOST_REPLICAS = 6;

  private final Bank bank = new Bank(MOST_REPLICAS * BankReplica.CLIENTS);

  /// The running replicas, the oldest first.
  private final List<BankReplica> replicas = new ArrayList<>();

  private String database = "";
  private int started;

  @Test
  @Tag("C-61")
  void bankStaysExactThroughPartitionsLostDatabaseAndPromotion() throws Exception {
    runInNamespace();
  }

  @Test
  @Tag("C-50")
  void releasedNodesAreReplacedOneByOneUnderLoad(@TempDir Path folder) throws Exception {
    runInNamespace(ReleasedCode.classPath(folder));
  }

  private static void runInNamespace(String... args) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "-"));
    command.addAll(JavaProcess.command(PRESENT, NamespacesTest.class, args));
    Process scenario = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      scenario.inputReader().lines().forEach(System.out::println);
      assertEquals(0, scenario.waitFor(), "the scenario has failed; see its output");
    } finally {
      scenario.destroy();
    }
  }

  /// Runs one scenario.
  ///
  /// @param args nothing for the faults; the class path of the last release for the deploy
  public static void main(String[] args) throws Exception {
    Namespace.createHub();
    new NamespacesTest().run(args);
  }

  private void run(String[] args) throws Exception {
    PostgresServer primary = PostgresServer.start(Namespace.HUB);
    try (PostgresServer standby = primary.standby(true)) {
      database = primary.urlWith(standby);
      if (args.length == 0) {
        faults(primary, standby);
      } else {
        deploy(args[0]);
      }
      replicas.forEach(BankReplica::close);
      try (ActorSystem auditor = BankProcess.alone(database)) {
        bank.check(auditor);
      }
    } finally {
      replicas.forEach(BankReplica::close);
      primary.close();
    }
  }

  private void faults(PostgresServer primary, PostgresServer standby) throws Exception {
    try (Connection connection = DriverManager.getConnection(database);
        Statement statement = connection.createStatement()) {
      statement.execute("alter system set synchronous_standby_names = '*'");
      statement.execute("select pg_reload_conf()");
    }
    BankReplica first = start(PRESENT);
    BankReplica second = start(PRESENT);
    partition(List.of(first), List.of(second));
    BankReplica third = start(PRESENT);
    partition(List.of(first, third), List.of(second));
    partition(List.of(first), List.of(second, third));

    System.out.println("The oldest replica loses its database");
    first.network.drop(Namespace.HUB);
    awaitSidesAndHeal(List.of(second, third), List.of(first));

    System.out.println("The standby replaces the primary");
    primary.close();
    standby.promote();
    replicas.forEach(BankReplica::awaitService);
  }

  private void partition(List<BankReplica> winners, List<BankReplica> losers) throws IOException {
    System.out.println("A partition of " + winners.size() + " and " + losers.size() + " replicas");
    for (BankReplica winner : winners) {
      for (BankReplica loser : losers) {
        winner.network.drop(loser.network.address);
        loser.network.drop(winner.network.address);
      }
    }
    awaitSidesAndHeal(winners, losers);
  }

  private void awaitSidesAndHeal(List<BankReplica> winners, List<BankReplica> losers)
      throws IOException {
    losers.forEach(each -> each.awaitReady(false));
    winners.forEach(BankReplica::awaitService);
    for (BankReplica each : replicas) {
      each.network.heal();
    }
    replicas.forEach(BankReplica::awaitService);
  }

  private void deploy(String released) throws IOException {
    for (BankReplica old : List.of(start(released), start(released), start(released))) {
      BankReplica _ = start(PRESENT);
      old.leave();
      replicas.remove(old);
      replicas.forEach(BankReplica::awaitService);
    }
  }

  private BankReplica start(String classPath) throws IOException {
    replicas.add(new BankReplica(bank, started++, classPath, database));
    replicas.reversed().forEach(BankReplica::awaitService);
    return replicas.getLast();
  }
}
