package dev.talma.workflows.orders;

import dev.talma.workflow.Promise;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflows.orders.Order.Card;
import dev.talma.workflows.orders.Order.Payment;
import dev.talma.workflows.orders.Order.Pivot;
import dev.talma.workflows.orders.Order.Use;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The functions of an order and of its children. The name of a child is that of its parent, a
/// dot, and its part: the number of an item, [#MAIL] or [#SHIPPING].
record Program(Market market, Order order, Books books, Workflow flow) {
  private static final int MAIL = 8;
  private static final int SHIPPING = 9;

  String whole() {
    try {
      return payAndShip();
    } catch (WorkflowCancelledException cancelled) {
      swallow(cancelled);
      return "swallowed";
    } catch (StepFailedException failed) {
      throw books.catchesFailures ? new WorkflowFailedException(failed.reason()) : failed;
    }
  }

  /// Acts as a library that catches every exception, and calls its next tool.
  private void swallow(WorkflowCancelledException cancelled) {
    if (!order.swallows()) {
      throw cancelled;
    }
    books.swallowed.add(flow.name());
    try {
      flow.run(
          "after the catch", _ -> books.faults.add("A step has run after a caught cancellation"));
    } catch (WorkflowCancelledException _) {
      // the library ignores this one, too
    }
  }

  private String payAndShip() {
    List<Supplier<String>> late = new ArrayList<>();
    var isPastPivot = new AtomicBoolean();
    for (int i = 0; i <= order.items().size(); i++) {
      if (i == order.pivotAt()) {
        flow.pivot("early");
        isPastPivot.set(true);
      }
      if (i < order.items().size()) {
        String mark = flow.name() + " " + i;
        Runnable note =
            () -> {
              if (isPastPivot.get()) {
                books.paidAfterPivot.add(mark);
              }
            };
        Supplier<String> paid = pay(i, order.items().get(i), note);
        if (order.items().get(i).use() == Use.LATE) {
          late.add(paid);
        } else {
          String _ = paid.get();
        }
      }
    }
    if (order.hasMail()) {
      Promise<String> _ = child(MAIL, StepOptions.independent());
    }
    for (String thing : List.of("crate", "crate lid")) {
      String id = flow.name() + " " + thing;
      flow.run(thing, key -> books.hold(key, id), StepOptions.undo((_, _) -> books.release(id)));
    }
    rest();
    for (Supplier<String> each : late) {
      String _ = each.get();
    }
    // A cancellation that was confirmed before the end of the rest reaches this wait at the latest.
    flow.sleep("last chance", Duration.ZERO);
    flow.run("stock", Retry.upTo(1), _ -> checkStock());
    if (order.shipsInChild()) {
      return child(SHIPPING, StepOptions.pointOfNoReturn()).get();
    }
    flow.pivot("handed over");
    return ship();
  }

  private void rest() {
    try {
      flow.sleep("rest", Duration.ofSeconds(15));
      books.rested.add(flow.name());
    } catch (WorkflowCancelledException cancelled) {
      swallow(cancelled);
    }
  }

  private void checkStock() throws IOException {
    if (order.stock() == Order.Stock.SOLD_OUT && !flow.name().endsWith("+")) {
      throw new WorkflowFailedException("sold out");
    }
    if (order.stock() == Order.Stock.DOWN && !books.isRepaired) {
      throw new IOException("down");
    }
  }

  String part(int part) {
    if (part == SHIPPING) {
      return ship();
    }
    if (part == MAIL) {
      flow.pivot("sent");
      flow.sleep("on its way", Duration.ofSeconds(20));
      return mail();
    }
    Payment outer = order.items().get(part);
    for (long depth = flow.name().chars().filter(it -> it == '.').count(); depth > 1; depth--) {
      outer = outer.child().orElseThrow().payment();
    }
    return payInChild(part, outer.card(), outer.child().orElseThrow());
  }

