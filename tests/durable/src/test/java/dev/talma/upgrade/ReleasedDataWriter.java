package dev.talma.upgrade;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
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
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.postgresql.ds.PGSimpleDataSource;

/// Writes the data of [ReleasedDataTest] into a new folder: `sqlite.db` and `postgres.sql`. The
/// data are those of a process that was killed while it had work to do. All times in them are those
/// of a new [VirtualTime]. `docs/releasing.md` has the command.
final class ReleasedDataWriter {
  private ReleasedDataWriter() {}

  public static void main(String[] args) throws IOException, SQLException {
    Path folder = Files.createDirectory(Path.of(args[0]));

    Path file = Files.createTempDirectory("talma-released").resolve("sqlite.db");
    write(Stores.sqlite(file));
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("pragma wal_checkpoint(truncate)"); // moves all changes into the one file
    }
    Files.copy(file, folder.resolve("sqlite.db"));

    try (PostgresServer server = PostgresServer.start()) {
      PGSimpleDataSource source = new PGSimpleDataSource();
      source.setUrl(server.url());
      write(Stores.postgres(source));
      Files.write(folder.resolve("postgres.sql"), dump(server));
    }
    Runtime.getRuntime().halt(0); // the systems cannot close, because their stores drop changes
  }

  private static void write(Store store) {
    Set<String> frozen = ConcurrentHashMap.newKeySet();
    Predicate<Change> isLost =
        change ->
            frozen.contains(change.actor().name())
                || (change.actor().name().equals("carol") && !change.confirmed().isEmpty());
    ActorSystem system = Wallet.system(losing(store, isLost), new VirtualTime());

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
          return changes.stream()
              .map(Change.class::cast)
              .map(
                  change ->
                      isLost.test(change)
                          ? new Store.Outcome.NotOwner()
                          : store.commit(List.of(change)).getFirst())
              .toList();
        };
    return (Store)
        Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[] {Store.class}, handler);
  }

  /// {@return the lines of `pg_dump`, without the commands that only `psql` understands}
  private static List<String> dump(PostgresServer server) throws IOException {
    Path initdb = PostgresServer.programs().orElseThrow().resolve("initdb").toRealPath();
    String program = initdb.resolveSibling("pg_dump").toString();
    Process dump =
        new ProcessBuilder(program, "--inserts", "--no-owner", server.url().replace("jdbc:", ""))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String text = new String(dump.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (dump.onExit().join().exitValue() != 0) {
      throw new IOException("pg_dump has failed");
    }
    return text.lines().filter(line -> !line.startsWith("\\")).toList();
  }
}
