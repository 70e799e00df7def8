package dev.talma.upgrade;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Change;
import dev.talma.durable.Store;
import dev.talma.postgres.PostgresServer;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.upgrade.Wallet.Deposit;
import dev.talma.upgrade.Wallet.Describe;
import dev.talma.upgrade.Wallet.Plan;
import dev.talma.upgrade.Wallet.Read;
import dev.talma.upgrade.Wallet.Transfer;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Writes the data of the [ReleasedDatabase] tests into a new folder: `sqlite.db` and
/// `postgres.sql`, and beside each the attempts of its workflows. The data are those of a process
/// that was killed while it had work to do, at the first instant of a new [VirtualTime].
/// `docs/contributors/releasing.md` has the command.
final class ReleasedDataWriter {
  private ReleasedDataWriter() {}

  public static void main(String[] args) {
    int exitCode = 0;
    try {
      writeInto(Files.createDirectory(Path.of(args[0])));
    } catch (Throwable failure) {
      failure.printStackTrace();
      exitCode = 1;
    }
    Runtime.getRuntime().halt(exitCode); // the systems cannot close: their stores drop changes
  }

  private static void writeInto(Path folder) throws IOException, SQLException {
    Path file = Files.createTempDirectory("talma-released").resolve("sqlite.db");
    Path sqlite = folder.resolve("sqlite.db");
    write(() -> Stores.sqlite(file), ReleasedDatabase.sqlite(file), sqlite);
    try (Connection connection = ReleasedDatabase.sqlite(file).getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("pragma wal_checkpoint(truncate)"); // moves all changes into the one file
    }
    Files.copy(file, sqlite);
    requireNoPath(sqlite);

    try (PostgresServer server = PostgresServer.start()) {
      PGSimpleDataSource source = new PGSimpleDataSource();
      source.setUrl(server.url());
      Path postgres = folder.resolve("postgres.sql");
      write(() -> Stores.postgres(source), source, postgres);
      Files.write(postgres, dump(server));
      requireNoPath(postgres);
    }
  }

  /// The files are published, so they must say nothing about this machine.
  private static void requireNoPath(Path file) throws IOException {
    String content = Files.readString(file, StandardCharsets.ISO_8859_1);
    for (String property : List.of("user.dir", "user.home", "java.home", "java.io.tmpdir")) {
      String path = System.getProperty(property);
      if (content.contains(path)) {
        throw new IOException(file + " contains the path " + path);
      }
    }
  }

  private static void write(Supplier<Store> stores, DataSource source, Path database)
      throws IOException, SQLException {
    Shelves.write(stores.get(), source);
    new Trips().write(stores.get());
    Invoices invoices = new Invoices();
    invoices.write(stores.get());
    Files.write(
        Invoices.attemptsOf(database),
        invoices.attempts.stream().map(Jobs.Attempt::toString).toList());
    Bookings bookings = new Bookings();
    bookings.write(stores.get());
    Files.write(
        Bookings.attemptsOf(database),
        bookings.attempts.stream().map(Jobs.Attempt::toString).toList());
    new Kiosks().write(stores);
    new Lockers().write(stores);
    new Vaults().write(stores);
    new Deposits().write(stores.get());
    new Labels().write(stores.get());
    new Claims().write(stores.get());
    new Terminals().write(stores.get());
    Pantries.write(stores.get());
    Purses.write(stores);
    new Subscriptions().write(stores.get());
    new Refunds().write(stores.get());
    Shipments shipments = new Shipments();
    shipments.write(stores, source);
    OpenWork work = new OpenWork();
    work.writeAndClose(stores.get(), source);

    Set<String> frozen = ConcurrentHashMap.newKeySet();
    Predicate<Change> isLost =
        change ->
            work.isLost(change)
                || frozen.contains(change.actor().name())
                || (change.actor().name().equals("carol") && !change.confirmed().isEmpty());
    OpenOrders open = new OpenOrders();
    Rentals rentals = new Rentals();
    ActorType<?>[] types =
        Stream.of(work.types(), open.orders.types(), rentals.types(), shipments.types())
            .flatMap(Stream::of)
            .toArray(ActorType<?>[]::new);
    ActorSystem system = Wallet.system(losing(stores.get(), isLost), new VirtualTime(), types);
    work.write(system);
    open.write(system);
    rentals.write(system, frozen);
    shipments.writeMessages(system, frozen);
    writeWallets(system, frozen);
    Files.write(
        Rentals.attemptsOf(database),
        rentals.attempts.stream().map(Jobs.Attempt::toString).toList());
    Files.write(
        ReleasedDatabase.attemptsOf(database),
        work.attempts().stream().map(Jobs.Attempt::toString).toList());
    Files.write(
        ReleasedDatabase.orderAttemptsOf(database),
        open.attempts().stream().map(Jobs.Attempt::toString).toList());
  }

