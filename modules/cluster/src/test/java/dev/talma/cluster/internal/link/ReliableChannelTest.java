package dev.talma.cluster.internal.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.Session.Offer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests frames that wait in a channel.
class ReliableChannelTest {
  private static final NodeId PEER = new NodeId("peer", "1");

  private final FakeSession session = new FakeSession(PEER);
  private final List<String> lost = new CopyOnWriteArrayList<>();

  private final class Numbered implements Session.Frame {
    private final int number;
    private final byte[] bytes;

    Numbered(int number, int length) {
      this.number = number;
      this.bytes = new byte[length];
    }

    @Override
    public byte[] bytes() {
      return bytes;
    }

    @Override
    public void lost() {
      lost.add("lost " + number);
    }

    @Override
    public void uncertain() {
      lost.add("uncertain " + number);
    }

    @Override
    public String toString() {
      return "" + number;
    }
  }

  private Session.Frame frame(int number) {
    return new Numbered(number, 1);
  }

  private static List<String> taken(FakeSession session) {
    return session.taken().stream().map(Object::toString).toList();
  }

  @Test
  void framesWaitForNextSessionWithinLimits() {
    ReliableChannel channel = new ReliableChannel(PEER, 1, new Room(3, 10));
    assertEquals(Offer.ACCEPTED, channel.offer(new Numbered(0, 100)), "nothing else waits");
    assertEquals(Offer.FULL, channel.offer(frame(1)));
    channel.send(frame(2)); // this frame must not be refused
    assertEquals(ReliableChannel.ResumeResult.RESUMED, channel.onSessionOpened(session));
    assertEquals(List.of("0", "2"), taken(session));
    assertEquals(Offer.ACCEPTED, channel.offer(frame(3)));
    assertEquals(List.of("0", "2", "3"), taken(session));
  }

  @Test
  void unconfirmedFramesAreSentAgainBeforeLaterFrames() {
    ReliableChannel channel = session.newPipe();
    channel.send(frame(1));
    channel.send(frame(2));
    session.answer(Offer.CLOSED);
    channel.send(frame(3));
    channel.onSessionEnded(session, session.taken()).report();
    FakeSession next = new FakeSession(PEER);
    assertEquals(ReliableChannel.ResumeResult.RESUMED, channel.onSessionOpened(next));
    assertEquals(List.of("1", "2", "3"), taken(next));
    assertEquals(List.of(), lost);
  }

  @Test
  void sessionProposedBeforeFormerSessionIsRefusedAndLosesNothing() {
    FakeSession former =
        new FakeSession(PEER) {
          @Override
          public long confirmed() {
            return 1;
          }
        };
    ReliableChannel channel = former.newPipe();
    channel.send(frame(1));
    channel.send(frame(2));
    channel.onSessionEnded(former, former.taken().subList(1, 2)).report();
    assertEquals(
        ReliableChannel.ResumeResult.IS_LATE,
        channel.onSessionOpened(new FakeSession(PEER)),
        "it has received no frame");
    assertEquals(List.of(), lost);
    assertFalse(channel.isClear(Long.MAX_VALUE), "the second frame still waits");
  }

  @Test
  @Tag("C-8")
  void closedPipeReportsWhichFramesMayHaveArrived() {
    ReliableChannel channel = session.newPipe();
    channel.send(frame(1));
    session.answer(Offer.CLOSED);
    channel.send(frame(2));
    channel.close("lost").report();
    assertEquals(List.of(), lost);
    channel.onSessionEnded(session, session.taken()).report();
    channel.send(frame(3));
    assertEquals(Offer.CLOSED, channel.offer(frame(4)));
    assertEquals(List.of("uncertain 1", "lost 2", "lost 3"), lost);
  }

  @Test
  void offeredFrameDoesNotOvertakeQueue() {
    StuckSession stuck = new StuckSession();
    ReliableChannel channel = stuck.newPipe();
    channel.send(frame(1));
    assertEquals(Offer.FULL, channel.offer(frame(2)));
    assertEquals(0, stuck.count());
  }

  @Test
  void fewLongFramesMakeQueueLong() {
    ReliableChannel channel = new StuckSession().newPipe();
    assertFalse(channel.isLong());
    for (int i = 0; i < 4; i++) {
      channel.send(new Numbered(i, 8 << 20));
    }
    assertTrue(channel.isLong());
    assertFalse(channel.awaitShorter(1));
  }

  @Test
  void sendersCreateLongFramesOneAfterOther() throws Exception {
    StuckSession stuck = new StuckSession();
    ReliableChannel channel = stuck.newPipe();
    channel.send(new Numbered(0, 32 << 20));
    List<Integer> created = new CopyOnWriteArrayList<>();
    List<Thread> senders = new ArrayList<>();
    for (int i = 1; i <= 5; i++) {
      int number = i;
      senders.add(
          Thread.ofPlatform()
              .start(() ->
                  channel.send(
                      () -> {
                        created.add(number);
                        return frame(number);
                      },
                      TimeUnit.MINUTES.toNanos(1))));
    }
    for (Thread sender : senders) {
      while (sender.getState() != Thread.State.TIMED_WAITING
          && sender.getState() != Thread.State.WAITING) {
        Thread.onSpinWait();
      }
    }
    assertEquals(List.of(), created);
    stuck.open();
    for (Thread sender : senders) {
      sender.join();
    }
    assertEquals(5, created.size());
    assertEquals(6, stuck.count());
  }
}
