package dev.talma.postgres;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HashSet;
import org.junit.jupiter.api.Test;

class FreePortTest {
  /// Without a reservation, 500 random ports of 20,000 almost always contain a duplicate.
  @Test
  void noPortIsReturnedTwice() throws IOException {
    var ports = new HashSet<Integer>();
    for (int i = 0; i < 500; i++) {
      assertTrue(ports.add(FreePort.find()));
    }
  }
}
