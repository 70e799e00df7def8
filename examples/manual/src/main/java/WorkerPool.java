import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;

record Resize(String file) implements Request<Resize, String> {}

Actor<Resize> worker() {
  return Actor.handler(Resize.class, () -> (job, ctx) -> ctx.reply(job, "small-" + job.file()));
}

void main() {
  try (var system = ActorSystem.create("images")) {
    Actor<Resize> router =
        Router.pool(8, worker().supervised(Restart.always()), Routing.leastLoaded());
    ActorRef<Resize> pool = system.spawn("resizers", router);
    var cat = pool.askAsync(new Resize("cat.png")); // one of the 8 workers replies
    var dog = pool.askAsync(new Resize("dog.png"));
    IO.println(cat.join() + ", " + dog.join());
  }
}
