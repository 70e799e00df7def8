package dev.talma.durable;

import dev.talma.cluster.Cluster;
import dev.talma.store.Stores;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.postgresql.ds.PGSimpleDataSource;

/// A node on PostgreSQL with the accounts and some clients of a [Bank], as a process in a
/// [Namespace]. Released code runs [#main], too.
public final class BankReplica implements AutoCloseable {
  public static final int CLIENTS = 4;

  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String REPLY = "reply ";
  private static final String READY = "ready ";

  public final Namespace network;
  private final Process process;
  private final Thread reader;
  private final AtomicIntegerArray confirmed = new AtomicIntegerArray(CLIENTS);
  private volatile boolean isReady;

  /// @param index each replica of a bank has another one
  public BankReplica(Bank bank, int index, String classPath, String database) throws IOException {
    network = new Namespace(10 + index);
    List<String> command = new ArrayList<>(network.launcher());
    command.addAll(
        JavaProcess.command(classPath, BankReplica.class, "" + index, network.address, database));
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    reader =
        Thread.ofPlatform()
            .daemon()
            .start(() -> process.inputReader().lines().forEach(line -> read(bank, line)));
  }

  private void read(Bank bank, String line) {
    if (line.startsWith(REPLY)) {
      String[] words = line.split(" ", -1);
      int client = Integer.parseInt(words[1]);
      bank.confirm(client, Integer.parseInt(words[2]));
      confirmed.incrementAndGet(client % CLIENTS);
    } else if (line.startsWith(READY)) {
      isReady = line.equals(READY + true);
    } else {
      System.out.println(network.address + ": " + line);
    }
  }

  public void awaitReady(boolean expected) {
    Await.until(network.address + " is ready: " + expected, PATIENCE, () -> isReady == expected);
  }

  /// Waits for so many deposits of each client that they need the accounts of all owners.
  public void awaitService() {
    int[] goals = IntStream.range(0, CLIENTS).map(i -> confirmed.get(i) + 50).toArray();
    Await.until(
        network.address + " serves its clients",
        PATIENCE,
        () -> isReady && IntStream.range(0, CLIENTS).allMatch(i -> confirmed.get(i) >= goals[i]));
  }

  public void leave() throws IOException {
    process.getOutputStream().close();
    Await.until(network.address + " has left", PATIENCE, () -> !process.isAlive());
    close();
  }

  @Override
  public void close() {
    process.toHandle().destroyForcibly(); // keeps its output readable
    Await.until("the output is read", PATIENCE, () -> !reader.isAlive());
    network.close();
  }

  /// Runs a node until its input ends.
  ///
  /// @param args the index, the IP address, and the URL of the database
  public static void main(String[] args) {
    var source = new PGSimpleDataSource();
    source.setUrl(args[2]);
    Cluster node =
        Cluster.join(s ->
            s.withNode("replica-" + args[0])
                .withBind(args[1], 8001)
                .withInsecure()
                .withPostgres(source)
                .withTypes(Bank.ACCOUNT)
                .withSystem(system -> system.withStore(Stores.postgres(source))));
    AtomicBoolean goesOn = new AtomicBoolean(true);
    for (int i = 0; i < CLIENTS; i++) {
      int client = Integer.parseInt(args[0]) * CLIENTS + i;
      Thread.ofPlatform()
          .start(() ->
              Bank.deposit(
                  node,
                  client,
                  0,
                  goesOn::get,
                  reply -> System.out.println(REPLY + client + " " + reply)));
    }
    var _ =
        Executors.newSingleThreadScheduledExecutor()
            .scheduleWithFixedDelay(
                () -> System.out.println(READY + node.isReady()), 0, 100, TimeUnit.MILLISECONDS);
    String _ = IO.readln();
    goesOn.set(false);
    node.close();
    Runtime.getRuntime().halt(0);
  }
}
