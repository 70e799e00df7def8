package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.BASELINE;
import static dev.talma.benchmarks.Side.HANDLER;

import dev.talma.benchmarks.workload.FeaturesProbe;
import dev.talma.benchmarks.workload.InstrumentsProbe;
import dev.talma.benchmarks.workload.InstrumentsProbe.Setup;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The rows about metrics and tracing, and about the features that no main row uses.
final class FeatureRows {
  private FeatureRows() {}

  static Stream<Row> all() {
    return Stream.of(instruments(), features());
  }

  /// The baseline is the same program without instruments.
  static Row instruments() {
    return new Row(
        "instruments",
        "messages and asks with metrics and tracing, beside a system without them",
        Row.Group.CLASSIC,
        Row.Processes.SEVERAL,
        List.of(
            beside("message", Setup.METRICS, "a message, with metrics")
                .target(HANDLER, new Target.Ratio(BASELINE, 1.5)),
            beside("message", Setup.TRACING, "a message, with tracing, outside of a trace"),
            beside("message", Setup.UNSAMPLED, "a message in an unsampled trace")
                .target(HANDLER, new Target.Ratio(BASELINE, 3)),
            beside("message", Setup.SAMPLED, "a message in a sampled trace"),
            beside("ask", Setup.METRICS, "an ask, with metrics"),
            beside("ask", Setup.UNSAMPLED, "an ask in an unsampled trace"),
            beside("remote", Setup.METRICS, "a message to another node, with metrics"),
            beside("remote", Setup.TRACING, "the same with tracing, outside of a trace"),
            beside("message-bytes", Setup.UNSAMPLED, "allocated: a message in an unsampled trace"),
            beside("remote-bytes", Setup.TRACING, "allocated: a remote message, with tracing")));
  }

  private static Line beside(String metric, Setup setup, String title) {
    String key = "instruments-" + metric + "-" + setup.name().toLowerCase(Locale.ROOT);
    return Line.of(key, title, metric.endsWith("-bytes") ? "B" : "ns")
        .with(BASELINE, job(InstrumentsProbe.class, Setup.BARE.name()), metric)
        .with(HANDLER, job(InstrumentsProbe.class, setup.name()), metric);
  }

  private static Row features() {
    return new Row(
        "features",
        "the testkit, futures, topics, routers, names, streams and supervisors at large sizes",
        Row.Group.CLASSIC,
        Row.Processes.ONE,
        List.of(
            feature("advance-after-end", "advance, after an actor has ended", "µs"),
            feature("advance-1000", "advance, for each of 1,000 actors with timers", "µs"),
            feature("advance-10000", "  for each of 10,000", "µs"),
            feature("ask-async-joined", "a handler waits for askAsync", "µs"),
            feature("multi-call", "  for multiCall", "µs"),
            feature("close-topics", "close, for each topic with a subscriber", "µs"),
            feature("least-loaded", "leastLoaded, a job for 64 busy workers", "µs"),
            feature("running-names", "all pages of 30,000 running names", "ms"),
            feature("for-each", "an event in ActorStream.forEach", "ns"),
            feature("restart", "a restart among 10,000 children", "µs")));
  }

  private static Line feature(String key, String title, String unit) {
    return Line.of(key, title, unit).with(HANDLER, job(FeaturesProbe.class, key), key);
  }

  private static Job job(Class<?> probe, String argument) {
    return new Job.Probe(probe.getName(), List.of(argument), List.of("-XX:+AlwaysPreTouch"));
  }
}
