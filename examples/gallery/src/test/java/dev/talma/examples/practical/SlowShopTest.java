package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.AskDeadlockException;
import dev.talma.AskException;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The faults of this shop are intended, so these tests check that the faults are there.
@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class SlowShopTest {
  @Test
  void paymentsPileUpBehindTheBank(TestSystem system) {
    var payments = system.spawn(SlowShop.payments());
    payments.send(new SlowShop.Payment(1));
    payments.send(new SlowShop.Payment(2));
    system.await("the second payment waits", () -> payments.waiting() == 1);
    payments.kill();
    system.awaitStopped(payments);
  }

  @Test
  void stockAndPricesAskEachOther(TestSystem system) {
    system.crashes().tolerate(AskException.class);
    var stock = system.actor(SlowShop.STOCK, "all");
    assertThrows(AskException.class, () -> stock.ask(new SlowShop.GetStock(4711)));
    system.crashes().expect(AskDeadlockException.class);
  }
}
