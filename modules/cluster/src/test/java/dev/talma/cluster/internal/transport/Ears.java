package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.Session.Offer;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// A listener that records its calls, and checks that they come in the right order.
final class Ears implements SessionListener {
  /// A call of the listener.
  sealed interface Heard {
    record Opened(Session session) implements Heard {}

    record Received(Session session, TrafficClass trafficClass, String text) implements Heard {}

    record Closed(Session session, String why) implements Heard {}
  }

  final BlockingQueue<Heard> heard = new LinkedBlockingQueue<>();
  final List<String> faults = new CopyOnWriteArrayList<>();

  /// The addresses to which this node forwards connections.
  final Set<Address> members = ConcurrentHashMap.newKeySet();

  private final Map<Session, String> state = new ConcurrentHashMap<>();
  private final Map<NodeId, Session> current = new ConcurrentHashMap<>();

  @Override
  public boolean forwards(NodeId from, Address to) {
    return members.contains(to);
  }

  @Override
  public void onOpened(Session session) {
    if (state.put(session, "open") != null) {
      faults.add("opened twice: " + session);
    }
    Session former = current.put(session.peer(), session);
    if (former != null) {
      faults.add("opened while another is: " + session);
    }
    heard.add(new Heard.Opened(session));
  }

  @Override
  public void onFrame(Session session, TrafficClass trafficClass, ByteBuf frame) {
    if (!"open".equals(state.get(session))) {
      faults.add("a frame while " + state.get(session) + ": " + session);
    }
    String text =
        frame.readableBytes() > 200
            ? frame.readableBytes() + " bytes"
            : new String(ByteBufUtil.getBytes(frame), StandardCharsets.UTF_8);
    heard.add(new Heard.Received(session, trafficClass, text));
    if (trafficClass == TrafficClass.MESSAGES) {
      session.handled(frame.readableBytes());
    }
  }

  @Override
  public void onClosed(Session session, String why) {
    if (!"open".equals(state.put(session, "closed"))) {
      faults.add("closed while not open: " + session);
    }
    current.remove(session.peer(), session);
    heard.add(new Heard.Closed(session, why));
    onCapacityAvailable(session);
  }

  @Override
  public synchronized void onCapacityAvailable(Session session) {
    notifyAll();
  }

  /// Offers a frame. If there is no room, this method waits until the session reports room.
  synchronized Offer offer(Session session, Session.Frame frame) {
    Offer offer = session.offer(TrafficClass.MESSAGES, frame);
    while (offer == Offer.FULL) {
      long begin = System.nanoTime();
      try {
        TimeUnit.SECONDS.timedWait(this, 20);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
      if (System.nanoTime() - begin > TimeUnit.SECONDS.toNanos(20)) {
        throw new AssertionError("The session has not reported room in time");
      }
      offer = session.offer(TrafficClass.MESSAGES, frame);
    }
    return offer;
  }

  /// {@return the number of sessions that are open for this listener}
  int open() {
    return current.size();
  }

  /// {@return the next call of a kind} Drops all calls before the returned call.
  <T extends Heard> T next(Class<T> kind) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    while (true) {
      Heard next = heard.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (next == null) {
        throw new AssertionError("Nothing of the kind was heard in time: " + kind.getSimpleName());
      }
      if (kind.isInstance(next)) {
        return kind.cast(next);
      }
    }
  }

  String nextText() throws InterruptedException {
    return next(Heard.Received.class).text();
  }

  String nextClosed() throws InterruptedException {
    return next(Heard.Closed.class).why();
  }
}
