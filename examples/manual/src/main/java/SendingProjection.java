import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

sealed interface Product {
  record Sell(int pieces) implements Product, Request<Product, Done> {}
}

sealed interface Buyer {}

record Sold(int pieces) implements Buyer {}

final CountDownLatch received = new CountDownLatch(1);

void main() throws InterruptedException {
  var products =
      ActorType.stateful(
              "product",
              Product.class,
              Integer.class,
              () -> 100,
              (stock, message, ctx) ->
                  switch (message) {
                    case Product.Sell sell -> {
                      ctx.emit(new Sold(sell.pieces()));
                      ctx.reply(sell);
                      yield stock - sell.pieces();
                    }
                  })
          .durable()
          .withEvents(Sold.class);
  var buyers =
      ActorType.stateful(
              "buyer",
              Buyer.class,
              Integer.class,
              () -> 0,
              (missing, message, ctx) ->
                  switch (message) {
                    case Sold sold -> {
                      IO.println(
                          "Reorder " + (missing + sold.pieces()) + " of " + ctx.self().name());
                      received.countDown();
                      yield missing + sold.pieces();
                    }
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
    system.actor(products, "tea").ask(new Product.Sell(2));
    received.await();
  }
}
