import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

sealed interface Trial {
  record Start() implements Trial, Request<Trial, Done> {}

  record End() implements Trial {}
}

final CountDownLatch ended = new CountDownLatch(1); // only lets main wait

Actor<Trial> trial() {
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
              IO.println("The trial of " + ctx.self().name() + " was " + status + ", and ends now");
              ended.countDown();
              yield "ended";
            }
          });
}

final ActorType<Trial> trials =
    ActorType.of("trial", Trial.class, () -> trial().supervised(Restart.always()))
        .withState(String.class)
        .durable();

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
