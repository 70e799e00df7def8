package dev.talma.actors.patterns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.otp.ParallelOptions;
import dev.talma.otp.Task;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The caller reads the source of a stream of tasks, so the source has its transaction and tenant.
class StreamSourceThreadTest {
  private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "none");

  @Test
  void unorderedStreamReadsItsSourceWithTheCallersThreadLocals() {
    List<String> tenants = new CopyOnWriteArrayList<>();
    Iterable<String> source = () -> Stream.generate(TENANT::get).limit(20).iterator();
    TENANT.set("acme");
    try (var system = ActorSystem.create("import");
        var results =
            Task.asyncStream(
                system, source, ParallelOptions.limit(4).withoutOrder(), tenants::add)) {
      assertEquals(20, results.toList().size());
    } finally {
      TENANT.remove();
    }
    assertEquals(Collections.nCopies(20, "acme"), tenants);
  }
}
