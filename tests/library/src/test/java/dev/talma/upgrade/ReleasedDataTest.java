package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.upgrade.Wallet.Deposit;
import dev.talma.upgrade.Wallet.Read;
import dev.talma.upgrade.Wallet.State;
import dev.talma.upgrade.Wallet.Transfer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Goes on with the states, reminders, undelivered messages and request ids of each release.
@ParameterizedClass
@MethodSource("databases")
@Tag("long")
class ReleasedDataTest extends ReleasedDatabase {

  static List<Path> databases() throws IOException {
    return since(1);
  }

  private ActorRef<Wallet> wallet(String name) {
    return system.actor(Wallet.TYPE, name);
  }

  private static State read(ActorRef<Wallet> wallet) {
    return wallet.askAsync(new Read(), Duration.ofDays(1)).join();
  }

  /// Waits until a wallet has exactly these entries.
  private void awaitEntries(String name, String... entries) {
    advanceUntil(() -> assertEquals(List.of(entries), read(wallet(name)).entries()));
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
