import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

record Sell(int pieces) implements Request<Sell, Done> {}

record Sold(int pieces) {}

final CountDownLatch received = new CountDownLatch(1);

Actor<Sell> product() {
  return Actor.stateful(
      () -> 100,
      (stock, sell, ctx) -> {
        ctx.emit(new Sold(sell.pieces()));
        ctx.reply(sell);
        return stock - sell.pieces();
      });
}

Actor<Sold> buyer() {
  return Actor.stateful(
      () -> 0,
      (missing, sold, ctx) -> {
        IO.println("Reorder " + (missing + sold.pieces()) + " of " + ctx.self().name());
        received.countDown();
        return missing + sold.pieces();
      });
}

void main() throws InterruptedException {
  var products =
      ActorType.of("product", Sell.class, () -> product())
          .withState(Integer.class)
          .durable()
          .withEvents(Sold.class);
  var buyers = ActorType.of("buyer", Sold.class, () -> buyer()).withState(Integer.class).durable();
  var reorders =
      Projection.sending(
          "reorders",
          products,
          Sold.class,
          (event, ctx) -> ctx.system().actor(buyers, event.name()).send(event.value()));
  var store = Stores.sqlite(Path.of("reorders.db"));
  try (var system =
      ActorSystem.create(
          "shop", s -> s.withStore(store).withTypes(products, buyers, reorders.actors()))) {
    system.actor(products, "tea").ask(new Sell(2));
    received.await();
  }
}
