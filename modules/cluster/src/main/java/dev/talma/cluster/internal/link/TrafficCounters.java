package dev.talma.cluster.internal.link;

import dev.talma.cluster.ClusterCounters;
import java.util.concurrent.atomic.LongAdder;

/// Counts the messages and moved actors between this node and other nodes.
public final class TrafficCounters {
  private final LongAdder sent = new LongAdder();
  private final LongAdder received = new LongAdder();
  private final LongAdder lost = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder movedOut = new LongAdder();
  private final LongAdder movedIn = new LongAdder();
  private final LongAdder conflicts = new LongAdder();

  public void sent() {
    sent.increment();
  }

  public void received() {
    received.increment();
  }

  public void lost() {
    lost.increment();
  }

  public void refused() {
    refused.increment();
  }

  public void movedOut() {
    movedOut.increment();
  }

  public void movedIn() {
    movedIn.increment();
  }

  public void conflict() {
    conflicts.increment();
  }

  public ClusterCounters counters() {
    return new ClusterCounters(
        sent.sum(),
        received.sum(),
        lost.sum(),
        refused.sum(),
        movedOut.sum(),
        movedIn.sum(),
        conflicts.sum());
  }
}
