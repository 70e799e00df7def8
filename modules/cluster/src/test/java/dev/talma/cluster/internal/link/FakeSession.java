package dev.talma.cluster.internal.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.StubSession;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A session that sends nothing. The test decides which frames the session accepts.
public class FakeSession extends StubSession {
  private final NodeId peer;
  private final List<Frame> taken = new CopyOnWriteArrayList<>();
  private volatile Offer answer = Offer.ACCEPTED;
  private volatile boolean narrow;
  private volatile Runnable proceed = () -> {};
  private final ThreadLocal<Boolean> hasRoom = ThreadLocal.withInitial(() -> false);

  public FakeSession(NodeId peer) {
    this.peer = peer;
  }

  /// Sets the result of all later calls that offer a frame.
  public void answer(Offer offer) {
    answer = offer;
  }

  /// Makes room for the frames that wait in the channel.
  final void makeRoom() {
    hasRoom.set(true);
    proceed.run();
    hasRoom.set(false);
  }

  /// Returns whether the calling thread is in [#makeRoom()].
  final boolean isMakingRoom() {
    return hasRoom.get();
  }

  /// From now on, the session has room only for frames that have waited in the channel.
  public void beNarrow() {
    answer = Offer.FULL;
    narrow = true;
  }

  public List<Frame> taken() {
    return List.copyOf(taken);
  }

  /// {@return a channel that sends its frames through this session}
  public final ReliableChannel newPipe() {
    ReliableChannel channel = new ReliableChannel(peer, 1, new Room(65_536, 64L << 20));
    assertEquals(ReliableChannel.ResumeResult.RESUMED, channel.onSessionOpened(this));
    proceed = channel::resumeSending;
    return channel;
  }

  /// Closes the session, and reports all its frames as lost.
  public void lose() {
    answer = Offer.CLOSED;
    taken().forEach(Frame::lost);
  }

  @Override
  public Offer offer(TrafficClass trafficClass, Frame frame) {
    if (answer == Offer.ACCEPTED || (narrow && isMakingRoom())) {
      taken.add(frame);
      return Offer.ACCEPTED;
    }
    if (narrow) {
      var _ = Thread.ofVirtual().start(this::makeRoom);
    }
    return answer;
  }

  @Override
  public NodeId peer() {
    return peer;
  }

  @Override
  public Address address() {
    return new Address("127.0.0.1", 1);
  }

  @Override
  public boolean isOpen() {
    return answer != Offer.CLOSED;
  }

  @Override
  public void close(String why) {
    answer = Offer.CLOSED;
  }
}
