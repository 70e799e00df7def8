package dev.talma.spring;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.observation.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/// The actor system is healthy if a new actor replies to a request, and it has no [Problem].
class ActorHealthIndicator extends AbstractHealthIndicator {
  /// Kubernetes waits for the result of a probe for 1 s by default.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /// Spring does not know this status, and leaves it out of the status of the whole application. So
  /// a parked message takes no instance out of service.
  private static final Status DEGRADED = new Status("DEGRADED");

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
    } finally {
      actor.stop();
    }
    List<Problem> problems = system.problems().now();
    if (problems.isEmpty()) {
      builder.up();
      return;
    }
    boolean isOutage = problems.getFirst().kind().severity() == Problem.Severity.OUTAGE;
    builder
        .status(isOutage ? Status.DOWN : DEGRADED)
        .withDetail("problems", problems.stream().map(ActorHealthIndicator::shown).toList());
  }

  private static Map<String, String> shown(Problem problem) {
    return new TreeMap<>(
        Map.of(
            "kind", problem.kind().name(),
            "subject", problem.subject(),
            "detail", problem.detail(),
            "since", problem.since().toString()));
  }
}
