package dev.talma.cluster.internal.link;

import dev.talma.cluster.internal.node.OneNode;
import java.util.concurrent.atomic.AtomicInteger;

/// A session that accepts nothing until the test opens it.
public final class StuckSession extends FakeSession {
  private final AtomicInteger count = new AtomicInteger();
  private volatile boolean open;
  private volatile boolean closed;

  public StuckSession() {
    super(OneNode.peer());
  }

  /// Opens the session.
  public void open() {
    open = true;
    makeRoom();
  }

  /// {@return the number of accepted frames}
  public int count() {
    return count.get();
  }

  /// Returns whether the session was closed.
  public boolean isClosed() {
    return closed;
  }

  @Override
  public Offer offer(TrafficClass trafficClass, Frame frame) {
    if (closed || !open) {
      return closed ? Offer.CLOSED : Offer.FULL;
    }
    count.incrementAndGet();
    return Offer.ACCEPTED;
  }

  @Override
  public void close(String why) {
    closed = true;
  }
}
