package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Views;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests how long a client has the time to connect.
class NeverConnectedClientDetectorTest {
  private static final long SECOND = 1_000_000_000L;

  private final List<NodeId> first = List.of(Views.id("first"));
  private final List<NodeId> both = List.of(Views.id("first"), Views.id("second"));
  private final NeverConnectedClientDetector clients = new NeverConnectedClientDetector();

  @Test
  @Tag("C-59")
  void eachClientHasThreeSeconds() {
    assertEquals(List.of(), clients.overdue(first, 10 * SECOND));
    assertEquals(List.of(), clients.overdue(both, 11 * SECOND));
    assertEquals(List.of(), clients.overdue(both, 13 * SECOND - 1));
    assertEquals(first, clients.overdue(both, 13 * SECOND));
    assertEquals(both, clients.overdue(both, 14 * SECOND));
  }

  @Test
  @Tag("C-59")
  void clientThatHasConnectedIsForgotten() {
    assertEquals(List.of(), clients.overdue(first, 0));
    assertEquals(List.of(), clients.overdue(List.of(), SECOND));
    assertEquals(List.of(), clients.overdue(first, 3 * SECOND));
  }
}
