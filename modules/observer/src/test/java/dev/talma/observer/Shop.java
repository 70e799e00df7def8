package dev.talma.observer;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.SystemSettings;
import dev.talma.cron.Cron;
import dev.talma.durable.Retries;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.testkit.Await;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;

/// A program whose orders can be cancelled too late or abandoned, and whose ledgers park each sale.
final class Shop implements AutoCloseable {
  record Approved(String by, List<String> tags) {}

  /// The steps at the depot wait for this.
  final CompletableFuture<Void> depot = new CompletableFuture<>();

  private final Set<String> atDepot = ConcurrentHashMap.newKeySet();
  private final Limit dock = Limit.of("dock").withMaxRunning(2);

  private final WorkflowType<String, String> shipments =
      WorkflowType.resilient(
          "shipment",
          String.class,
          String.class,
          (_, flow) -> {
            flow.sleep("travel", Duration.ofDays(9));
            return "shipped";
          });

  final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order)
          .withMessages(Approved.class)
          .withOperatorMessages(Approved.class);

  private final ActorType<String> ledgers =
      ActorType.statefulFrom("ledger", String.class, Integer.class, 0, Shop::book)
          .durable()
          .withRetries(new Retries(1, Backoff.fixed(Duration.ofMillis(1))));

  private final ActorType<String> carts =
      ActorType.statefulFrom("cart", String.class, Integer.class, 0, this::sell).durable();

  /// Approves the order that a message names.
  final ActorType<String> hooks =
      ActorType.statefulFrom("hook", String.class, Integer.class, 0, this::approve).durable();

  final ActorSystem system;
  final StoreAdmin store;

  Shop(Store stored, UnaryOperator<SystemSettings> configure) {
    var report =
        Cron.of("30 2 29 2 *", ZoneId.of("Europe/Berlin"))
            .job(
                "report",
                (_, _) -> {
                  throw new IllegalStateException("no printer");
                });
    system =
        ActorSystem.create(
            "shop",
            s ->
                configure
                    .apply(s.withStore(stored))
                    .withTypes(
                        orders.actors(),
                        shipments.actors(),
                        ledgers,
                        carts,
                        hooks,
                        report,
                        dock.actors()));
    store = stored.admin().orElseThrow();
  }

  private String order(String kind, Workflow flow) {
    String name = flow.name();
    flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> {}));
    switch (kind) {
      case "last step" -> flow.run("store", _ -> store(name));
      case "parallel" -> flow.async("insure", String.class, _ -> store(name)).get();
      case "child" ->
          flow.child(shipments, name, "box", StepOptions.<String>undo((_, _) -> {})).get();
      case "pivot" -> {
        flow.pivot("sent");
        flow.receive(Approved.class);
      }
      case "limit" -> flow.run("load", _ -> {}, StepOptions.limit(dock));
      case "signal" -> flow.receive(Approved.class);
      default -> {}
    }
    return kind;
  }

  private String store(String order) throws InterruptedException, ExecutionException {
    atDepot.add(order);
    depot.get();
    return "shelf";
  }

  private static Integer book(Integer sales, String item, Context<String> ctx) {
    throw new IllegalStateException("no price for " + item);
  }

  private Integer approve(Integer calls, String order, Context<String> ctx) {
    orders.deliver(ctx, order, "hook-7", new Approved("ada", List.of()));
    return calls + 1;
  }

  private Integer sell(Integer items, String item, Context<String> ctx) {
    ctx.system().actor(ledgers, item).send(item);
    return items + 1;
  }

  /// Starts an order, and returns when it is at its long call.
  void start(String name, String kind) {
    var _ = orders.on(system, name).start(kind);
    if (kind.equals("last step") || kind.equals("parallel")) {
      Await.until(name + " is at the depot", () -> atDepot.contains(name));
    } else {
      await(name, kind.equals("limit") || kind.equals("short") ? Phase.DONE : Phase.WAITING);
    }
  }

  void await(String name, Phase phase) {
    Await.until(name + " is " + phase, () -> orders.on(system, name).status().phase() == phase);
  }

  /// Lets the cart `c-ITEM` send a sale to the ledger `ITEM`, and waits until these sales are parked.
  void parkSales(List<String> items) {
    int before = store.parkedAfter("", 100).size();
    items.forEach(item -> system.actor(carts, "c-" + item).send(item));
    Await.until(
        "the sales are parked", () -> store.parkedAfter("", 100).size() == before + items.size());
  }

  @Override
  public void close() {
    depot.complete(null);
    system.close();
  }
}
