import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import java.time.Duration;

record Add(String number) implements Request<Add, Integer> {}

Actor<Add> adder() {
  return Actor.stateful(
      () -> 0,
      (sum, add, ctx) -> {
        int next = sum + Integer.parseInt(add.number()); // can throw
        ctx.reply(add, next);
        return next;
      });
}

void main() {
  try (var system = ActorSystem.create("calculator")) {
    ActorRef<Add> adder =
        system.spawn("adder", adder().supervised(Restart.upTo(3).within(Duration.ofMinutes(1))));
    IO.println("Sum: " + adder.ask(new Add("5")));
    try {
      adder.ask(new Add("five"));
    } catch (TargetStoppedException e) {
      IO.println("Crashed: " + e.getCause());
    }
    IO.println("Sum after the restart: " + adder.ask(new Add("2")));
  }
}
