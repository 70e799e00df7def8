import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Handler;
import java.time.Duration;

sealed interface Session {
  record Click(String page) implements Session {}

  record Expire() implements Session {}
}

final class SessionHandler implements Handler<Session> {
  @Override
  public void handle(Session message, Context<Session> ctx) {
    switch (message) {
      case Session.Click(String page) -> {
        IO.println("Visited " + page);
        ctx.timers().start("expiry", new Session.Expire(), Duration.ofSeconds(2));
      }
      case Session.Expire() -> {
        IO.println("Expired");
        ctx.stopNow();
      }
    }
  }
}

void main() {
  try (var system = ActorSystem.create("site")) {
    ActorRef<Session> session = system.spawn(Actor.handler(Session.class, SessionHandler::new));
    session.send(new Session.Click("/home"));
    session.send(new Session.Click("/cart")); // replaces the timer of the first click
    session.onExit().join(); // waits until the actor has ended
  }
}
