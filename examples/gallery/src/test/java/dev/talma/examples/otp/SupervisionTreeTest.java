package dev.talma.examples.otp;

import static dev.talma.examples.otp.SupervisionTree.DB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.GenServer;
import dev.talma.otp.Supervisor;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class SupervisionTreeTest {
  @Test
  void lossOfTheCacheRestartsOnlyThePartsThatNeedIt(TestSystem system) {
    var shop = Supervisor.start(system, "shop", SupervisionTree.shop(DB));
    var pool = part(system, "db/pool");
    var index = part(system, "db/index");
    part(system, "db/cache").kill();
    system.settle();
    assertTrue(pool.isAlive());
    assertNotEquals(index, part(system, "db/index"));

    GenServer.stop(shop);
    assertEquals(List.of(), system.snapshot().children());
  }

  @Test
  void shopOutlastsAnOutageOfItsDatabase(TestSystem system) {
    system.crashes().tolerateAll();
    var isDown = new AtomicBoolean();
    ChildSpec<String> pool =
        ChildSpec.server(
            "pool",
            () -> {
              if (isDown.get()) {
                throw new IllegalStateException("no connection");
              }
              return new SupervisionTree.Part();
            });
    var _ = Supervisor.start(system, "shop", SupervisionTree.shop(SupervisionTree.db(pool)));
    var printer = part(system, "till/printer");

    isDown.set(true);
    part(system, "db/pool").kill();
    system.advance(Duration.ofMinutes(1));
    assertEquals(Optional.empty(), system.find("/shop/db/index"));

    isDown.set(false);
    system.advance(Duration.ofSeconds(15));
    assertTrue(part(system, "db/index").isAlive());
    assertTrue(printer.isAlive());
  }

  private static ActorRef<?> part(TestSystem system, String path) {
    return system.find("/shop/" + path).orElseThrow();
  }
}
