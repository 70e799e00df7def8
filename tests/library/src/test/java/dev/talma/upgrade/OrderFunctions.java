package dev.talma.upgrade;

import dev.talma.Backoff;
import dev.talma.upgrade.GeneratedOrder.Item;
import dev.talma.upgrade.GeneratedOrder.Shipping;
import dev.talma.upgrade.GeneratedOrder.Way;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The function of a [GeneratedOrder] and of its children, before and after the upgrade steps of the
/// changelog.
record OrderFunctions(OrderService service, GeneratedOrder order, Workflow flow) {
  private static final int SHIPPING = 9;

  String run() {
    String[] path = flow.name().split("\\.", -1);
    if (path.length == 1) {
      return whole();
    }
    int part = Integer.parseInt(path[1]);
    if (part == SHIPPING) {
      boolean hasChild = path.length == 2 && order.shipping().name().startsWith("GRAND");
      return hasChild ? child(SHIPPING, pointOfNoReturn()).get() : ship();
    }
    Item item = order.items().get(part);
    String payment = path.length > item.depth() ? pay(part, item.way()) : payInChild(part).get();
    rest("receipt");
    excuseUnused(part, payment);
    return payment;
  }

  private String whole() {
    List<Supplier<String>> payments = new ArrayList<>();
    for (int i = 0; i < order.items().size(); i++) {
      Item item = order.items().get(i);
      if (item.depth() > 0 && item.isAwaitedLate()) {
        payments.add(payInChild(i));
      } else {
        String payment = item.depth() > 0 ? payInChild(i).get() : pay(i, item.way());
        payments.add(() -> payment);
      }
    }
    try {
      rest("rest");
    } catch (WorkflowCancelledException cancelled) {
      if (!order.swallows()) {
        throw cancelled;
      }
    }
    List<String> paid = payments.stream().map(Supplier::get).toList();
    flow.run("stock", _ -> checkStock());
    String parcel =
        order.shipping() == Shipping.INLINE ? ship() : child(SHIPPING, shippingOptions()).get();
    rest("feedback");
    for (int i = 0; i < paid.size(); i++) {
      excuseUnused(i, paid.get(i));
    }
    return parcel;
  }

  /// Release 12 leaves the card of an old workflow charged when the wallet has paid instead.
  private void excuseUnused(int item, String used) {
    if (order.isOld() && OrderService.IS_RELEASE_12 && used.endsWith("wallet")) {
      service.ledger().refund(payment(item, "card"));
    }
  }

  private boolean isOldCode() {
    return order.isOld() && !service.isConverted();
  }

  private void rest(String name) {
    boolean stops = service.reach(flow, flow.name() + " " + name);
    flow.sleep(name, stops ? Duration.ofHours(1) : Duration.ZERO);
  }

  private void checkStock() {
    service.call(flow, flow.name() + " stock", () -> {});
    if (order.isSoldOut()) {
      throw new WorkflowFailedException("sold out");
    }
  }

  // --- children

  private Promise<String> child(int part, StepOptions<String> declaration) {
    return flow.child(service.typeOf(order), flow.name() + "." + part, "", declaration);
  }

  private StepOptions<String> pointOfNoReturn() {
    return isOldCode() ? StepOptions.retry(Retry.standard()) : StepOptions.pointOfNoReturn();
  }

  /// The undo cannot bring back a parcel.
  private StepOptions<String> shippingOptions() {
    return order.shipping().name().endsWith("WITH_UNDO")
        ? StepOptions.undo((_, _) -> {})
        : pointOfNoReturn();
  }

  /// Starts a child. {@return what waits for its payment}
  private Supplier<String> payInChild(int item) {
    boolean hadFreeUndo = order.isOld() && !order.items().get(item).isTied();
    var hasFreeUndo = new AtomicBoolean();
    Promise<String> child =
        child(
            item,
            hadFreeUndo && isOldCode()
                ? StepOptions.retry(Retry.standard())
                : StepOptions.undo((key, payment) ->
                    payment.filter(_ -> !hasFreeUndo.get()).ifPresent(it -> refund(it, key))));
    return () -> {
      String payment = child.get();
      if (hadFreeUndo) {
        flow.undo("refund " + item, key -> refund(payment, key));
        hasFreeUndo.set(true);
      }
      return payment;
    };
  }

  // --- payments

  private String payment(int item, String means) {
    return order.name() + "/" + item + "/" + means;
  }

  /// {@return the payment that the function relies on}
  private String pay(int item, Way way) {
    String card = payment(item, "card");
    Retry once = Retry.upTo(1);
    return switch (way) {
      case PLAIN -> step(card, false, StepOptions.retry(once));
      case PARALLEL -> async(card).get();
      case RETRIED ->
          flow.step(
              card,
              String.class,
              key -> service.isBankDown(order) ? lose("down") : charge(card, key),
              refunding(
                  card,
                  StepOptions.retry(Retry.upTo(3).withDelays(Backoff.fixed(Duration.ofHours(1))))));
      case FALLBACK -> {
        try {
          yield step(card, true, isOldCode() ? StepOptions.retry(once) : once.thenFail());
        } catch (StepFailedException _) {
          yield step(payment(item, "wallet"), false, StepOptions.retry(once));
        }
      }
      case CANCELLED, USED_ANYWAY -> {
        Promise<String> slow = async(card);
        rest("timeout " + item);
        slow.cancel();
        try {
          yield way == Way.USED_ANYWAY ? slow.get() : lose("too slow");
        } catch (StepFailedException | IOException _) {
          yield step(payment(item, "wallet"), false, StepOptions.retry(once));
        }
      }
      case LOOKED_UP -> {
        try {
          yield step(card, isOldCode(), StepOptions.retry(once));
        } catch (StepFailedException _) {
          yield flow.step("look up " + item, String.class, _ -> lookUp(card));
        }
      }
    };
  }

  private String step(String payment, boolean losesAnswer, StepOptions<String> options) {
    return flow.step(
        payment,
        String.class,
        key -> {
          String answer = charge(payment, key);
          return losesAnswer ? lose("no answer") : answer;
        },
        refunding(payment, options));
  }

  private Promise<String> async(String payment) {
    return flow.async(
        payment,
        String.class,
        key -> charge(payment, key),
        refunding(payment, StepOptions.retry(Retry.standard())));
  }

  private StepOptions<String> refunding(String payment, StepOptions<String> options) {
    return options.withUndo((key, _) -> refund(payment, key));
  }

  private static String lose(String why) throws IOException {
    throw new IOException(why);
  }

  private String charge(String payment, String key) {
    service.call(flow, "charge " + payment, () -> service.ledger().charge(payment, key));
    return payment;
  }

  private String lookUp(String payment) {
    service.call(flow, "look up " + payment, () -> {});
    return payment;
  }

  private void refund(String payment, String key) {
    service.call(flow, "refund " + payment, () -> service.ledger().refund(payment, key));
  }

  private String ship() {
    flow.run("pack", _ -> service.call(flow, "pack", () -> {}));
    flow.pivot("handed over");
    flow.run(
        "ship",
        key ->
            service.call(
                flow, "ship", () -> service.ledger().add("shipped " + order.name() + " " + key)));
    rest("on its way");
    return "shipped";
  }
}
