import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;

record Resize(String file) implements Request<Resize, String> {}

Actor<Resize> worker() {
  return Actor.handler(
          Resize.class, () -> (job, ctx) -> ctx.reply(job, "small-" + job.file().strip()))
      .supervised(Supervision.resume());
}

ActorRef<Resize> startPool(ActorSystem system) {
  return system.spawn("resizers", Router.pool(8, worker(), Routing.leastLoaded()));
}

void main() {
  try (var system = ActorSystem.create("images")) {
    ActorRef<Resize> pool = startPool(system);
    var cat = pool.askAsync(new Resize("cat.png")); // one of the 8 workers replies
    var dog = pool.askAsync(new Resize("dog.png"));
    IO.println(cat.join() + ", " + dog.join());
  }
}
