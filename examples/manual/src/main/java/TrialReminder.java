import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.durable.Retries;
import dev.talma.store.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

sealed interface Trial {
  record Start() implements Trial, Request<Trial, Done> {}

  record End() implements Trial {}
}

interface Mailer { // your client of the mail service, which sends one mail for each key
  void mail(String key, String text) throws IOException;
}

static Actor<Trial> trial(Mailer mailer) {
  return Actor.stateful(
      () -> "new",
      (status, message, ctx) ->
          switch (message) {
            case Trial.Start start -> {
              ctx.remind("end", Duration.ofSeconds(2), new Trial.End());
              ctx.reply(start);
              yield "running";
            }
            case Trial.End() -> {
              String user = ctx.self().name();
              mailer.mail(
                  "trial-end-" + user,
                  "The trial of " + user + " was " + status + ", and ends now");
              yield "ended";
            }
          });
}

static ActorType<Trial> trials(Mailer mailer) {
  return ActorType.of("trial", Trial.class, () -> trial(mailer).supervised(Restart.always()))
      .withState(String.class)
      .durable()
      .withRetries(new Retries(720, Backoff.between(Duration.ofSeconds(1), Duration.ofMinutes(1))));
}

final CountDownLatch ended = new CountDownLatch(1); // only lets main wait

final ActorType<Trial> trials =
    trials((_, text) -> {
      IO.println(text);
      ended.countDown();
    });

ActorSystem open() {
  var store = Stores.sqlite(Path.of("trials.db"));
  return ActorSystem.create("app", s -> s.withStore(store).withTypes(trials));
}

void main() throws InterruptedException {
  try (var system = open()) {
    system.actor(trials, "ada").ask(new Trial.Start());
  }
  try (var _ = open()) { // a new system, in which nobody sends a message to the actor
    ended.await();
  }
}
