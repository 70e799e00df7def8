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
    var batcher = new UnitOfWorkQueue();
    for (int message = 0; message < 2; message++) {
      assertTrue(batcher.hasRoom());
      var unit = new UnitOfWork();
      unit.count = 1;
      unit.rows = new RowChanges();
      for (int i = 0; i < 10_000; i++) {
        unit.rows.write("m", message + "-" + i, Optional.of("1"));
      }
      unit.weightOfRows = unit.rows.weight();
      batcher.add(unit);
    }
    assertFalse(batcher.hasRoom());
    batcher.flush();
    assertEquals(20_000, batcher.begin().rows.updates().getFirst().put().size());
    batcher.released(batcher.stored());
    assertTrue(batcher.hasRoom());
  }
}
