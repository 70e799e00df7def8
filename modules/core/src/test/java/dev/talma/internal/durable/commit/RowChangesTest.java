package dev.talma.internal.durable.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RowChangesTest {
  private static RowChanges of(String key, Optional<String> json) {
    var changes = new RowChanges();
    changes.write("m", key, json);
    return changes;
  }

  @Test
  void commitOfARemovalLeavesALaterRemovalOfTheSameKey() {
    RowChanges first = of("a", Optional.empty());
    RowChanges last = of("a", Optional.empty());
    var unstored = new RowChanges();
    List.of(first, of("a", Optional.of("1")), last).forEach(unstored::append);
    unstored.forget(first);
    assertTrue(unstored.decides("m", "a"));
    unstored.forget(last);
    assertTrue(unstored.isEmpty());
  }

  @Test
  void twentyThousandUnstoredRowsLeaveNoRoomUntilTheyAreStored() {
    var batches = new Batches();
    for (int message = 0; message < 2; message++) {
      assertTrue(batches.hasRoom());
      var step = new Step();
      step.count = 1;
      step.rows = new RowChanges();
      for (int i = 0; i < 10_000; i++) {
        step.rows.write("m", message + "-" + i, Optional.of("1"));
      }
      step.weightOfRows = step.rows.weight();
      batches.add(step);
    }
    assertFalse(batches.hasRoom());
    batches.flush();
    assertEquals(20_000, batches.begin().rows.updates().getFirst().put().size());
    batches.released(batches.stored());
    assertTrue(batches.hasRoom());
  }
}
