package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.AskTimeoutException;
import dev.talma.NoProcessException;
import dev.talma.NotAnsweredException;
import dev.talma.RequestFailedException;
import dev.talma.TargetStoppedException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests asks between two nodes. Asks between nodes have the same results as asks on one node.
class AskAcrossNodesTest extends TwoNodes {

  @Test
  @Tag("C-12")
  void remoteAskGetsItsReply() {
    assertEquals("node-2", remoteRoom().ask(new Chat.Host()));
  }

  @Test
  void remoteAskAsyncGetsItsReply() throws Exception {
    assertEquals("node-2", remoteRoom().askAsync(new Chat.Host()).get(20, TimeUnit.SECONDS));
  }

  @Test
  @Tag("C-12")
  void remoteAskFailsWithCauseWhenTargetCrashes() {
    var thrown =
        assertThrows(
            TargetStoppedException.class, () -> remoteRoom().ask(new Chat.Throw("no more")));
    assertTrue(thrown.getMessage().contains("no more"), thrown.getMessage());
    Throwable cause = thrown.reason().failure().orElseThrow();
    assertEquals("java.lang.IllegalStateException: no more", cause.toString());
    assertEquals(
        "room", cause.getStackTrace()[0].getMethodName().replaceAll(".*\\$(room)\\$.*", "$1"));
    assertTrue(
        java.util.Arrays.stream(thrown.getStackTrace())
            .anyMatch(frame -> frame.getClassName().contains("AskAcrossNodesTest")),
        "the stack trace must contain the asker");
  }

  @Test
  @Tag("C-12")
  void remoteAskFailsWhenTargetIgnoresIt() {
    assertThrows(NotAnsweredException.class, () -> remoteRoom().ask(new Chat.Ignore()));
  }

  @Test
  @Tag("C-12")
  void remoteAskFailsWhenTargetRepliesWithFailure() {
    var thrown =
        assertThrows(RequestFailedException.class, () -> remoteRoom().ask(new Chat.Fail("bad")));
    assertEquals("java.lang.IllegalArgumentException: bad", thrown.getCause().toString());
  }

  @Test
  @Tag("C-12")
  void remoteAskTimesOut() {
    assertThrows(
        AskTimeoutException.class,
        () -> remoteRoom().ask(new Chat.Later(Duration.ofHours(1)), Duration.ofMillis(50)));
  }

  @Test
  @Tag("C-12")
  void remoteTargetSeesTimeLeft() {
    Duration left = remoteRoom().ask(new Chat.TimeLeft(), Duration.ofSeconds(50)).orElseThrow();
    assertTrue(left.compareTo(Duration.ofSeconds(50)) <= 0, left::toString);
    assertTrue(left.compareTo(Duration.ofSeconds(10)) > 0, left::toString);
  }

  @Test
  @Tag("C-13")
  void remoteAskCanBeForwardedToAnotherNodeAndBack() {
    assertEquals("node-1", remoteRoom().ask(new Chat.PassOn(localRoom())));
    assertEquals("node-2", localRoom().ask(new Chat.PassOn(remoteRoom())));
  }

  @Test
  @Tag("C-12")
  void askToEndedRemoteActorFailsWithNoProcess() throws Exception {
    ActorRef<Chat> far = there().spawn(Chat.room());
    ActorRef<Chat> near = remote(far);
    assertEquals("node-2", near.ask(new Chat.Host()));
    far.stop();
    assertTrue(far.awaitTermination(Duration.ofSeconds(20)));
    assertThrows(NoProcessException.class, () -> near.ask(new Chat.Host()));
  }

  /// {@return the reference to an actor of the other node, as this node has received it}
  static ActorRef<Chat> remote(ActorRef<Chat> far) {
    ActorRef<Chat> room = remoteRoom();
    room.send(new Chat.Keep(far));
    return room.ask(new Chat.Kept());
  }

  @Test
  void remoteAskFromThreadHasNoSender() {
    assertFalse(remoteRoom().ask(new Chat.WhoAsks()));
  }

  @Test
  @Tag("C-9")
  void messageThatCannotBeSentIsRefusedAtCall() {
    @SuppressWarnings({"unchecked", "rawtypes"})
    ActorRef<Object> any = (ActorRef) remoteRoom();
    var thrown = assertThrows(RuntimeException.class, () -> any.send(new Chat.Rude("x")));
    assertTrue(thrown.getMessage().contains("Rude"), thrown.getMessage());
  }

  @Test
  void remoteAskAsyncFailsLikeAsk() {
    var future = remoteRoom().askAsync(new Chat.Ignore());
    var thrown = assertThrows(CompletionException.class, future::join);
    assertInstanceOf(NotAnsweredException.class, thrown.getCause());
  }
}
