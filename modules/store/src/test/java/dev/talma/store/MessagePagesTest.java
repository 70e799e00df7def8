package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoredMessage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the methods that read stored messages in pages.
class MessagePagesTest extends OnEachStore {
  private static final ActorId ODD = new ActorId("account", "odd\\");

  @BeforeEach
  void sendTen() {
    for (ActorId sender : List.of(ANN, BOB)) {
      Draft change = Draft.after(sender, load(sender), 1);
      for (int number = 10; number >= 1; number--) {
        change.sent(message(number, number % 2 == 0 ? BOB : ODD));
      }
      commit(change);
    }
  }

  private static List<Long> numbers(List<StoredMessage> messages) {
    return messages.stream().map(StoredMessage::number).toList();
  }

  @Test
  @Tag("DU-39")
  void loadGivesFirstMessagesOfEachActor() {
    List<Loaded> loaded = store.load(List.of(ANN, ODD, BOB), NOW, 3);
    assertEquals(
        List.of(List.of(1L, 2L, 3L), List.of(), List.of(1L, 2L, 3L)),
        loaded.stream().map(each -> numbers(each.outbox())).toList());
    assertEquals(10, load(ANN).outbox().size());
  }

  @Test
  @Tag("DU-39")
  void pageEndsAtItsLastNumberOrItsLimit() {
    assertEquals(List.of(4L, 5L, 6L), numbers(store.messages(ANN, Optional.empty(), 4, 6, 9)));
    assertEquals(List.of(4L, 5L), numbers(store.messages(ANN, Optional.empty(), 4, 6, 2)));
    assertEquals(List.of(), store.messages(ODD, Optional.empty(), 1, 10, 9));
  }

  @Test
  @Tag("DU-39")
  void pageOfOneReceiverHasOnlyItsMessages() {
    assertEquals(
        List.of(message(3, ODD), message(5, ODD)), store.messages(ANN, Optional.of(ODD), 2, 10, 2));
  }

  @Test
  @Tag("DU-39")
  void lastMessageHasHighestNumber() {
    assertEquals(10, store.lastMessage(ANN));
    assertEquals(0, store.lastMessage(ODD));
  }
}
