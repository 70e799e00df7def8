package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.durable.Store;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.upgrade.Wallet.Deposit;
import dev.talma.upgrade.Wallet.Read;
import dev.talma.upgrade.Wallet.State;
import dev.talma.upgrade.Wallet.Transfer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens the databases that released versions of Talma have written with [ReleasedDataWriter], and
/// goes on with their work. The clock is virtual, and begins at the instant of the last write.
@ParameterizedClass
@MethodSource("databases")
class ReleasedDataTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final VirtualTime time = new VirtualTime();
  private Supplier<Store> store;
  private @Nullable ActorSystem system;

  @Parameter Path released;

  static Stream<Path> databases() throws IOException {
    try (Stream<Path> versions = Files.list(Path.of("src/test/resources/released"))) {
      return versions.sorted().toList().stream()
          .flatMap(each -> Stream.of(each.resolve("sqlite.db"), each.resolve("postgres.sql")));
    }
  }

  @BeforeEach
  void copyDatabase(@TempDir Path folder) throws IOException, SQLException {
    if (released.endsWith("sqlite.db")) {
      Path file = Files.copy(released, folder.resolve("sqlite.db"));
      store = () -> Stores.sqlite(file);
    } else {
      DataSource source = TestPostgres.newDatabase(Files.readString(released));
      store = () -> Stores.postgres(source);
    }
  }

  @AfterEach
  void close() {
    if (system != null) {
      system.close();
    }
  }

  /// Starts a system on the database, after a time in which no system runs.
  private void startAfter(Duration outage) {
    close();
    time.advance(outage);
    system = Wallet.system(store.get(), time);
  }

  private ActorRef<Wallet> wallet(String name) {
    return system.actor(Wallet.TYPE, name);
  }

  private static State read(ActorRef<Wallet> wallet) {
    return wallet.askAsync(new Read(), Duration.ofDays(1)).join();
  }

  /// Waits until a wallet has exactly these entries. Moves the clock in small steps, because the
  /// system uses timers to look for stored work.
  private void awaitEntries(String name, String... entries) {
    Await.untilPasses(
        PATIENCE,
        () -> {
          time.advance(Duration.ofMillis(200));
          assertEquals(List.of(entries), read(wallet(name)).entries());
        });
  }

  @Test
  void statesAreWholeAndTakeChanges() {
    startAfter(MINUTE);
    List<String> entries = List.of("first", "second", "transfer 1", "transfer 2", "transfer 3");
    assertEquals(new State(entries, 114, Optional.empty()), read(wallet("ada")));
    Wallet.Profile profile = read(wallet(Wallet.ODD_NAME)).profile().orElseThrow();
    assertEquals(Wallet.profile(profile.partner()), profile);

    // the stored reference leads to ada
    assertEquals(115, profile.partner().ask(new Deposit("third", 1)));
    startAfter(MINUTE);
    assertEquals(115, read(wallet("ada")).balance());
  }

  @Test
  void requestWithStoredIdGetsItsFirstReply() {
    startAfter(Duration.ofDays(29)); // the store keeps the ids for 30 days
    assertEquals(114, read(wallet("ada")).balance());
    assertEquals(100, wallet("ada").askOnce("payment 1", new Deposit("first", 100)));
    assertEquals(120, wallet("ada").askOnce("payment 2", new Deposit("second", 20)));
    assertEquals(114, read(wallet("ada")).balance());
    assertEquals(117, wallet("ada").askOnce("payment 3", new Deposit("third", 3)));
  }

  @Test
  void undeliveredMessagesArriveOnceAndInOrder() {
    startAfter(MINUTE);
    awaitEntries("bob", "opening", "transfer 1", "transfer 2", "transfer 3");

    startAfter(MINUTE);
    wallet("ada").askAsync(new Transfer("transfer 4", 4, wallet("bob"))).join();
    awaitEntries("bob", "opening", "transfer 1", "transfer 2", "transfer 3", "transfer 4");
    assertEquals(15, read(wallet("bob")).balance());
  }

  @Test
  void handledMessageThatItsSenderStillKeepsIsNotHandledAgain() {
    startAfter(MINUTE);
    wallet("carol").askAsync(new Transfer("second gift", 1, wallet("dave"))).join();
    awaitEntries("dave", "gift", "second gift");
  }

  @Test
  void singleReminderComesOnceWhenItIsDue() {
    startAfter(HOUR.minus(MINUTE));
    assertEquals(List.of(), read(wallet("erin")).entries());
    time.advance(MINUTE);
    awaitEntries("erin", "bonus");

    startAfter(HOUR.multipliedBy(5)); // a due reminder would come before the next message
    assertEquals(new State(List.of("bonus"), 50, Optional.empty()), read(wallet("erin")));
  }

  @Test
  void periodicReminderKeepsItsPeriod() {
    startAfter(HOUR.multipliedBy(2));
    awaitEntries("finn", "interest");
    startAfter(HOUR);
    assertEquals(List.of("interest"), read(wallet("finn")).entries());
    time.advance(HOUR);
    awaitEntries("finn", "interest", "interest");
  }

  @Test
  void stateExpiresAtItsStoredTime() {
    startAfter(Wallet.GUEST_EXPIRY.minus(MINUTE));
    assertEquals(1, read(system.actor(Wallet.GUEST, "gus")).balance());
    startAfter(MINUTE.multipliedBy(2));
    assertEquals(0, read(system.actor(Wallet.GUEST, "gil")).balance());
  }
}
