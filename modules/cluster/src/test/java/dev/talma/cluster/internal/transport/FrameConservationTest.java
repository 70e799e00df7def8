package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.Session.Offer;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Many threads send frames while the session is closed. Each frame of [TrafficClass#MESSAGES] must
/// be refused, must arrive, or must be reported as lost before the end of the session.
/// `-Dtalma.seed=N` repeats a run.
@Tag("long")
@Tag("soak")
final class FrameConservationTest {
  private static final int SENDERS = 4;
  private static final int EACH = 4000;

  /// Counts the frames that arrive.
  private static final class Receiver implements SessionListener {
    final Set<Integer> received = ConcurrentHashMap.newKeySet();
    final Ears ears = new Ears();

    @Override
    public void onOpened(Session session) {
      ears.onOpened(session);
    }

    @Override
    public void onFrame(Session session, TrafficClass trafficClass, ByteBuf frame) {
      if (!received.add(frame.getInt(frame.readerIndex()))) {
        ears.faults.add("received twice");
      }
      if (trafficClass == TrafficClass.MESSAGES) {
        session.handled(frame.readableBytes());
      }
    }

    @Override
    public void onClosed(Session session, String why) {
      ears.onClosed(session, why);
    }
  }

  @Test
  void everyFrameIsSentOrLostOnce() throws Exception {
    run(Nodes.settings());
  }

  @Test
  void everyFrameIsSentOrLostOnceWhereRoomIsTight() throws Exception {
    run(Nodes.withRoom(new Room(100, 2 << 20), new Room(10, 2 << 20)));
  }

  static void run(NetworkSettings settings) throws Exception {
    long seed = Long.getLong("talma.seed", System.nanoTime());
    System.out.println("seed " + seed);
    var random = new Random(seed);
    var receiver = new Receiver();
    try (var nodes = new Nodes();
        var b = NettyNetwork.start(settings, new NodeId("b", "1"), _ -> new byte[0], receiver)) {
      var a = nodes.start(new NodeId("a", "1"), settings);
      for (int round = 0; round < 20 * Integer.getInteger("talma.rounds", 1); round++) {
        receiver.received.clear();
        var session = (TcpSession) a.network().connect(b.address()).get(20, TimeUnit.SECONDS);
        // a session that is closed before the Opened event is never reported to the listener
        receiver.ears.next(Ears.Heard.Opened.class);
        round(session, b, receiver, random, "round " + round + ", seed " + seed);
        assertEquals(List.of(), a.ears().faults);
        a.ears().nextClosed();
        receiver.ears.nextClosed();
      }
      assertEquals(List.of(), receiver.ears.faults);
    }
  }

  private static void round(
      TcpSession session, NettyNetwork b, Receiver receiver, Random random, String where)
      throws Exception {
    List<List<TestFrame>> accepted = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    boolean large = random.nextInt(3) == 0;
    for (int t = 0; t < SENDERS; t++) {
      int first = t * EACH;
      List<TestFrame> mine = new ArrayList<>();
      accepted.add(mine);
      long dice = random.nextLong();
      threads.add(
          Thread.ofPlatform().start(() -> send(session, new Random(dice), first, large, mine)));
    }
    LockSupport.parkNanos(random.nextInt(6_000_000));
    switch (random.nextInt(4)) {
      case 0 -> session.close("random");
      case 1 -> b.session(new NodeId("a", "1")).ifPresent(s -> s.close("random"));
      case 2 -> {} // the session is closed below
      default -> session.giveUp("random");
    }
    for (Thread thread : threads) {
      thread.join();
    }
    session.close("late");
    session.whenEnded().get(20, TimeUnit.SECONDS);
    for (List<TestFrame> mine : accepted) {
      for (TestFrame frame : mine) {
        assertTrue(frame.lost.get() <= 1, () -> "lost twice, " + where);
        int id = ByteBuffer.wrap(frame.bytes).getInt();
        boolean isLost = frame.lost.get() == 1;
        boolean isReceived = receiver.received.contains(id);
        if (id < 0) {
          assertFalse(isLost, () -> "a control frame was reported as lost, " + where);
        } else {
          assertTrue(isLost || isReceived, () -> "neither lost nor received, " + where);
        }
      }
    }
  }

  private static void send(
      Session session, Random dice, int first, boolean large, List<TestFrame> mine) {
    Offer offer = Offer.ACCEPTED;
    for (int i = 0; i < EACH && offer != Offer.CLOSED; i++) {
      byte[] bytes = new byte[4 + (large ? dice.nextInt(60_000) : 100)];
      TrafficClass trafficClass =
          dice.nextInt(8) == 0 ? TrafficClass.CONTROL : TrafficClass.MESSAGES;
      ByteBuffer.wrap(bytes)
          .putInt(trafficClass == TrafficClass.CONTROL ? -1 - first - i : first + i);
      var frame = new TestFrame(bytes);
      offer = Nodes.offer(session, trafficClass, frame, dice.nextInt(2) == 0 ? 0 : 1_000_000);
      if (offer == Offer.ACCEPTED) {
        mine.add(frame);
      }
    }
  }
}