  private String payInChild(int item, Card card, Order.Child child) {
    if (card == Card.DECLINED) {
      throw new WorkflowFailedException("declined");
    }
    if (child.pivot() == Pivot.BEFORE) {
      flow.pivot("before");
    }
    Supplier<String> paid = pay(item, child.payment(), () -> {});
    boolean isLate = child.payment().use() == Use.LATE && card == Card.ACCEPTED;
    String id = isLate ? "" : paid.get();
    if (child.pivot() == Pivot.AFTER) {
      flow.pivot("after");
    }
    flow.sleep("receipt", Duration.ofSeconds(2));
    if (card == Card.LOST) {
      if (child.pivot() != Pivot.NONE) {
        books.failedPastPivot.add(flow.name());
      }
      throw new WorkflowFailedException("no receipt");
    }
    return isLate ? paid.get() : id;
  }

  /// Begins a payment. {@return what waits for it, and gives the id of the payment that stands}
  ///
  /// @param note called before each call that pays
  private Supplier<String> pay(int item, Payment payment, Runnable note) {
    String step = "card " + item;
    Supplier<String> wallet =
        () -> {
          note.run();
          String name = "wallet " + item;
          String id =
              flow.step(
                  name,
                  String.class,
                  charge(item, name, Card.ACCEPTED),
                  undo(name, StepOptions.retry(Retry.standard())));
          if (order.compensates()) {
            flow.compensate();
            if (books.stands(flow.name() + " " + step)) {
              books.faults.add("The " + step + " stands after flow.compensate()");
            }
          }
          return id;
        };
    // Without a fallback, the call must not fail. So it waits for help.
    StepOptions<String> options =
        undo(
            step,
            payment.use() == Use.NEVER_AWAITED
                ? StepOptions.retry(Retry.standard())
                : Retry.upTo(2).thenFail());
    note.run();
    if (payment.child().isEmpty() && payment.use() == Use.AT_ONCE) {
      return orElse(
          () -> flow.step(step, String.class, charge(item, step, payment.card()), options), wallet);
    }
    Promise<String> card =
        payment.child().isPresent()
            ? child(
                item,
                StepOptions.<String>undo((key, id) -> {
                  if (id.isPresent()) {
                    refund(key, id.get());
                  }
                }))
            : flow.async(step, String.class, charge(item, step, payment.card()), options);
    return switch (payment.use()) {
      case AT_ONCE, PARALLEL, LATE -> orElse(card::get, wallet);
      case TIMED ->
          () -> {
            boolean isInTime =
                flow.any(card, flow.timer("too slow " + item, Duration.ofSeconds(1 + item * 3L)))
                    .equals(card);
            card.cancel(); // does nothing to a winner
            return isInTime ? orElse(card::get, wallet).get() : wallet.get();
          };
      case NEVER_AWAITED ->
          flow.name().contains(".") ? card::get : () -> ""; // a child has to return the id
    };
  }

  private static Supplier<String> orElse(Supplier<String> first, Supplier<String> fallback) {
    return () -> {
      try {
        return first.get();
      } catch (StepFailedException _) {
        return fallback.get();
      }
    };
  }

  private Workflow.Step<String> charge(int item, String step, Card card) {
    return key -> {
      String payment = flow.name() + " " + step;
      books.byKey.put(key, payment);
      if (card == Card.DECLINED) {
        throw order.rejects()
            ? new StepRejectedException("declined")
            : new WorkflowFailedException("declined");
      }
      books.unanswered.add(payment);
      String id = market.network.send(() -> books.charge(key, item, payment));
      market.trial.sleep(Duration.ofSeconds(2));
      if (card == Card.LOST) {
        throw new IOException("no answer");
      }
      books.unanswered.remove(payment);
      return id;
    };
  }

  private StepOptions<String> undo(String step, StepOptions<String> options) {
    return options.withUndo((key, _) ->
        refund(
            key,
            order.refundsByKey()
                ? books.refundedBy(flow.attempt().stepKey())
                : flow.name() + " " + step));
  }

  private void refund(String key, String id) throws IOException {
    market.network.send(() -> books.refund(key, id));
  }

  private Promise<String> child(int part, StepOptions<String> declaration) {
    String name = flow.name() + "." + part;
    books.children.add(name);
    return flow.child(market.parts, name, part, declaration);
  }

  private String ship() {
    flow.run("ship", key -> market.network.send(() -> books.ship(key)));
    return mail();
  }

  private String mail() {
    flow.run(
        "mail",
        _ -> {
          if (order.hasBadAddress()) {
            throw new WorkflowFailedException("no such mailbox");
          }
        });
    return "sent";
  }
}
