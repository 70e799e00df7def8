package dev.talma.store.internal.sql.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstanceLivenessTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @ParameterizedTest
  @CsvSource({
    "0,false,false,2",
    "0,true,false,10",
    "60,true,false,0",
    "60,false,true,10",
    "-60,true,false,10"
  })
  void deathFollowsAfterSoManyLooks(
      int age, boolean isConnected, boolean followsOutage, int looks) {
    assertEquals(
        looks,
        Stream.iterate(
                InstanceLiveness.after(1, Duration.ofSeconds(age), followsOutage),
                it -> !it.meansDeath(isConnected),
                it -> it.longer(SECOND, false))
            .count());
  }

  @Test
  void outageOfTheObserverKillsNoInstance() {
    assertFalse(
        InstanceLiveness.after(1, SECOND, false)
            .longer(Duration.ofHours(1), true)
            .longer(SECOND, false)
            .meansDeath(false));
  }
}
