package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.NodeLostException;
import dev.talma.Request;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.FakeSession;
import dev.talma.cluster.internal.link.MessageFrameCodec;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.RemoteEnvelope;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests messages that were not sent yet when their actor gets another owner.
class NewOwnerTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final NodeId THIRD = new NodeId("node-3", "c");

  sealed interface Diary {
    record Add(int number) implements Diary {}

    record Read() implements Diary, Request<Diary, List<Integer>> {}
  }

  private final ActorType<Diary> type = ActorType.of("diary", Diary.class, NewOwnerTest::diary);
  private final OneNode node = new OneNode(type);
  private final FakeSession session = new FakeSession(OneNode.peer());
  private PeerLink link;
  private ActorRef<Diary> diary;

  private static Actor<Diary> diary() {
    return (mailbox, ctx) -> {
      List<Integer> numbers = new ArrayList<>();
      for (Diary message : mailbox) {
        switch (message) {
          case Diary.Add(int number) -> numbers.add(number);
          case Diary.Read read -> ctx.reply(read, List.copyOf(numbers));
        }
      }
    };
  }

  @BeforeEach
  void connect() {
    node.formBoth();
    link = node.connect(session, Diary.class);
    diary = node.actor(type, node.ofPeer(type).ref().name());
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void breakConnection() {
    session.close("reset");
    link.channel().onSessionEnded(session, session.taken());
  }

  /// Does what a node does when the other node is removed, up to the change of the routing.
  private void removePeer() {
    node.actors().removed(OneNode.peer());
    link.channel().close("removed").report();
    node.pendingAsks().lost(OneNode.peer(), "it was removed");
  }

  private void add(int from, int to) {
    for (int i = from; i < to; i++) {
      if (i % 2 == 0) {
        diary.send(new Diary.Add(i));
      } else {
        assertTrue(diary.trySend(new Diary.Add(i)));
      }
    }
  }

  private static List<Integer> numbers(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  /// The link with the former owner stays, as it does while that node is still a member.
  @Test
  @Tag("C-21")
  void unsentMessagesFollowChangeOfRoutingInOrder() {
    breakConnection();
    add(0, 3000);
    CompletableFuture<List<Integer>> early = diary.askAsync(new Diary.Read(), LONG);
    node.form();
    add(3000, 4000);
    assertEquals(numbers(4000), diary.ask(new Diary.Read(), LONG));
    assertEquals(numbers(3000), early.join());
  }

  @Test
  @Tag("C-21")
  void unsentMessagesGoToThirdNodeInOrder() {
    FakeSession other = new FakeSession(THIRD);
    PeerLink next = node.connect(other, Diary.class);
    breakConnection();
    add(0, 1500);
    node.follow(THIRD);
    for (int i = 1500; i < 2000; i++) {
      assertTrue(diary.trySend(new Diary.Add(i)));
    }
    Await.until("all are sent", LONG, () -> sent(next, other).size() == 2000);
    assertEquals(numbers(2000), sent(next, other));
  }

  private static List<Integer> sent(PeerLink link, FakeSession session) {
    List<Integer> numbers = new ArrayList<>();
    for (Session.Frame frame : session.taken()) {
      if (MessageFrameCodec.read(link, ByteInput.of(frame.bytes()))
          instanceof MessageFrameCodec.Arrival.OfEnvelope(RemoteEnvelope remoteEnvelope, _, _)) {
        numbers.add(((Diary.Add) remoteEnvelope.message()).number());
      }
    }
    return numbers;
  }

  @Test
  @Tag("C-14")
  @Tag("C-21")
  void removalOfOwnerFailsOnlyAsksThatWereSent() {
    CompletableFuture<List<Integer>> sent = diary.askAsync(new Diary.Read(), LONG);
    breakConnection();
    add(0, 2);
    CompletableFuture<List<Integer>> unsent = diary.askAsync(new Diary.Read(), LONG);
    removePeer();
    assertTrue(diary.trySend(new Diary.Add(2)));
    node.form();
    assertEquals(numbers(2), unsent.join());
    assertEquals(numbers(3), diary.ask(new Diary.Read(), LONG));
    assertInstanceOf(
        NodeLostException.class, assertThrows(CompletionException.class, sent::join).getCause());
  }

  @Test
  @Tag("C-21")
  void askThatWaitsForRoomGoesToNewOwner() {
    session.answer(Session.Offer.FULL);
    var reply = new CompletableFuture<List<Integer>>();
    Thread asker =
        Thread.ofVirtual()
            .start(
                () -> reply.completeAsync(() -> diary.ask(new Diary.Read(), LONG), Runnable::run));
    Await.until("the asker waits", () -> asker.getState() == Thread.State.TIMED_WAITING);
    removePeer();
    node.form();
    assertEquals(List.of(), reply.join());
  }

  @Test
  @Tag("C-21")
  void askThatHasTimedOutIsNotSentToNewOwner() {
    FakeSession other = new FakeSession(THIRD);
    PeerLink next = node.connect(other, Diary.class);
    breakConnection();
    assertThrows(
        AskTimeoutException.class, () -> diary.ask(new Diary.Read(), Duration.ofMillis(1)));
    node.follow(THIRD);
    add(0, 1);
    assertEquals(numbers(1), sent(next, other));
  }

  @Test
  @Tag("C-45")
  void removedNodeDropsItsUnsentMessages() {
    breakConnection();
    add(0, 2);
    node.remove();
    node.form();
    assertEquals(List.of(), diary.ask(new Diary.Read(), LONG));
  }
}
