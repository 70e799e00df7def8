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

void main() throws InterruptedException {
  var products =
      ActorType.stateful(
              "product",
              Sell.class,
              Integer.class,
              () -> 100,
              (stock, sell, ctx) -> {
                ctx.emit(new Sold(sell.pieces()));
                ctx.reply(sell);
                return stock - sell.pieces();
              })
          .durable()
          .withEvents(Sold.class);
  var buyers =
      ActorType.stateful(
              "buyer",
              Sold.class,
              Integer.class,
              () -> 0,
              (missing, sold, ctx) -> {
                IO.println("Reorder " + (missing + sold.pieces()) + " of " + ctx.self().name());
                received.countDown();
                return missing + sold.pieces();
              })
          .durable();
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
