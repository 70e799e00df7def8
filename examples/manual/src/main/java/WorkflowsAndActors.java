import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.durable.ValueType;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

sealed interface Account {}

record Withdraw(int cents) implements Account, Request<Account, Integer> {}

final ActorType<Account> accounts =
    ActorType.stateful("account", Account.class, Integer.class, () -> 100, this::book).durable();

int book(int balance, Account message, Context<Account> ctx) {
  return switch (message) {
    case Withdraw withdraw -> {
      ctx.reply(withdraw, balance - withdraw.cents());
      yield balance - withdraw.cents();
    }
  };
}

List<String> findItems(String customer) {
  return List.of("tea for " + customer);
}

String checkOut(String customer, Workflow flow) {
  List<String> items =
      flow.step("find items", ValueType.listOf(String.class), _ -> findItems(customer));
  int balance = flow.ask("pay", accounts, customer, new Withdraw(80));
  return items + ", " + balance + " cents left";
}

final WorkflowType<String, String> checkouts =
    WorkflowType.resilient("checkout", String.class, String.class, this::checkOut);

final CountDownLatch ended = new CountDownLatch(1);

sealed interface OrderMessage {}

record Place(String order, String customer) implements OrderMessage {}

record CheckedOut(Outcome<String> outcome) implements OrderMessage {}

String handle(String status, OrderMessage message, Context<OrderMessage> ctx) {
  return switch (message) {
    case Place(String order, String customer) -> {
      checkouts.start(ctx, order, customer, CheckedOut::new);
      yield "placed";
    }
    case CheckedOut(Outcome<String> outcome) ->
        outcome.result().orElse("not completed: " + outcome.status());
  };
}

String report(String status, OrderMessage message, Context<OrderMessage> ctx) {
  String next = handle(status, message, ctx);
  IO.println(next);
  if (message instanceof CheckedOut) {
    ended.countDown();
  }
  return next;
}

void main() throws InterruptedException {
  var orders =
      ActorType.stateful("order", OrderMessage.class, String.class, () -> "new", this::report)
          .durable();
  try (var system =
      ActorSystem.create(
          "shop",
          s -> s.withStore(new MemoryStore()).withTypes(accounts, orders, checkouts.actors()))) {
    system.actor(orders, "4711").send(new Place("4711", "ada"));
    ended.await();
    IO.println(checkouts.on(system, "4711").result(Duration.ofMinutes(1)));
  }
}
