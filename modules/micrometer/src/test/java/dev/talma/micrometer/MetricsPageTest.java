package dev.talma.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.observation.Gauge;
import dev.talma.spi.Metrics.AskOutcome;
import dev.talma.store.MemoryStore;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.testkit.Await;
import dev.talma.testkit.Probe;
import dev.talma.workflow.WorkflowType;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Compares the page `docs/reference/metrics.md` with the metrics of a node that has a store.
@org.junit.jupiter.api.Tag("gate")
class MetricsPageTest {
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(talma\\.[a-z.]+)` \\| (\\w+) \\| [^|]* \\| ([^|]*)\\|");
  private static final Pattern OUTCOME = Pattern.compile("(?m)^\\| `(\\w+)` ");
  private static final Pattern IN_PROMETHEUS = Pattern.compile("talma_\\w+");

  private static final Path MANUAL = Path.of("../../docs/manual/operations.md");

  record Save() implements Request<Save, Integer> {}

  private static final ActorType<Save> SAVED =
      ActorType.of("saved", Save.class, MetricsPageTest::saved).withState(Integer.class).durable();

  private static final WorkflowType<String, String> JOB =
      WorkflowType.resilient(
          "job",
          String.class,
          String.class,
          (input, flow) -> flow.step("a", String.class, _ -> input));

  private static Actor<Save> saved() {
    return Actor.stateful(
        () -> 0,
        (saves, save, ctx) -> {
          ctx.reply(save, saves + 1);
          return saves + 1;
        });
  }

  private record Watch(ActorRef<String> to) implements Subscribe<Watch, String> {}

  @Test
  void pageListsAllMetrics() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/metrics.md"));
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    try (var cluster =
        DevelopmentCluster.start(
            1,
            c ->
                c.withTypes(SAVED, JOB.actors())
                    .withSystem(s ->
                        s.withStore(new MemoryStore()).withMetrics(new TalmaMetrics(registry))))) {
      int _ = cluster.actor(SAVED, "ada").ask(new Save());
      String _ = JOB.on(cluster.node(0), "ada").start("in").result(Duration.ofMinutes(1));
      Probe<Watch> feed = Probe.in(cluster.node(0), "feed");
      var _ =
          Probe.in(
              cluster.node(0), "viewer", ActorStream.of(cluster.node(0), feed.ref(), Watch::new));
      cluster.node(0).spawn(Actor.handler(() -> MetricsPageTest::takeLong)).send("work");
      Await.until("a slow message", () -> registry.find("talma.messages.slow").timer() != null);
      Stream.of(Gauge.PROJECTION_LAG, Gauge.BEHIND, Gauge.INBOX_AGE)
          .forEach(gauge -> cluster.node(0).problems().publish(gauge, "sales", 0));
      Await.until(
          "the store is checked", () -> registry.find("talma.workflows.stuck").gauge() != null);
      assertEquals(
          registry.getMeters().stream()
              .map(meter -> meter.getId().getName() + type(meter) + tags(meter))
              .collect(Collectors.toCollection(TreeSet::new)),
          all(ROW, page, row -> row.group(1) + " " + row.group(2) + " " + row.group(3).strip()));
      assertEquals(
          Stream.of(AskOutcome.values()).map(SystemMeters::lowerCase).collect(Collectors.toSet()),
          all(
              OUTCOME,
              page.substring(page.indexOf("| outcome |"), page.indexOf("**`reason`**")),
              row -> row.group(1)));
      Set<String> unknown =
          all(
              IN_PROMETHEUS,
              page + Files.readString(AlertRulesTest.RULES) + Files.readString(MANUAL),
              name -> name.group().replaceFirst("_seconds_(count|bucket|sum)$", "_seconds"));
      unknown.removeAll(Scrape.of(registry).names());
      assertEquals(Set.of(), unknown, "names that Prometheus does not get");
      assertFalse(
          registry.scrape().contains("\"ada") || registry.scrape().contains(":ada"), "a name");
    }
  }

  /// Stays well above the threshold of 10 ms, because the clock of slow messages is coarse.
  private static void takeLong(String message, Context<String> ctx) {
    long begin = System.nanoTime();
    while (System.nanoTime() - begin <= Duration.ofMillis(50).toNanos()) {
      Thread.onSpinWait();
    }
  }

  private static Set<String> all(Pattern pattern, String page, Function<MatchResult, String> text) {
    return pattern.matcher(page).results().map(text).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String type(Meter meter) {
    return switch (meter.getId().getType()) {
      case COUNTER -> " counter ";
      case GAUGE -> " gauge ";
      case TIMER -> " timer ";
      case DISTRIBUTION_SUMMARY -> " summary ";
      default -> " unknown ";
    };
  }

  private static String tags(Meter meter) {
    return meter.getId().getTags().stream()
        .map(Tag::getKey)
        .filter(key -> !key.equals("system"))
        .sorted(Comparator.reverseOrder())
        .map(key -> "`" + key + "`")
        .collect(Collectors.joining(", "));
  }

  // --- the code on the page

  static ActorSystem shop() throws IOException {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    HTTPServer.builder().port(9400).registry(registry.getPrometheusRegistry()).buildAndStart();

    return ActorSystem.create("shop", s -> s.withMetrics(new TalmaMetrics(registry)));
  }

  static Cluster node(MeterRegistry registry) {
    return Cluster.join(
        c -> c.withNode("node-1").withSystem(s -> s.withMetrics(new TalmaMetrics(registry))));
  }
}
