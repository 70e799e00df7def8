package dev.talma.examples.patterns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.TargetStoppedException;
import dev.talma.examples.patterns.Routers.Print;
import dev.talma.routing.Routing;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class RoutersTest {
  @Test
  void badPageFailsAloneAndTheCustomerKeepsThePrinter(TestSystem system) {
    var pool = system.spawn(Routers.pool(Routers.printer(), Routing.byKey(Print::customer)));
    String printer = pool.ask(new Print("ada", 12));
    assertThrows(TargetStoppedException.class, () -> pool.ask(new Print("ada", 13)));
    system.crashes().expect(IllegalStateException.class);
    assertThrows(NullPointerException.class, () -> pool.ask(new Print(null, 1)));
    assertEquals(printer, pool.ask(new Print("ada", 14)));
  }

  @Test
  void stoppedPoolPrintsAllGoodPagesOfItsBacklog(TestSystem system, Gate paper) {
    system.crashes().tolerate(IllegalStateException.class);
    var pool = system.spawn(Routers.pool(slowPrinter(paper), Routing.roundRobin()));
    var printed =
        IntStream.rangeClosed(1, 40)
            .mapToObj(page -> pool.askAsync(new Print("ada", page)).handle((_, e) -> e == null))
            .toList();
    pool.stop();
    system.await("the pool waits for its workers", pool::isEnding);
    paper.open();
    assertEquals(37, printed.stream().filter(CompletableFuture::join).count());
    system.awaitStopped(pool);
  }

  @Test
  void stalledPoolAcceptsOnlyALimitedBacklog(TestSystem system, Gate paper) {
    var pool = system.spawn(Routers.pool(slowPrinter(paper), Routing.roundRobin()));
    assertFalse(IntStream.range(0, 2_000).allMatch(_ -> pool.trySend(new Print("ada", 1))));
  }

  /// Each thirteenth page jams.
  private static Actor<Print> slowPrinter(Gate paper) {
    return Actor.handler(() ->
        (print, ctx) -> {
          paper.pass();
          if (print.page() % 13 == 0) {
            throw new IllegalStateException("jam");
          }
          ctx.reply(print, "printed");
        });
  }
}
