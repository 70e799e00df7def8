package dev.talma.micrometer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.logging.LoggingMeterRegistry;
import io.micrometer.core.instrument.logging.LoggingRegistryConfig;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class PushingRegistryTest {
  @Test
  void lastIntervalIsPushedAfterTheSystemHasClosed() {
    List<String> lines = new CopyOnWriteArrayList<>();
    var registry =
        new LoggingMeterRegistry(LoggingRegistryConfig.DEFAULT, new MockClock(), lines::add);
    try (var system = ActorSystem.create("shop", s -> s.withMetrics(new TalmaMetrics(registry)))) {
      system.spawn(Actor.<String>handler(() -> (_, _) -> {})).send("hello");
    }
    registry.close();
    assertTrue(
        lines.stream().anyMatch(it -> it.startsWith("talma.messages.handled")), lines::toString);
  }
}
