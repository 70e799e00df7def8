package dev.talma.benchmarks.durable;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.Stores;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.postgresql.ds.PGSimpleDataSource;

/// A shop on Talma, with the default settings. It needs only the API of the last release, and it
/// shows only interfaces of the JDK. So [ShopProbe] can load it a second time, with
/// the jars of another version.
public final class TalmaShop implements BiConsumer<String, String>, AutoCloseable {
  /// The operation that uses all parts of the shop.
  static final String VISIT = "visit";

  /// The operation that DBOS can run, too: a workflow with a step, a signal and a child.
  static final String ORDER = "order";

  /// How many products, accounts and ledgers there are. They stay loaded.
  private static final int LOADED = 200;

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /// Adds 1 to a cart, a product or an account.
  public record Add() implements Request<Add, Integer> {}

  /// A payment, as an event and as a stored message.
  ///
  /// @param number counts the payments of the account
  public record Paid(int number) {}

  private static final ActorType<Add> PRODUCT = counter("product");
  private static final ActorType<Add> CART = counter("cart").withIdleTimeout(Duration.ofSeconds(1));

  private static final ActorType<Paid> LEDGER =
      ActorType.of(
              "ledger",
              Paid.class,
              () -> Actor.<Paid, Integer>stateful(() -> 0, (n, _, _) -> n + 1))
          .withState(Integer.class)
          .durable();

  private static final ActorType<Add> ACCOUNT =
      ActorType.of(
              "account",
              Add.class,
              name ->
                  Actor.<Add, Integer>stateful(
                      () -> 0,
                      (count, add, ctx) -> {
                        ctx.emit(new Paid(count + 1));
                        ctx.system().actor(LEDGER, name).send(new Paid(count + 1));
                        ctx.reply(add, count + 1);
                        return count + 1;
                      }))
          .withState(Integer.class)
          .durable()
          .withEvents(Paid.class);

  private final WorkflowType<String, String> shipments;
  private final WorkflowType<String, String> orders;
  private final ActorSystem system;

  /// Starts the shop.
  ///
  /// @param url leads to an empty schema
  public TalmaShop(String url) {
    shipments = WorkflowType.resilient("shipment", String.class, String.class, TalmaShop::ship);
    orders =
        WorkflowType.resilient("order", String.class, String.class, this::sell)
            .withMessages(String.class);
    var source = new PGSimpleDataSource();
    source.setUrl(url);
    system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.postgres(source))
                    .withAskTimeout(PATIENCE)
                    .withTypes(
                        PRODUCT, CART, LEDGER, ACCOUNT, shipments.actors(), orders.actors()));
  }

  private static String ship(String input, Workflow flow) {
    String packed = flow.step("pack", String.class, _ -> input + "+");
    return flow.step("send", String.class, _ -> packed + "+");
  }

  /// @param product names the product to reserve. It is empty for none
  private String sell(String product, Workflow flow) {
    if (!product.isEmpty()) {
      int _ = flow.ask("reserve", PRODUCT, product, new Add());
    }
    String priced = flow.step("price", String.class, _ -> "+");
    String parcel = flow.receive(String.class) + priced;
    return flow.child(shipments, flow.name(), parcel, StepOptions.independent()).get();
  }

  private static ActorType<Add> counter(String name) {
    return ActorType.of(
            name,
            Add.class,
            () ->
                Actor.<Add, Integer>stateful(
                    () -> 0,
                    (count, add, ctx) -> {
                      ctx.reply(add, count + 1);
                      return count + 1;
                    }))
        .withState(Integer.class)
        .durable();
  }

  /// Runs an operation to its stored result.
  ///
  /// @param operation `visit` or `order`
  /// @param name is new for each call
  @Override
  public void accept(String operation, String name) {
    if (operation.equals(ORDER)) {
      order(name, "");
      return;
    }
    String loaded = Integer.toString(Math.floorMod(name.hashCode(), LOADED));
    int _ = system.actor(PRODUCT, loaded).ask(new Add());
    int _ = system.actor(CART, name).ask(new Add());
    int _ = system.actor(ACCOUNT, loaded).askOnce(name, new Add());
    order(name, loaded);
  }

  private void order(String name, String product) {
    var order = orders.on(system, name).start(product);
    order.deliver("payment", name);
    String result = order.result(PATIENCE);
    if (!result.equals(name + "+++")) {
      throw new IllegalStateException(name + " has the result " + result);
    }
  }

  @Override
  public void close() {
    system.close();
  }
}
