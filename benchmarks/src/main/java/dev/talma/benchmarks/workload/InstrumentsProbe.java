package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.SystemSettings;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.micrometer.TalmaMetrics;
import dev.talma.opentelemetry.TalmaTracing;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/// Measures what metrics and tracing add to a message, an ask and a message to another node. Each set-up
/// needs its own JVM, so that the JIT compiler sees only its code. The exporter drops all spans.
public final class InstrumentsProbe {
  private static final int MESSAGES = 10_000;
  private static final int ASKS = 1_000;
  private static final int PAGES = 30;
  private static final int ROWS_OF_A_PAGE = 200;

  /// Each set-up has the instruments of the one before it.
  public enum Setup {
    /// No instruments.
    BARE,
    /// Metrics for Prometheus.
    METRICS,
    /// Tracing, while the messages belong to no trace.
    TRACING,
    /// The messages belong to a trace that the sampler has dropped.
    UNSAMPLED,
    /// The messages belong to a sampled trace.
    SAMPLED
  }

  private record Ball(int left, ActorRef<Ball> back, CountDownLatch done) {}

  private record Pages(int left, CountDownLatch done) {}

  /// A row of an import. The last row of a page is asked.
  record Row(boolean isLast) implements Request<Row, Boolean> {}

  private static final ActorType<Row> WRITER =
      ActorType.of(
              "writer",
              Row.class,
              () ->
                  Actor.<Row>handler(() ->
                      (row, ctx) -> {
                        if (row.isLast()) {
                          ctx.reply(row, true);
                        }
                      }))
          .withConstantInitialState();

  private final Setup setup;
  private final Rounds rounds;
  private final OpenTelemetrySdk sdk;

  private InstrumentsProbe(Setup setup, Rounds rounds) {
    this.setup = setup;
    this.rounds = rounds;
    Sampler ofRoots = setup == Setup.SAMPLED ? Sampler.alwaysOn() : Sampler.alwaysOff();
    this.sdk =
        OpenTelemetrySdk.builder()
            .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
            .setTracerProvider(
                SdkTracerProvider.builder()
                    .setSampler(Sampler.parentBased(ofRoots))
                    .addSpanProcessor(BatchSpanProcessor.builder(SpanExporter.composite()).build())
                    .build())
            .build();
  }

  /// Prints the samples `message`, `ask` and `remote`, in nanoseconds.
  ///
  /// @param args the name of a [Setup], and the number of rounds
  public static void main(String... args) throws Exception {
    new InstrumentsProbe(Setup.valueOf(args[0]), new Rounds(args[1])).run();
  }

  private void run() throws Exception {
    Span request =
        setup.compareTo(Setup.UNSAMPLED) < 0
            ? Span.getInvalid()
            : sdk.getTracer("probe").spanBuilder("request").startSpan();
    try (var _ = request.makeCurrent()) {
      try (var system = ActorSystem.create("instruments", this::instrumented)) {
        messages(system);
        asks(system);
      }
      try (var cluster =
          DevelopmentCluster.start(2, c -> c.withTypes(WRITER).withSystem(this::instrumented))) {
        remoteMessages(cluster.node(0));
      }
    }
  }

  private SystemSettings instrumented(SystemSettings bare) {
    if (setup == Setup.BARE) {
      return bare;
    }
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    SystemSettings metered = bare.withMetrics(new TalmaMetrics(registry));
    return setup == Setup.METRICS ? metered : metered.withTracing(TalmaTracing.of(sdk));
  }

  private void messages(ActorSystem system) throws Exception {
    Actor<Ball> player =
        Actor.handler(() ->
            (ball, ctx) -> {
              if (ball.left() == 0) {
                ball.done().countDown();
              } else {
                ball.back().send(new Ball(ball.left() - 1, ctx.self(), ball.done()));
              }
            });
    ActorRef<Ball> first = system.spawn(player);
    ActorRef<Ball> second = system.spawn(player);
    rounds.measure(
        "message",
        1,
        () -> {
          var done = new CountDownLatch(1);
          first.send(new Ball(MESSAGES, second, done));
          Latches.await(done);
          return MESSAGES;
        });
  }

  private void asks(ActorSystem system) throws Exception {
    ActorRef<Ask.Get> target = system.spawn(Ask.handlerTarget());
    ActorRef<CountDownLatch> asker =
        system.spawn(
            Actor.handler(() ->
                (done, _) -> {
                  for (int i = 0; i < ASKS; i++) {
                    var _ = target.ask(new Ask.Get());
                  }
                  done.countDown();
                }));
    rounds.measure(
        "ask",
        1,
        () -> {
          var done = new CountDownLatch(1);
          asker.send(done);
          Latches.await(done);
          return ASKS;
        });
  }

  /// The importer sends itself a message for each page, so that the rows have long histories.
  private void remoteMessages(Cluster here) throws Exception {
    String elsewhere =
        IntStream.range(0, 1_000)
            .mapToObj(number -> "writer-" + number)
            .filter(name -> !here.owner(WRITER, name).orElseThrow().id().equals(here.id()))
            .findFirst()
            .orElseThrow();
    ActorRef<Row> writer = here.actor(WRITER, elsewhere);
    ActorRef<Pages> importer =
        here.spawn(
            "import-7c9e6679-7425-40de-944b-e07fc1f90ae7",
            Actor.handler(() ->
                (pages, ctx) -> {
                  for (int i = 1; i < ROWS_OF_A_PAGE; i++) {
                    writer.send(new Row(false));
                  }
                  var _ = writer.ask(new Row(true), Duration.ofMinutes(1));
                  if (pages.left() == 1) {
                    pages.done().countDown();
                  } else {
                    ctx.self().send(new Pages(pages.left() - 1, pages.done()));
                  }
                }));
    rounds.measure(
        "remote",
        1,
        () -> {
          var done = new CountDownLatch(1);
          importer.send(new Pages(PAGES, done));
          Latches.await(done);
          return PAGES * ROWS_OF_A_PAGE;
        });
  }
}
