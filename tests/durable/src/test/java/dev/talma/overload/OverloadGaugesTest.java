package dev.talma.overload;

import dev.talma.ActorSystem;
import dev.talma.observation.Gauge;
import dev.talma.spi.Metrics;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OverloadGaugesTest {
  private final Map<Gauge, DoubleSupplier> gauges = new ConcurrentHashMap<>();

  @Test
  @Tag("long")
  @Tag("OV-5")
  void gaugesRiseWhileACallWaitsInTheInboxAndFallAfterwards() {
    var begun = new AtomicBoolean();
    var supplier = new CountDownLatch(1);
    var jobs =
        new Jobs(
            Jobs.Source.TRANSACTION,
            false,
            (_, _) -> {
              begun.set(true);
              supplier.await();
            });
    Metrics metrics = _ -> gaugesOf(jobs.actors.name());
    try (var system =
        ActorSystem.create(
            "busy",
            s -> s.withStore(new MemoryStore()).withMetrics(metrics).withTypes(jobs.actors))) {
      try {
        jobs.submit(system, List.of("a"));
        Await.until("the first call blocks", begun::get);
        jobs.submit(system, List.of("a"));
        Await.until("both have risen", () -> value(Gauge.INBOX_AGE) > 2 && value(Gauge.BEHIND) > 0);
      } finally {
        supplier.countDown();
      }
      Await.until(
          "both have fallen", () -> value(Gauge.INBOX_AGE) == 0 && value(Gauge.BEHIND) == 0);
    }
  }

  private double value(Gauge gauge) {
    return gauges.getOrDefault(gauge, () -> Double.NaN).getAsDouble();
  }

  private Metrics.Recorder gaugesOf(String type) {
    return (Metrics.Recorder)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Metrics.Recorder.class},
            (_, method, arguments) -> {
              if (method.getName().equals("gaugeStarted") && arguments[1].equals(type)) {
                gauges.put((Gauge) arguments[0], (DoubleSupplier) arguments[2]);
              }
              return null;
            });
  }
}
