import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.streams.TopicType;
import java.util.concurrent.CountDownLatch;

record Price(int dollars) {}

record Seen(Price price) {}

final TopicType<Price> prices = TopicType.of("prices", Price.class);
final CountDownLatch subscribed = new CountDownLatch(1);

Actor<Seen> trader() {
  return (mailbox, ctx) -> {
    prices.on(ctx.system(), "gold").subscribe(ctx, price -> new Seen(price));
    subscribed.countDown();
    IO.println(mailbox.take()); // handles one message, and ends
  };
}

void main() throws InterruptedException {
  try (var system = ActorSystem.create("market")) {
    ActorRef<Seen> trader = system.spawn(trader());
    subscribed.await(); // a subscriber does not get earlier messages
    prices.on(system, "gold").publish(new Price(2_650));
    trader.onExit().join();
  }
}
