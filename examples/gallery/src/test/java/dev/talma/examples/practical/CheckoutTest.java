package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.examples.practical.Checkout.Order;
import dev.talma.examples.practical.Checkout.Payment;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.testkit.junit.TalmaExtension;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CheckoutTest {
  private static final Order ORDER = new Order("Ada", 4_200);
  private final FakeShop shop = new FakeShop();
  private final MemoryStore store = new MemoryStore();

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test -> test.withVirtualTime().withSystem(s -> s.withStore(store)));

  @Test
  void cardIsChargedOnceAlthoughEachStepCrashes(TestSystem system) {
    var order = TestWorkflows.crashing(Checkout.type(shop)).on(system, "1").start(ORDER);
    assertEquals("parcel", TestWorkflows.finish(system, order));
    assertEquals(1, shop.charges.size());
    assertEquals(Set.of(), shop.refunds);
  }

  @Test
  void orderOutlastsAnOutage(TestSystem system) {
    shop.isDown = true;
    var order = Checkout.type(shop).on(system, "1").start(ORDER);
    system.advanceThrough(Duration.ofSeconds(30));
    shop.isDown = false;
    system.advanceThrough(Duration.ofMinutes(2));
    assertEquals("parcel", TestWorkflows.finish(system, order));
  }

  @Test
  void cancelledOrderIsRefunded(TestSystem system) {
    var order = Checkout.type(shop).on(system, "1").start(ORDER);
    assertEquals(Phase.WAITING, TestWorkflows.settle(system, order).phase());
    order.cancel();
    assertEquals(Phase.CANCELLED, TestWorkflows.settle(system, order).phase());
    assertEquals(1, shop.refunds.size());
  }

  @Test
  void orderWithARejectedAddressIsRefunded(TestSystem system) {
    shop.parcel = Optional.empty();
    var order = Checkout.type(shop).on(system, "1").start(ORDER);
    assertThrows(WorkflowFailedException.class, () -> TestWorkflows.finish(system, order));
    assertEquals(1, shop.refunds.size());
  }

  /// Books one charge for each idempotency key, which is also the id of the payment.
  static final class FakeShop implements Checkout.Shop {
    final Set<String> charges = ConcurrentHashMap.newKeySet();
    final Set<String> refunds = ConcurrentHashMap.newKeySet();
    volatile Optional<String> parcel = Optional.of("parcel");
    volatile boolean isDown;

    @Override
    public Optional<String> charge(String key, Order order) throws IOException {
      charges.add(key);
      if (isDown) {
        throw new IOException("the response is lost");
      }
      return Optional.of(key);
    }

    @Override
    public Optional<Payment> findPayment(String reference) {
      return Optional.of(reference)
          .filter(charges::contains)
          .map(id -> new Payment(id, refunds.contains(id)));
    }

    @Override
    public void refund(String key, String payment) {
      refunds.add(payment);
    }

    @Override
    public Optional<String> ship(String key, String payment) {
      return parcel;
    }

    @Override
    public Optional<String> findParcel(String payment) {
      return parcel;
    }

    @Override
    public void mail(String key, String parcel) {}
  }
}
