package dev.talma.benchmarks;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/// The figures of a file that [JsonReport] has written.
final class Report {
  private final Config json;
  private final Map<String, Config> lines = new LinkedHashMap<>();

  Report(String text) {
    json = ConfigFactory.parseString(text); // the library reads JSON, too
    json.getConfigList("lines").forEach(line -> lines.put(line.getString("line"), line));
  }

  /// {@return a fact about the run, such as `processor`}
  String fact(String name) {
    return json.getString(name);
  }

  /// {@return the keys of all lines, in the order of the file}
  Set<String> keys() {
    return lines.keySet();
  }

  /// {@return the median of a system; empty if it was not measured, or if it has failed}
  OptionalDouble median(String key, Side side) {
    String path = "sides." + side.key() + ".median";
    Config line = line(key);
    return line.hasPath(path) ? OptionalDouble.of(line.getDouble(path)) : OptionalDouble.empty();
  }

  String unit(String key) {
    return line(key).getString("unit");
  }

  /// {@return the samples of a system; empty if the line has none for that system}
  ///
  /// @throws Options.UsageException if the report lacks the line, or if its measurement has failed
  Optional<Cell.Measured> find(String key, Side side) {
    Config sides = line(key).getConfig("sides");
    if (!sides.hasPath(side.key())) {
      return Optional.empty();
    }
    Config cell = sides.getConfig(side.key());
    if (cell.hasPath("failed")) {
      throw new Options.UsageException(
          "%s has failed for %s: %s".formatted(key, side.title(), cell.getString("failed")));
    }
    boolean atLeast = cell.getBoolean("atLeast");
    return Optional.of(
        new Cell.Measured(
            cell.getDoubleList("samples").stream().map(it -> new Sample(it, atLeast)).toList()));
  }

  String figure(String key, Side side) {
    return Table.figure(
        find(key, side)
            .orElseThrow(() -> new Options.UsageException(key + " lacks " + side.title())));
  }

  /// Whether both systems have a figure, and that of the first one is better.
  boolean beats(String key, Side one, Side other) {
    Optional<Sample> first = find(key, one).map(Cell.Measured::median);
    Optional<Sample> second = find(key, other).map(Cell.Measured::median);
    if (first.isEmpty() || second.isEmpty() || first.get().atLeast()) {
      return false;
    }
    double difference = first.get().value() - second.get().value();
    return unit(key).endsWith("/s") ? difference > 0 : difference < 0;
  }

  private Config line(String key) {
    Config line = lines.get(key);
    if (line == null) {
      throw new Options.UsageException(
          "the file has no figures for " + key + "; make it with ./talma bench publish");
    }
    return line;
  }
}
