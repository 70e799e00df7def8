package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.Trial;
import dev.talma.workflow.NothingToUndoException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/// The durable transfer and the workflow that the javadoc teaches. Users copy them, so they have to
/// survive crashes and lost answers. [DocumentationTest] compares the code with the javadoc.
class FirstWeekSnippetsTest {
  private static final Simulation BAD_DAYS = Simulation.defaults().withSeeds(10);

  record FeeFor(long cents) implements Request<FeeFor, Long> {}

  static final ActorType<FeeFor> TARIFF =
      ActorType.statefulFrom(
              "tariff",
              FeeFor.class,
              Long.class,
              2L,
              (fee, request, ctx) -> {
                ctx.reply(request, fee);
                return fee;
              })
          .durable();

  sealed interface Account {
    record Transfer(String to, long cents) implements Account, Request<Account, Boolean> {}

    record Credit(long cents) implements Account, Request<Account, Long> {}

    ActorType<Account> TYPE =
        ActorType.statefulFrom("account", Account.class, Long.class, 0L, Account::handle).durable();

    private static long handle(long balance, Account message, Context<Account> ctx) {
      return switch (message) {
        case Transfer transfer -> {
          ActorSystem system = ctx.system();
          long cents = transfer.cents();
          long fee = system.actor(TARIFF, "eu").ask(new FeeFor(cents)); // ask before any change
          boolean isCovered = cents > 0 && cents <= balance - fee;
          if (isCovered) { // these messages are stored in one commit with the debit
            system.actor(TYPE, transfer.to()).send(new Credit(cents));
            system.actor(TYPE, "fees").send(new Credit(fee));
          }
          ctx.reply(transfer, isCovered);
          yield isCovered ? balance - cents - fee : balance;
        }
        case Credit credit -> {
          ctx.reply(credit, balance + credit.cents());
          yield balance + credit.cents();
        }
      };
    }
  }

  static ActorSystem bank(DataSource pool) {
    ActorSystem system =
        ActorSystem.create(
            "bank", s -> s.withStore(Stores.postgres(pool)).withTypes(Account.TYPE, TARIFF));
    return system;
  }

  static boolean transfer(ActorSystem system, String orderNumber) {
    ActorRef<Account> ada = system.actor(Account.TYPE, "ada");
    boolean isPaid = ada.askOnce("pay-" + orderNumber, new Account.Transfer("bob", 80));
    return isPaid;
  }

  @Test
  void transferPaysItsAmountAndItsFeeOnce() {
    BAD_DAYS.check(trial -> {
      trial.start(new MemoryStore(), Account.TYPE, TARIFF);
      trial.request(s -> s.actor(Account.TYPE, "ada").askOnce("in", new Account.Credit(100)));
      assertEquals(true, trial.request(s -> transfer(s, "1")));
      assertEquals(false, trial.request(s -> transfer(s, "2")));
      ActorSystem system = trial.settle();
      assertEquals(
          List.of(18L, 80L, 2L),
          List.of(balance(system, "ada"), balance(system, "bob"), balance(system, "fees")));
    });
  }

  private static long balance(ActorSystem system, String name) {
    return system.actor(Account.TYPE, name).ask(new Account.Credit(0));
  }

  /// Each method takes effect once for each key.
  public interface Shop {
    boolean charge(String key, long cents) throws IOException;

    boolean refund(String key, String chargeKey) throws IOException;

    String ship(String key, String item) throws IOException;
  }

  record Order(String item, long cents) {}

  record Approval(String by) {}

  static WorkflowType<Order, String> checkoutType(Shop shop) {
    return WorkflowType.resilient(
            "checkout", Order.class, String.class, (order, flow) -> checkOut(order, flow, shop))
        .withMessages(Approval.class);
  }

  static String checkOut(Order order, Workflow flow, Shop shop) {
    flow.run(
        "charge",
        key -> { // the idempotency key, which is the same in each attempt
          if (!shop.charge(key, order.cents())) {
            throw new StepRejectedException("the card was declined"); // no retry
          }
        },
        StepOptions.undo((key, _) -> { // also runs if the answer to the charge was lost
          if (!shop.refund(key, flow.attempt().stepKey())) { // the key of the charge
            throw new NothingToUndoException("no such charge");
          }
        }));
    if (flow.receive(Approval.class, Duration.ofDays(3)).isEmpty()) { // waits for a signal
      throw new WorkflowFailedException("nobody approved the order"); // runs the refund
    }
    flow.pivot("approved"); // from here on, no cancellation and no refund
    return flow.step("ship", String.class, key -> shop.ship(key, order.item()));
  }

  static ActorSystem shop(DataSource pool, Shop shop) {
    WorkflowType<Order, String> checkout = checkoutType(shop);
    ActorSystem system =
        ActorSystem.create(
            "shop", s -> s.withStore(Stores.postgres(pool)).withTypes(checkout.actors()));
    checkout.on(system, "order-4711").start(new Order("book", 80));
    return system;
  }

  @Test
  void approvedOrderIsChargedAndShipped() {
    FakeShop shop = new FakeShop();
    WorkflowType<Order, String> checkout = checkoutType(shop);
    try (TestSystem system =
        TestSystem.create(
            "shop",
            t -> t.withSystem(s -> s.withStore(new MemoryStore()).withTypes(checkout.actors())))) {
      WorkflowHandle<Order, String> order = checkout.on(system, "order-4711");
      order.start(new Order("book", 80)); // returns when the start is stored
      order.deliver("approval-1", new Approval("ada")); // a signal, with its id
      String parcel = order.result(Duration.ofSeconds(30));
      assertEquals("parcel with book", parcel);
      assertEquals(List.of(true), List.copyOf(shop.isPaid.values()));
    }
  }

  @Test
  void orderWithoutApprovalIsRefunded() {
    BAD_DAYS.check(FirstWeekSnippetsTest::waitInVain);
  }

  private static void waitInVain(Trial trial) {
    FakeShop shop = new FakeShop();
    WorkflowType<Order, String> checkout = checkoutType(trial.service(Shop.class, shop));
    trial.start(new MemoryStore(), checkout.actors());
    trial.request(s -> checkout.on(s, "1").start(new Order("book", 80)));
    assertEquals(Phase.FAILED, checkout.on(trial.settle(), "1").status().phase());
    assertEquals(List.of(false), List.copyOf(shop.isPaid.values()));
  }

  private static final class FakeShop implements Shop {
    final Map<String, Boolean> isPaid = new ConcurrentHashMap<>();

    @Override
    public boolean charge(String key, long cents) {
      isPaid.putIfAbsent(key, true);
      return true;
    }

    @Override
    public boolean refund(String key, String chargeKey) {
      return isPaid.replace(chargeKey, false) != null;
    }

    @Override
    public String ship(String key, String item) {
      return "parcel with " + item;
    }
  }
}