  /// @param frozen takes the names of the wallets whose changes the store has to drop
  private static void writeWallets(ActorSystem system, Set<String> frozen) {
    ActorRef<Wallet> ada = system.actor(Wallet.TYPE, "ada");
    ActorRef<Wallet> bob = system.actor(Wallet.TYPE, "bob");
    ada.askOnce("payment 1", new Deposit("first", 100));
    ada.askOnce("payment 2", new Deposit("second", 20));
    bob.ask(new Deposit("opening", 5));
    system.actor(Wallet.TYPE, Wallet.ODD_NAME).ask(new Describe(Wallet.profile(ada)));
    system.actor(Wallet.GUEST, "gus").ask(new Deposit("welcome", 1));
    system.actor(Wallet.GUEST, "gil").ask(new Deposit("welcome", 1));
    system.actor(Wallet.TYPE, "erin").ask(new Plan("bonus", 50, Duration.ofHours(1), false));
    system.actor(Wallet.TYPE, "finn").ask(new Plan("interest", 2, Duration.ofHours(2), true));

    // Three messages that the receiver has not handled.
    frozen.add("bob");
    for (int i = 1; i <= 3; i++) {
      ada.ask(new Transfer("transfer " + i, i, bob));
    }

    // A message that the receiver has handled, but that the sender still keeps.
    ActorRef<Wallet> dave = system.actor(Wallet.TYPE, "dave");
    system.actor(Wallet.TYPE, "carol").ask(new Transfer("gift", 7, dave));
    Await.until("the gift is stored", () -> dave.ask(new Read()).balance() == 7);
  }

  /// {@return a store that drops some changes, as a killed process does} It reports that another
  /// process owns their actors, which then end.
  private static Store losing(Store store, Predicate<Change> isLost) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (!method.getName().equals("commit")) {
            return method.invoke(store, arguments);
          }
          List<?> changes = (List<?>) arguments[0];
          List<Object> outcomes = new ArrayList<>();
          for (int i = 0; i < changes.size(); i++) {
            int index = i; // each argument is a list with an element for each change
            Object[] one =
                Stream.of(arguments).map(each -> List.of(((List<?>) each).get(index))).toArray();
            outcomes.add(
                isLost.test((Change) changes.get(i))
                    ? new Store.Outcome.NotOwner()
                    : ((List<?>) method.invoke(store, one)).getFirst());
          }
          return outcomes;
        };
    return (Store)
        Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[] {Store.class}, handler);
  }

  /// {@return the lines of `pg_dump`, without the commands that only `psql` understands} The
  /// heartbeat of the killed process is left out, because its expiry depends on the real clock.
  private static List<String> dump(PostgresServer server) throws IOException {
    Path initdb = PostgresServer.programs().orElseThrow().resolve("initdb").toRealPath();
    String program = initdb.resolveSibling("pg_dump").toString();
    String url = server.url().replace("jdbc:", "");
    Process dump =
        new ProcessBuilder(
                program, "--inserts", "--no-owner", "--exclude-table-data=talma_instance", url)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String text = new String(dump.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (dump.onExit().join().exitValue() != 0) {
      throw new IOException("pg_dump has failed");
    }
    return text.lines().filter(line -> !line.startsWith("\\")).toList();
  }
}
