package dev.talma.cluster.internal.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.ChannelResumeState;
import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.Session.Offer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two nodes send frames to each other in a random schedule, in which sessions end at any point,
/// and nodes forget each other. `-Dtalma.seed=N` repeats a run, and `-Dtalma.rounds=N` runs more
/// schedules.
@Tag("soak")
class ReliableChannelModelTest {
  private static final int ROUNDS = 3000 * Integer.getInteger("talma.rounds", 1);
  private static final int STEPS = 300;

  private long lastId;

  /// A frame that knows what has happened to it.
  private static final class Numbered implements Session.Frame {
    final int number;
    boolean lost;
    boolean uncertain;

    Numbered(int number) {
      this.number = number;
    }

    @Override
    public byte[] bytes() {
      return new byte[1];
    }

    @Override
    public void lost() {
      assertTrue(!lost && !uncertain, "reported twice");
      lost = true;
    }

    @Override
    public void uncertain() {
      assertTrue(!lost && !uncertain, "reported twice");
      uncertain = true;
    }
  }

  /// One end of a session with room for four frames.
  private static final class End extends FakeSession {
    final ChannelResumeState own;
    final ChannelResumeState other;
    final Deque<Frame> onTheWay = new ArrayDeque<>();
    final Deque<Frame> unconfirmed = new ArrayDeque<>();
    int receivedByOther;
    long confirmed;
    boolean open = true;

    End(NodeId peer, ChannelResumeState own, ChannelResumeState other) {
      super(peer);
      this.own = own;
      this.other = other;
    }

    @Override
    public Offer offer(TrafficClass trafficClass, Frame frame) {
      if (!open || unconfirmed.size() == 4) {
        return open ? Offer.FULL : Offer.CLOSED;
      }
      onTheWay.add(frame);
      unconfirmed.add(frame);
      return Offer.ACCEPTED;
    }

    @Override
    public ChannelResumeState resumeState() {
      return own;
    }

    @Override
    public ChannelResumeState peerResumeState() {
      return other;
    }

    @Override
    public long confirmed() {
      return confirmed;
    }

    @Override
    public boolean isOpen() {
      return open;
    }

    @Override
    public void close(String why) {
      open = false;
    }
  }

  private final class Node {
    final NodeId id;
    final List<Numbered> accepted = new ArrayList<>();
    final Set<Integer> received = new HashSet<>();
    int last = -1;
    long nextId = ++lastId;
    ReliableChannel channel;
    End end;

    Node(String name) {
      id = new NodeId(name, "1");
    }

    ChannelResumeState state() {
      return channel == null ? new ChannelResumeState(nextId, 0, 0) : channel.resumeState();
    }

    /// Does what [PeerLinkRegistry#onOpened] does. {@return whether the node has accepted the
    /// session}
    boolean opened(End next) {
      if (channel != null && channel.isForgotten(next.peerResumeState())) {
        forget();
      } else if (channel == null && next.resumeState().peerId() != 0) {
        return false;
      }
      if (channel == null) {
        channel = new ReliableChannel(next.peer(), next.resumeState().id(), new Room(8, 1000));
      }
      end = next;
      assertEquals(
          ReliableChannel.ResumeResult.RESUMED,
          channel.onSessionOpened(next),
          "the pipes do not agree");
      return true;
    }

    void send(Random random) {
      if (channel == null) {
        return;
      }
      Numbered frame = new Numbered(accepted.size());
      if (random.nextInt(4) == 0) {
        channel.send(frame);
        accepted.add(frame);
      } else if (channel.offer(frame) == Offer.ACCEPTED) {
        accepted.add(frame);
      }
    }

    void receive(End from) {
      Numbered frame = (Numbered) from.onTheWay.remove();
      from.receivedByOther++;
      channel.onFrameReceived();
      assertTrue(received.add(frame.number), "received twice: " + frame.number);
      assertTrue(frame.number > last, "out of order: " + frame.number + " after " + last);
      last = frame.number;
    }

    void closed() {
      if (end != null) {
        end.open = false;
        if (channel != null) {
          channel.onSessionEnded(end, List.copyOf(end.unconfirmed)).report();
        }
        end = null;
      }
    }

    void forget() {
      if (channel != null) {
        ReliableChannel former = channel;
        nextId = ++lastId;
        former.close("forgotten").report();
        closed();
        channel = null;
      }
    }
  }

  @Test
  @Tag("C-8")
  void everyFrameArrivesOnceInOrderOrIsReported() {
    long seed = Long.getLong("talma.seed", System.nanoTime());
    System.out.println("seed " + seed);
    for (int round = 0; round < ROUNDS; round++) {
      Random random = new Random(seed + round);
      try {
        run(random, random.nextInt(3) == 0);
      } catch (AssertionError e) {
        throw new AssertionError("-Dtalma.seed=" + (seed + round) + ": " + e.getMessage(), e);
      }
    }
  }

  private void run(Random random, boolean forgets) {
    Node a = new Node("a");
    Node b = new Node("b");
    for (int i = 0; i < STEPS; i++) {
      Node one = random.nextBoolean() ? a : b;
      Node other = one == a ? b : a;
      switch (random.nextInt(forgets ? 101 : 100)) {
        case 0, 1, 2 -> disconnect(a, b);
        case 3, 4, 5, 6, 7, 8 -> connect(one, other, random.nextInt(4) == 0);
        case 100 -> {
          one.forget();
          disconnect(a, b);
        }
        default -> {
          if (random.nextInt(3) == 0) {
            one.send(random);
          } else {
            carry(one, other, random.nextBoolean());
          }
        }
      }
    }
    disconnect(a, b);
    connect(a, b, false);
    if (a.end == null) { // one node had forgotten the other one during the last attempt
      disconnect(a, b);
      connect(a, b, false);
    }
    while (isBusy(a) || isBusy(b)) {
      carry(a, b, random.nextBoolean());
      carry(b, a, random.nextBoolean());
    }
    check(a, b, forgets);
    check(b, a, forgets);
  }

  private static boolean isBusy(Node node) {
    return !node.end.unconfirmed.isEmpty() || !node.channel.isClear(Long.MAX_VALUE);
  }

  private static void check(Node from, Node to, boolean forgets) {
    for (Numbered frame : from.accepted) {
      boolean received = to.received.contains(frame.number);
      assertTrue(!(received && frame.lost), "received, but reported as not sent");
      assertTrue(received || frame.lost || frame.uncertain, "neither received nor reported");
      assertTrue(forgets || received, "lost, although no node has forgotten the other one");
    }
  }

  private static void disconnect(Node a, Node b) {
    a.closed();
    b.closed();
  }

  /// Connects two nodes that are not connected.
  ///
  /// @param half whether the connection breaks when only one node has opened its session
  private static void connect(Node one, Node other, boolean half) {
    if (one.end != null || other.end != null) {
      return;
    }
    ChannelResumeState first = one.state();
    ChannelResumeState second = other.state();
    boolean both =
        other.opened(new End(one.id, second, first))
            && !half
            && one.opened(new End(other.id, first, second));
    if (!both) {
      disconnect(one, other);
    }
  }

  /// Carries a frame from one node to the other node, or a confirmation back.
  private static void carry(Node one, Node other, boolean frame) {
    End end = one.end;
    if (end == null || other.end == null) {
      return;
    }
    if (frame && !end.onTheWay.isEmpty()) {
      other.receive(end);
    } else if (!frame && end.receivedByOther > 0) {
      end.receivedByOther--;
      end.confirmed++;
      var _ = end.unconfirmed.remove();
      one.channel.resumeSending();
    }
  }
}
