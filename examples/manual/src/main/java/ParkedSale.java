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

record Place(String item) {}

record Sale(String item) {}

final Map<String, Integer> prices = new ConcurrentHashMap<>();
final CountDownLatch delivered = new CountDownLatch(1); // only lets main wait

Actor<Sale> ledger() {
  return Actor.stateful(
      () -> 0,
      (cents, sale, ctx) -> {
        if (!prices.containsKey(sale.item())) {
          throw new IllegalStateException("no price for " + sale.item());
        }
        IO.println("Booked: " + sale.item());
        delivered.countDown();
        return cents + prices.get(sale.item());
      });
}

final ActorType<Sale> ledgers =
    ActorType.of("ledger", Sale.class, () -> ledger().supervised(Restart.always()))
        .withState(Integer.class)
        .durable()
        .withRetries(new Retries(3, Backoff.fixed(Duration.ofMillis(100))));

final ActorType<Place> orders =
    ActorType.stateful(
            "order",
            Place.class,
            String.class,
            () -> "",
            (_, place, ctx) -> {
              ctx.system().actor(ledgers, "shop").send(new Sale(place.item())); // is stored
              return place.item();
            })
        .durable();

void main() throws InterruptedException {
  var store = Stores.sqlite(Path.of("sales.db"));
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(store).withTypes(orders, ledgers))) {
    system.actor(orders, "4711").send(new Place("tea"));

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
