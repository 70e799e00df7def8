package dev.talma.spring;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.Request;
import java.time.Duration;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/// The actor system is healthy if a new actor replies to a request.
class ActorHealthIndicator extends AbstractHealthIndicator {
  /// Kubernetes waits for the result of a probe for 1 s by default.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private record Ping() implements Request<Ping, Done> {}

  private final ActorSystem system;

  ActorHealthIndicator(ActorSystem system) {
    super("The actor system does not reply");
    this.system = system;
  }

  @Override
  protected void doHealthCheck(Health.Builder builder) {
    ActorRef<Ping> actor = system.spawn(Actor.handler(() -> (ping, ctx) -> ctx.reply(ping)));
    try {
      Done _ = actor.ask(new Ping(), PATIENCE);
      builder.up();
    } finally {
      actor.stop();
    }
  }
}
