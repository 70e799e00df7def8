package dev.talma.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HashRingValuesTest {
  private static String membersOf(IntFunction<Object> key) {
    HashRing ring = HashRing.of(List.of("a", "b", "c", "Łódź"));
    return IntStream.range(0, 40)
        .mapToObj(i -> String.valueOf(ring.find(key.apply(i))))
        .collect(Collectors.joining());
  }

  /// Routers on nodes of two releases must send a key to the same routee.
  @Test
  void keysHaveTheMembersOfRelease14() {
    assertEquals("1220303033322310303112020321220311310331", membersOf(i -> "order-" + i));
    assertEquals("3002120032031330311022210230032132033233", membersOf(i -> i));
  }
}
