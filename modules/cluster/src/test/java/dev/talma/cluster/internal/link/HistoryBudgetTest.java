package dev.talma.cluster.internal.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HistoryBudgetTest {
  private static final int HISTORY = 1_024;

  @Test
  void historiesForManyWaitingActorsShareSixteenMebibytes() {
    var flow = new InboundFlowControl(Long.MAX_VALUE, new AtomicInteger(), _ -> {});
    List<Runnable> kept = new ArrayList<>();
    for (int message = 0; message < 100_000; message++) {
      RemoteTarget writer = writer(message % 200);
      if (flow.keepsHistories(writer)) {
        kept.add(flow.arrived(writer, 50, HISTORY));
      }
    }
    assertEquals(16 * 1_024 + 1, kept.size());

    kept.forEach(Runnable::run);
    assertTrue(flow.keepsHistories(writer(0)));
  }

  private static RemoteTarget writer(int number) {
    return new RemoteTarget.Named("writer", "w" + number);
  }
}
