import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.testkit.CrashScript;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
class ShopTest {
  record Buy(String item, ActorRef<Receipt> customer) {}

  record Receipt(String item, int cents) {}

  record PriceOf(String item) implements Request<PriceOf, Integer> {}

  // The code under test: the shop asks another actor for the price, and sends a receipt.
  static Actor<Buy> shop(ActorRef<PriceOf> prices) {
    return Actor.handler(() ->
        (buy, ctx) -> {
          if (buy.item().isEmpty()) {
            throw new IllegalArgumentException("no item");
          }
          int cents = prices.ask(new PriceOf(buy.item()));
          buy.customer().send(new Receipt(buy.item(), cents));
        });
  }

  @Test
  void emptyItemCrashesTheShop(TestSystem system, Probe<PriceOf> prices, Probe<Receipt> customer) {
    var shop = system.spawn("shop", shop(prices.ref()));
    shop.send(new Buy("", customer.ref()));
    system.crashes().expect(shop, IllegalArgumentException.class);
    customer.expectNothing();
  }

  @Test
  void shopRestartsAfterACrash(TestSystem system, Probe<PriceOf> prices, Probe<Receipt> customer) {
    prices.whenAsked(PriceOf.class, _ -> 1200);
    var script = CrashScript.at(1); // crash at the first message
    var shop = system.spawn(script.inFrontOf(shop(prices.ref())).supervised(Restart.always()));
    shop.send(new Buy("pen", customer.ref())); // lost in the crash
    shop.send(new Buy("book", customer.ref()));
    customer.expect(new Receipt("book", 1200));
  }

  @Test
  void workerFinishesItsJobBeforeItStops(TestSystem system, Gate gate, Probe<String> done) {
    Actor<String> code =
        Actor.handler(() ->
            (job, ctx) -> {
              gate.pass(); // blocks until the gate is open
              done.ref().send(job);
            });
    var worker = system.spawn("worker", code);
    worker.send("job 1");
    gate.awaitArrival(); // the worker is now in the middle of the job
    worker.stop();
    gate.open();
    done.expect("job 1");
  }

  @Test
  @OnVirtualTime
  void lampTurnsOffAfterThreeMinutes(TestSystem system, Probe<String> panel) {
    Actor<String> lamp =
        Actor.handler(() ->
            (command, ctx) -> {
              panel.ref().send(command);
              if (command.equals("on")) {
                ctx.schedule("off", Duration.ofMinutes(3));
              }
            });
    system.spawn("lamp", lamp).send("on");
    panel.expect("on");
    system.advance(Duration.ofMinutes(2));
    panel.expectNothing();
    system.advance(Duration.ofMinutes(1));
    panel.expect("off");
  }

  @Test
  void shopSendsAReceipt(TestSystem system, Probe<PriceOf> prices, Probe<Receipt> customer) {
    prices.whenAsked(PriceOf.class, request -> 1200); // the probe replies like a stub
    var shop = system.spawn("shop", shop(prices.ref()));
    shop.send(new Buy("book", customer.ref()));
    customer.expect(new Receipt("book", 1200)); // waits for the message
  }
}
