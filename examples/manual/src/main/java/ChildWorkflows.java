import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;

interface Shop { // your client of the bank and the warehouse
  boolean charge(String key, String customer) throws IOException;

  void refund(String key, String chargeKey) throws IOException, NoSuchPaymentException;

  boolean reserve(String key, String customer) throws IOException;

  void release(String key, String reservationKey) throws IOException; // ignores an unknown key

  String ship(String key, String customer) throws IOException;
}

static final class NoSuchPaymentException extends Exception {}

static final class Orders {
  final WorkflowType<String, String> orders = type("order", this::order);
  final WorkflowType<String, String> payments = type("payment", this::pay);
  final WorkflowType<String, String> shipments = type("shipment", this::ship);
  final Shop shop;

  Orders(Shop shop) {
    this.shop = shop;
  }

  static WorkflowType<String, String> type(String name, Workflow.Body<String, String> function) {
    return WorkflowType.of(name, String.class, String.class, function)
        .strict()
        .withKeepTrying(Duration.ofHours(12)); // a child does not inherit this
  }

  String order(String customer, Workflow flow) {
    flow.child(
            payments,
            flow.name() + "-payment",
            customer,
            StepOptions.<String>undo(
                (key, chargeKey) -> {
                  if (chargeKey.isPresent()) {
                    refund(key, chargeKey.get());
                  }
                }))
        .get();
    flow.run(
        "reserve",
        key -> {
          if (!shop.reserve(key, customer)) {
            throw new StepRejectedException("sold out");
          }
        },
        StepOptions.undo((key, _) -> shop.release(key, flow.attempt().stepKey())));
    return flow.child(shipments, flow.name() + "-parcel", customer, StepOptions.pointOfNoReturn())
        .get();
  }

  String pay(String customer, Workflow flow) {
    return flow.step(
        "charge",
        String.class,
        key -> {
          if (!shop.charge(key, customer)) {
            throw new StepRejectedException("the card was declined");
          }
          return key; // the parent refunds by this key
        },
        StepOptions.undo((key, _) -> refund(key, flow.attempt().stepKey())));
  }

  String ship(String customer, Workflow flow) {
    return flow.step("ship", String.class, key -> shop.ship(key, customer));
  }

  void refund(String key, String chargeKey) throws IOException {
    try {
      shop.refund(key, chargeKey);
    } catch (NoSuchPaymentException _) {
      // the charge has not arrived, so there is nothing to refund
    }
  }
}

static final class SoldOutShop implements Shop {
  @Override
  public boolean charge(String key, String customer) {
    IO.println("Charging " + customer);
    return true;
  }

  @Override
  public void refund(String key, String chargeKey) {
    IO.println("Refunding the charge");
  }

  @Override
  public boolean reserve(String key, String customer) {
    return false;
  }

  @Override
  public void release(String key, String reservationKey) {}

  @Override
  public String ship(String key, String customer) {
    return "parcel 17";
  }
}

void main() {
  var app = new Orders(new SoldOutShop());
  try (var system =
      ActorSystem.create(
          "shop",
          s ->
              s.withStore(new MemoryStore())
                  .withTypes(app.orders.actors(), app.payments.actors(), app.shipments.actors()))) {
    var order = app.orders.on(system, "4711").start("Ada");
    try {
      IO.println(order.result(Duration.ofMinutes(1)));
    } catch (WorkflowFailedException _) {
      IO.println(order.status().phase());
    }
  }
}
