package dev.talma.benchmarks;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

  /// {@return a fact that the file may lack}
  Optional<String> findFact(String name) {
    return json.hasPath(name) ? Optional.of(fact(name)) : Optional.empty();
  }

  /// {@return one line with the command and the machine of the run}
  String caption(String command) {
    return "./talma bench %s · JDK %s · %s cores, %s · %s"
        .formatted(command, fact("jdk"), fact("cores"), fact("processor"), fact("date"));
  }

  /// {@return the keys of all lines, in the order of the file}
  Set<String> keys() {
    return lines.keySet();
  }

  /// {@return the keys that begin with a prefix, at least one}
  List<String> keysWithPrefix(String prefix) {
    List<String> keys = keys().stream().filter(key -> key.startsWith(prefix)).toList();
    if (keys.isEmpty()) {
      throw missing(prefix + "*");
    }
    return keys;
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
    boolean isCold = cell.hasPath("cold") && cell.getBoolean("cold");
    return Optional.of(
        new Cell.Measured(
            cell.getDoubleList("samples").stream()
                .map(it -> new Sample(it, atLeast, isCold))
                .toList()));
  }

  /// {@return the median sample of a system that must have been measured}
  Sample sample(String key, Side side) {
    return require(key, side).median();
  }

  String figure(String key, Side side) {
    return Table.figure(require(key, side));
  }

  /// Whether higher figures are better.
  boolean isRate(String key) {
    return unit(key).endsWith("/s");
  }

  /// {@return the system with the best median}
  Side leader(String key, List<Side> sides) {
    Comparator<Side> byMedian = Comparator.comparingDouble(side -> sample(key, side).value());
    return isRate(key) ? Collections.max(sides, byMedian) : Collections.min(sides, byMedian);
  }

  /// {@return the measured set-up of the same system that has the best median}
  Side bestSetup(String key, Side side) {
    List<Side> setups =
        Stream.of(Side.values())
            .filter(each -> each.untuned() == side.untuned() && find(key, each).isPresent())
            .toList();
    return setups.isEmpty() ? side : leader(key, setups);
  }

  /// {@return the systems with the best figure} Figures that are printed as the same number tie.
  ///
  /// Nobody wins without a rival, or if a lower bound leaves the order open: 20 ms beats `> 30`, but
  /// may or may not beat `> 10`.
  Set<Side> best(String key, List<Side> sides) {
    if (sides.size() < 2) {
      return Set.of();
    }
    Side leader = leader(key, sides);
    boolean isOpen =
        isRate(key)
            ? sides.stream().anyMatch(side -> side != leader && sample(key, side).atLeast())
            : sample(key, leader).atLeast();
    if (isOpen) {
      return Set.of();
    }
    return sides.stream()
        .filter(side -> number(key, side).equals(number(key, leader)))
        .collect(Collectors.toSet());
  }

  private String number(String key, Side side) {
    return figure(key, side).replace("~", "").replace(Table.COLD, "");
  }

  private Cell.Measured require(String key, Side side) {
    return find(key, side)
        .orElseThrow(() -> new Options.UsageException(key + " lacks " + side.title()));
  }

  private Config line(String key) {
    Config line = lines.get(key);
    if (line == null) {
      throw missing(key);
    }
    return line;
  }

  private static Options.UsageException missing(String key) {
    return new Options.UsageException(
        "the file has no figures for " + key + "; make it with ./talma bench publish");
  }
}
