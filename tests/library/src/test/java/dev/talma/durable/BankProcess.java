package dev.talma.durable;

import dev.talma.ActorSystem;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.store.Stores;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.postgresql.ds.PGSimpleDataSource;

/// A process with the accounts of a [Bank] and many clients, which runs until the test kills it.
/// The process prints the reply to each deposit.
public final class BankProcess implements AutoCloseable {
  static final int CLIENTS = 16;

  /// Separates two numbers. The first number is the number of a client. In the arguments of the
  /// process, the second number is the number of the client's next deposit. In the output of the
  /// process, the second number is the reply to a deposit.
  private static final String CLIENT = "=client=";

  private final Process process;
  private final Bank bank;
  private final AtomicInteger confirmed = new AtomicInteger();
  private final Thread reader;

  private BankProcess(Process process, Bank bank) {
    this.process = process;
    this.bank = bank;
    this.reader = Thread.ofPlatform().start(() -> read(process.inputReader()));
  }

  /// Starts a process whose actor system belongs to no cluster.
  ///
  /// @param bank records the replies
  /// @param store an SQLite file, or the URL of a database
  static BankProcess start(Bank bank, String store) throws IOException {
    return start(bank, 0, store);
  }

  /// Starts one of two nodes of a cluster.
  ///
  /// @param ports the ports of the two nodes
  /// @param index the number of this node, 0 or 1; each node has clients of its own
  static BankProcess startNode(Bank bank, String store, List<Integer> ports, int index)
      throws IOException {
    String port = ports.get(index).toString();
    return start(bank, index * CLIENTS, store, port, "127.0.0.1:" + ports.get(1 - index));
  }

  private static BankProcess start(Bank bank, int firstClient, String... system)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of(system));
    for (int client = firstClient; client < firstClient + CLIENTS; client++) {
      arguments.add(client + CLIENT + bank.confirmed(client));
    }
    return new BankProcess(
        JavaProcess.start(
            BankProcess.class, ProcessBuilder.Redirect.INHERIT, arguments.toArray(String[]::new)),
        bank);
  }

  private void read(BufferedReader output) {
    try (output) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.contains(CLIENT)) {
          String[] parts = line.split(CLIENT);
          bank.confirm(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
          confirmed.incrementAndGet();
        } else {
          System.out.println(line);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Waits until the process has confirmed the given number of further deposits.
  void awaitConfirmed(int more) {
    int goal = confirmed.get() + more;
    Await.until(
        more + " more deposits are confirmed",
        Duration.ofSeconds(60),
        () -> confirmed.get() >= goal);
  }

  /// Kills the process at once, so that it cannot clean up.
  @Override
  public void close() {
    process.toHandle().destroyForcibly(); // keeps its output readable
    process.onExit().join();
    try {
      reader.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Runs the accounts and the clients until the process is killed.
  ///
  /// @param args the store; for a node of a cluster, also its port and the address of the other
  ///   node; then the clients, each with the number of its next deposit
  public static void main(String... args) {
    List<String> where = Stream.of(args).filter(arg -> !arg.contains(CLIENT)).toList();
    ActorSystem system =
        where.size() == 1
            ? alone(where.getFirst())
            : node(where.get(0), Integer.parseInt(where.get(1)), where.get(2));
    for (String arg : args) {
      if (arg.contains(CLIENT)) {
        String[] parts = arg.split(CLIENT);
        startClient(system, Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
      }
    }
  }

  private static void startClient(ActorSystem system, int client, int next) {
    Thread.ofPlatform()
        .start(() -> Bank.deposit(system, client, next, () -> true, reply -> print(client, reply)));
  }

  private static void print(int client, int reply) {
    System.out.println(client + CLIENT + reply);
    if (System.out.checkError()) {
      Runtime.getRuntime().halt(1); // the test has ended without killing this process
    }
  }

  public static ActorSystem alone(String store) {
    return ActorSystem.create(
        "bank", settings -> settings.withStore(open(store)).withTypes(Bank.ACCOUNT));
  }

  private static ActorSystem node(String store, int port, String other) {
    return Cluster.join(settings ->
        settings
            .withNode("node-" + port)
            .withBind("127.0.0.1", port)
            .withSeeds(other)
            .withTiming(Timing.local())
            .withTypes(Bank.ACCOUNT)
            .withSystem(system -> system.withStore(open(store))));
  }

  private static Store open(String store) {
    if (!store.startsWith("jdbc:")) {
      return Stores.sqlite(Path.of(store));
    }
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(store);
    return Stores.postgres(source);
  }
}
