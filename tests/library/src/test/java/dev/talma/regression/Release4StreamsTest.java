package dev.talma.regression;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.otp.ParallelOptions;
import dev.talma.otp.Task;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// In release 4, the caller reads the source of a stream. Release 5 read it in another thread, without
/// the caller's transaction and tenant.
class Release4StreamsTest {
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
