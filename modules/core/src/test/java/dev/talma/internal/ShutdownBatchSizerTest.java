package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShutdownBatchSizerTest {
  /// The times are milliseconds here, of 10,000.
  @ParameterizedTest
  @CsvSource({
    "400, 20, 20, 400",
    "2000, 20, 20, 50",
    "30, 600, 5, 30",
    "3, 4000, 4000, 1",
    "2, 4000, 4000, 2"
  })
  void actorsStopAloneAsLongAsAllFit(int actors, long first, long usual, int expected) {
    var pace = new ShutdownBatchSizer(10_000);
    pace.add("page", actors);
    int alone = 0;
    for (long now = 0; alone < actors && pace.next("page", now) == 1; alone++) {
      long took = alone < 2 ? first : usual;
      pace.add("page", -1);
      now += took;
    }
    assertEquals(expected, alone);
  }

  @ParameterizedTest
  @CsvSource({"3000, 60, 10", "100000, 100000, 100000"})
  void batchesGrowOnlyWhileActorsStaySlow(int actors, int slow, int largest) {
    var pace = new ShutdownBatchSizer(10_000);
    pace.add("page", actors);
    for (int stopped = 0, now = 0; stopped < slow; now += 50) {
      int batch = pace.next("page", now);
      assertTrue(batch <= largest && now < 9_000, batch + " at " + now);
      pace.add("page", -batch);
      stopped += batch;
    }
  }
}
