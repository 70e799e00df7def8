package dev.talma.actors.blocking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.otp.ParallelOptions;
import dev.talma.otp.Task;
import dev.talma.support.LoggedErrors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A program that streams a queue must learn why its results wait.
@Tag("long")
class BlockedSourceWarningTest {
  @Test
  void quietSourceThatHoldsAResultBackIsReported() {
    try (var log = new LoggedErrors("dev.talma.otp", Level.WARN);
        var system = ActorSystem.create("jobs")) {
      // The second item is the warning, so the source blocks until that is logged.
      Iterable<String> source =
          () ->
              Stream.of(false, true)
                  .map(blocks -> blocks ? log.next("has finished results") : "")
                  .iterator();
      var results =
          Task.asyncStream(system, source, ParallelOptions.limit(4).withoutOrder(), it -> it)
              .toList();
      assertEquals(2, results.size());
      assertTrue(results.toString().contains("withItemsReadByCaller(false)"), results::toString);
      assertTrue(results.toString().contains("BlockedSourceWarningTest"), results::toString);
    }
  }
}
