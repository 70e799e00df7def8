package dev.talma.benchmarks;

import java.util.List;
import java.util.stream.Stream;

/// The best set-up that we know for a peer in one table. `benchmarks/README.md` has the sources of the
/// settings, and the folder `tuned` of the resources has those of Pekko.
enum Tuning {
  PEKKO_MESSAGES(Side.PEKKO, Side.PEKKO_TUNED, config("messages")),
  PEKKO_ASKS(Side.PEKKO, Side.PEKKO_TUNED, config("asks")),
  PEKKO_BLOCKING(
      Side.PEKKO,
      Side.PEKKO_TUNED,
      config("blocking"),
      "--add-opens=java.base/java.lang=ALL-UNNAMED"),
  PEKKO_MIXED(Side.PEKKO, Side.PEKKO_TUNED, config("mixed")),
  PEKKO_CLUSTER(Side.PEKKO, Side.PEKKO_TUNED, config("cluster")),
  BEAM_MESSAGES(Side.BEAM, Side.BEAM_TUNED, "+swt", "very_high");

  private final Side untuned;
  private final Side tuned;

  @SuppressWarnings("ImmutableEnumChecker") // the list cannot be changed
  private final List<String> options;

  Tuning(Side untuned, Side tuned, String... options) {
    this.untuned = untuned;
    this.tuned = tuned;
    this.options = List.of(options);
  }

  private static String config(String name) {
    return "-Dconfig.resource=tuned/" + name + ".conf";
  }

  /// {@return a copy of a row that also measures the tuned peer} The tuned peer runs the same program as
  /// the peer with its defaults, only with further options.
  Row addTo(Row row) {
    List<Line> lines = row.lines().stream().map(this::addTo).toList();
    return new Row(row.name(), row.description(), row.group(), row.processes(), lines);
  }

  private Line addTo(Line line) {
    Line.Source source = line.sources().get(untuned);
    return source == null ? line : line.with(tuned, tune(source.job()), source.metric());
  }

  private Job tune(Job job) {
    return switch (job) {
      case Job.Jmh(var name, var parameters, var own, var pace) ->
          new Job.Jmh(name, parameters, after(own), pace);
      case Job.Probe(var mainClass, var arguments, var own, var limit) ->
          new Job.Probe(mainClass, arguments, after(own), limit);
      case Job.Beam(var row, var own) -> new Job.Beam(row, after(own));
    };
  }

  private List<String> after(List<String> own) {
    return Stream.concat(own.stream(), options.stream()).toList();
  }
}
