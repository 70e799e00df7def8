package dev.talma.spring;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.observation.Problem;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/// The actor system is healthy if a new actor replies to a request, and it has no [Problem]. A
/// cluster node also has to reach named actors.
///
/// @param status the code of a status of Spring Boot, whose classes differ between its versions
record ActorHealth(String status, Map<String, Object> details) {
  private static final boolean HAS_CLUSTER = TypeBeans.isPresent(ClusterConfiguration.CLUSTER);

  /// Kubernetes waits for the result of a probe for 1 s by default.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /// Spring does not know this status, and leaves it out of the status of the whole application. So
  /// a parked message takes no instance out of service.
  private static final String DEGRADED = "DEGRADED";

  private record Ping() implements Request<Ping, Done> {}

  static ActorHealth of(ActorSystem system) {
    try {
      return check(system);
    } catch (RuntimeException failure) {
      LoggerFactory.getLogger("dev.talma.spring").warn("The actor system does not reply", failure);
      return new ActorHealth("DOWN", Map.of("error", failure.toString()));
    }
  }

  private static ActorHealth check(ActorSystem system) {
    ActorRef<Ping> actor = system.spawn(Actor.handler(() -> (ping, ctx) -> ctx.reply(ping)));
    try {
      Done _ = actor.ask(new Ping(), PATIENCE);
    } finally {
      actor.stop();
    }
    List<Problem> problems = system.problems().now();
    Map<String, Object> details = new LinkedHashMap<>();
    String status = "UP";
    if (!problems.isEmpty()) {
      status = problems.getFirst().kind().severity() == Problem.Severity.OUTAGE ? "DOWN" : DEGRADED;
      details.put("problems", problems.stream().map(ActorHealth::shown).toList());
    }
    if (HAS_CLUSTER && system instanceof Cluster cluster) {
      details.put("node", cluster.id().name());
      details.put("members", cluster.members().size());
      if (!cluster.isReady()) {
        status = "OUT_OF_SERVICE";
        details.put("reason", "the node cannot reach named actors");
      }
    }
    return new ActorHealth(status, details);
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
