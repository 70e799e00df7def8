package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.RequestFailedException;
import dev.talma.TargetStoppedException;
import dev.talma.examples.practical.CacheTtl.Cache;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class CacheTtlTest {
  private static final Cache.Get GET = new Cache.Get("ada");
  private final AtomicInteger loads = new AtomicInteger();

  private ActorRef<Cache> cache(TestSystem system, Gate database) {
    return system.spawn(
        CacheTtl.cache(
            key -> {
              database.pass();
              return key + loads.incrementAndGet();
            },
            _ -> {}));
  }

  @Test
  void callersShareALoadEvenIfTheFirstCallerLeaves(TestSystem system, Gate database) {
    var cache = cache(system, database);
    var first = cache.askAsync(GET);
    database.awaitArrival();
    var second = cache.askAsync(GET);
    first.cancel(true);
    database.open();
    assertEquals("ada1", second.join());
    system.settle();
    assertEquals(1, loads.get());
  }

  @Test
  void hangingLoadIsInterruptedAndItsKeyLoadsAgain(TestSystem system, Gate database) {
    var cache = cache(system, database);
    var reply = cache.askAsync(GET, Duration.ofMinutes(1));
    database.awaitArrival();
    system.time().advance(CacheTtl.LOAD_TIMEOUT); // system.advance would wait for the load
    system.settle();
    system.await("the load has ended", () -> reply.isDone() && database.waiting() == 0);
    assertInstanceOf(TimeoutException.class, reply.exceptionNow().getCause());
    database.open();
    assertEquals("ada1", cache.ask(GET));
  }

  @Test
  void failuresAndNullsAreNotCached(TestSystem system) {
    CacheTtl.Loader loader =
        _ ->
            switch (loads.incrementAndGet()) {
              case 1 -> throw new IOException("connection reset");
              case 2 -> null;
              default -> "value";
            };
    var cache = system.spawn(CacheTtl.cache(loader, _ -> {}));
    assertThrows(NullPointerException.class, () -> new Cache.Get(null));
    assertThrows(RequestFailedException.class, () -> cache.ask(GET));
    assertThrows(RequestFailedException.class, () -> cache.ask(GET));
    assertEquals("value", cache.ask(GET));
  }

  @Test
  void valueExpiresEvenIfTheListenerThrows(TestSystem system) {
    var cache =
        system.spawn(
            CacheTtl.cache(
                key -> key + loads.incrementAndGet(),
                _ -> {
                  throw new IllegalStateException("a bug");
                }));
    assertEquals("ada1", cache.ask(GET));
    assertEquals("ada1", cache.ask(GET));
    system.advance(CacheTtl.TIME_TO_LIVE);
    system.crashes().expect(cache, IllegalStateException.class);
    assertEquals("ada2", cache.ask(GET));
  }

  @Test
  void stopEndsTheLoadsAndFailsTheirCallers(TestSystem system, Gate database) {
    var cache = cache(system, database);
    var reply = cache.askAsync(GET);
    database.awaitArrival();
    cache.stop();
    system.await("the load has ended", () -> reply.isDone() && database.waiting() == 0);
    assertInstanceOf(TargetStoppedException.class, reply.exceptionNow());
  }
}
