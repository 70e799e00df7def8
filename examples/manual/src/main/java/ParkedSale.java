import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Restart;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Retries;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

sealed interface Order {
  record Place(String item) implements Order {}
}

sealed interface Ledger {
  record Sale(String item) implements Ledger {}
}

final Map<String, Integer> prices = new ConcurrentHashMap<>();
final CountDownLatch delivered = new CountDownLatch(1); // only lets main wait

Actor<Ledger> ledger() {
  return Actor.stateful(
      () -> 0,
      (cents, message, ctx) ->
          switch (message) {
            case Ledger.Sale(String item) -> {
              if (!prices.containsKey(item)) {
                throw new IllegalStateException("no price for " + item);
              }
              IO.println("Booked: " + item);
              delivered.countDown();
              yield cents + prices.get(item);
            }
          });
}

final ActorType<Ledger> ledgers =
    ActorType.of("ledger", Ledger.class, () -> ledger().supervised(Restart.always()))
        .withState(Integer.class)
        .durable()
        .withRetries(new Retries(3, Backoff.fixed(Duration.ofMillis(100))));

final ActorType<Order> orders =
    ActorType.stateful(
            "order",
            Order.class,
            String.class,
            () -> "",
            (_, message, ctx) ->
                switch (message) {
                  case Order.Place(String item) -> {
                    ctx.system().actor(ledgers, "shop").send(new Ledger.Sale(item)); // is stored
                    yield item;
                  }
                })
        .durable();

void main() throws InterruptedException {
  var store = Stores.sqlite(Path.of("sales.db"));
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(store).withTypes(orders, ledgers))) {
    system.actor(orders, "4711").send(new Order.Place("tea"));

    ParkedWork parked = system.parkedWork();
    while (parked.count() == 0) {
      Thread.sleep(50);
    }
    ParkedWork.Item item = parked.list(10).getFirst();
    IO.println("Parked after " + item.attempts() + " attempts: " + item.error());

    prices.put("tea", 250);
    parked.retry(item.id());
    delivered.await();
  }
}
