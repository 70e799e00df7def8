package dev.talma.cluster.faults;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.cluster.Cluster;
import dev.talma.store.Stores;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedJoinTest {
  @Test
  void nodeThatDoesNotStartClosesItsStore(@TempDir Path folder) {
    Path file = folder.resolve("node.db");
    assertThrows(
        IllegalArgumentException.class,
        () ->
            Cluster.join(c ->
                c.withBind("0.0.0.0", 0) // this address needs TLS
                    .withSystem(s -> s.withStore(Stores.sqlite(file)))));
    assertDoesNotThrow(() -> Stores.sqlite(file).close());
  }
}
