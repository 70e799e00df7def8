package dev.talma.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the buffer with a list that has one entry for each event, lost or not.
class EventBufferTest {
  private static final long LOST = -1;

  @Test
  @Tag("ST-23")
  void eachGapKeepsItsPlaceAndItsSize() {
    long seed = Long.getLong("talma.seed", 1);
    var random = new Random(seed);
    for (int capacity = 1; capacity <= 5; capacity++) {
      var buffer = new EventBuffer<>(new BufferPolicy<Long>(capacity, true, Optional.of(n -> -n)));
      List<Long> model = new ArrayList<>();
      for (long event = 1; event <= 1_000; event++) {
        int choice = random.nextInt(6);
        if (choice == 0) {
          assertTrue(buffer.addGap(2));
          model.addAll(List.of(LOST, LOST));
        } else if (choice < 3 || model.isEmpty()) {
          assertTrue(buffer.add(event));
          model.add(event);
          List<Long> kept = model.stream().filter(it -> it != LOST).toList();
          if (kept.size() > capacity) {
            model.set(model.indexOf(kept.getFirst()), LOST);
          }
        } else {
          assertEquals(take(model), buffer.take().get(), "seed " + seed);
        }
        assertEquals(model.isEmpty(), buffer.isEmpty(), "seed " + seed);
      }
    }
  }

  /// {@return the first event, or the negated number of the lost events before it}
  private static long take(List<Long> model) {
    long first = model.removeFirst();
    while (first < 0 && !model.isEmpty() && model.getFirst() == LOST) {
      first += model.removeFirst();
    }
    return first;
  }
}
