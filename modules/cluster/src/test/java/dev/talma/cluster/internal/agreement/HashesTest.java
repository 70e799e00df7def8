package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HashesTest {
  /// Nodes of two releases must agree on the owner of each actor.
  @Test
  void hashesHaveTheValuesOfRelease14() {
    assertEquals(0xC3817C016BA4FF30L, Hashes.of(""));
    assertEquals(0x94A9D40986DA123DL, Hashes.of("node-1"));
    assertEquals(0x9994D43EBFED0061L, Hashes.of("order", "Łódź-7"));
    assertEquals(0xC1F78454C9DCBA26L, Hashes.of(-1, 127));
  }
}
