package dev.talma.examples.practical;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.observer.Observer;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/// A shop that is slow, for three reasons. The page of the observer shows them. The program runs
/// until Ctrl-C, or for the given number of seconds.
///
/// In a cluster: not as named actors, because a move would drop the backlogs of the children.
final class SlowShop {
  private static final Duration SOON = Duration.ofMillis(10);

  record Payment(int cents) {}

  record Sale(int article) {}

  record GetStock(int article) implements Request<GetStock, Integer> {}

  record GetPrice(int article) implements Request<GetPrice, Integer> {}

  record Order(int article) {}

  static final ActorType<GetStock> STOCK = ActorType.of("stock", GetStock.class, () -> stock());
  static final ActorType<GetPrice> PRICES = ActorType.of("prices", GetPrice.class, () -> prices());

  /// Sends each payment to a bank, which does not answer.
  static Actor<Payment> payments() {
    CountDownLatch answer = new CountDownLatch(1);
    return Actor.handler(() -> (_, _) -> answer.await());
  }

  /// Writes a report about each sale, which takes a while.
  static Actor<Sale> reports() {
    return Actor.handler(() -> (_, _) -> Thread.sleep(SOON));
  }

  /// Counts an article. Cheap articles are not counted.
  static Actor<GetStock> stock() {
    return Actor.handler(() ->
        (get, ctx) -> {
          int price = ctx.system().actor(PRICES, "all").ask(new GetPrice(get.article()));
          ctx.reply(get, price > 5 ? 12 : 0);
        });
  }

  /// Knows the prices. An article costs more if only a few are left.
  static Actor<GetPrice> prices() {
    return Actor.handler(() ->
        (get, ctx) -> {
          int left = ctx.system().actor(STOCK, "all").ask(new GetStock(get.article()));
          ctx.reply(get, left < 10 ? 8 : 6);
        });
  }

  /// Takes orders, and passes each one on.
  static Actor<Order> orders() {
    return (mailbox, ctx) -> {
      ActorRef<Payment> payments = ctx.spawn("payments", payments());
      ActorRef<Sale> reports = ctx.spawn("reports", reports());
      ctx.scheduleEvery(new Order(4711), SOON);
      for (Order order : mailbox) {
        payments.send(new Payment(order.article()));
        for (int copy = 0; copy < 10; copy++) {
          reports.send(new Sale(order.article()));
        }
      }
    };
  }

  static void main(String... args) throws InterruptedException {
    System.setProperty("talma.log", "off"); // the page shows the crashes
    try (var system = ActorSystem.create("shop")) {
      for (int i = 0; i < 1_000; i++) {
        system.spawn("customer-" + i, Actor.<Order>handler(() -> (_, _) -> {}));
      }
      system.spawn("orders", orders());
      String hint = "Look at " + Observer.open(system).address();
      IO.println("What makes this shop slow? " + hint);
      long end = args.length == 0 ? Long.MAX_VALUE : Long.parseLong(args[0]);
      for (long second = 0; second < end; second++) {
        try {
          system.actor(STOCK, "all").ask(new GetStock(4711));
        } catch (AskException e) {
          IO.println("Nobody knows how many articles are left. " + hint);
        }
        Thread.sleep(Duration.ofSeconds(1));
      }
      system.terminate(); // close() alone would wait for the whole backlog
    }
  }

  private SlowShop() {}
}
