import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Restart;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Retries;
import dev.talma.store.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

record Place(String item) {}

record Mail(String text) {}

final AtomicBoolean mailServerIsUp = new AtomicBoolean(false);
final CountDownLatch delivered = new CountDownLatch(1); // only lets main wait

Actor<Mail> mailer() {
  return Actor.stateful(
      () -> 0,
      (sent, mail, ctx) -> {
        if (!mailServerIsUp.get()) {
          throw new IOException("the mail server is down");
        }
        IO.println("Sent: " + mail.text());
        delivered.countDown();
        return sent + 1;
      });
}

final ActorType<Mail> mailers =
    ActorType.of("mailer", Mail.class, () -> mailer().supervised(Restart.always()))
        .withState(Integer.class)
        .durable()
        .withRetries(new Retries(3, Backoff.fixed(Duration.ofMillis(100))));

Actor<Place> order() {
  return Actor.stateful(
      () -> "",
      (_, place, ctx) -> {
        ctx.system().actor(mailers, "shop").send(new Mail("Your " + place.item())); // is stored
        return place.item();
      });
}

final ActorType<Place> orders =
    ActorType.of("order", Place.class, () -> order()).withState(String.class).durable();

void main() throws InterruptedException {
  var store = Stores.sqlite(Path.of("mails.db"));
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(store).withTypes(orders, mailers))) {
    system.actor(orders, "4711").send(new Place("tea"));

    ParkedWork parked = system.parkedWork();
    while (parked.count() == 0) {
      Thread.sleep(50);
    }
    ParkedWork.Item item = parked.list(10).getFirst();
    IO.println("Parked after " + item.attempts() + " attempts: " + item.error());

    mailServerIsUp.set(true);
    parked.retry(item.id());
    delivered.await();
  }
}
