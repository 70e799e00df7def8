package dev.talma.durable;

import dev.talma.ActorSystem;
import dev.talma.postgres.FreePort;
import dev.talma.postgres.PostgresServer;
import dev.talma.support.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs processes with durable actors under load, and kills the processes or their database many
/// times, at random moments. `-Dtalma.kills=N` sets the number of kills, and `-Dtalma.seed=N` sets
/// the random moments.
@Tag("long")
@Timeout(value = 1, unit = TimeUnit.HOURS) // each wait has a limit of its own
class KilledProcessTest {
  private static final int KILLS = Integer.getInteger("talma.kills", 5);
  private static final long SEED = Long.getLong("talma.seed", new Random().nextLong());

  private final Random random = new Random(SEED);

  @TempDir Path folder;

  @BeforeEach
  void say(TestInfo test) {
    System.out.println(test.getDisplayName() + ": seed " + SEED + ", " + KILLS + " kills");
  }

  private static void check(Bank bank, String store) {
    try (ActorSystem system = BankProcess.alone(store)) {
      bank.check(system);
    }
  }

  @Test
  @Tag("DU-13")
  void killedProcessLosesAndRepeatsNothing() throws IOException {
    Bank bank = new Bank(BankProcess.CLIENTS);
    String file = folder.resolve("bank.db").toString();
    for (int i = 0; i < KILLS; i++) {
      try (BankProcess process = BankProcess.start(bank, file)) {
        process.awaitConfirmed(random.nextInt(1, 300));
      }
    }
    check(bank, file);
  }

  /// Two nodes share a database. The test kills one node, or both nodes at the same time.
  @Test
  @Tag("DU-13")
  @Tag("C-48")
  void killedNodesLoseAndRepeatNothing() throws IOException {
    Bank bank = new Bank(2 * BankProcess.CLIENTS);
    List<Integer> ports = List.of(FreePort.find(), FreePort.find());
    try (PostgresServer database = TestPostgres.start()) {
      BankProcess[] nodes = new BankProcess[2];
      try {
        for (int i = 0; i < nodes.length; i++) {
          nodes[i] = BankProcess.startNode(bank, database.url(), ports, i);
        }
        for (int i = 0; i < KILLS; i++) {
          int first = random.nextInt(2);
          nodes[first].awaitConfirmed(random.nextInt(1, 300));
          List<Integer> killed =
              random.nextInt(4) == 0 ? List.of(first, 1 - first) : List.of(first);
          killed.forEach(index -> nodes[index].close());
          for (int index : killed) {
            nodes[index] = BankProcess.startNode(bank, database.url(), ports, index);
          }
        }
      } finally {
        for (BankProcess node : nodes) {
          if (node != null) {
            node.close();
          }
        }
      }
      check(bank, database.url());
    }
  }

  @Test
  @Tag("DU-13")
  void killedDatabaseLosesAndRepeatsNothing() throws IOException {
    Bank bank = new Bank(BankProcess.CLIENTS);
    try (PostgresServer database = TestPostgres.start()) {
      try (BankProcess process = BankProcess.start(bank, database.url())) {
        for (int i = 0; i < KILLS; i++) {
          process.awaitConfirmed(random.nextInt(1, 300));
          database.restartAfterKill();
        }
        process.awaitConfirmed(1);
      }
      check(bank, database.url());
    }
  }
}
