package dev.talma.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The options of the measured JVMs. All compared systems use the same options.
///
/// @param collector the garbage collector
/// @param compactHeaders whether the JVM uses compact object headers
/// @param more the options that the user added
record ForkOptions(Collector collector, boolean compactHeaders, List<String> more) {

  /// The heap size for rows without a heap size of their own. The JVM never resizes its heap during
  /// a measurement.
  private static final List<String> HEAP = List.of("-Xms1g", "-Xmx1g");

  /// JMH and Pekko use `sun.misc.Unsafe`, about which the JDK would print a warning. Pekko's remoting
  /// does not start without the JDK's internal `Unsafe`. Talma uses neither.
  private static final List<String> UNSAFE =
      List.of(
          "--sun-misc-unsafe-memory-access=allow",
          "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");

  ForkOptions {
    more = List.copyOf(more);
  }

  /// A garbage collector.
  enum Collector {
    G1("-XX:+UseG1GC"),
    PARALLEL("-XX:+UseParallelGC"),
    SERIAL("-XX:+UseSerialGC"),
    Z("-XX:+UseZGC");

    private final String flag;

    Collector(String flag) {
      this.flag = flag;
    }

    static Collector of(String name) {
      return Stream.of(values())
          .filter(collector -> collector.name().equals(name.toUpperCase(Locale.ROOT)))
          .findFirst()
          .orElseThrow(() -> new Options.UsageException("no collector is called '" + name + "'"));
    }
  }

  /// {@return the options for one job} The job's own options come last, so they override the common
  /// options.
  List<String> of(List<String> jobOptions) {
    var all = new ArrayList<String>(HEAP);
    all.add(collector.flag);
    all.add((compactHeaders ? "-XX:+" : "-XX:-") + "UseCompactObjectHeaders");
    all.addAll(UNSAFE);
    all.addAll(more);
    all.addAll(jobOptions);
    return all;
  }

  @Override
  public String toString() {
    return "%s, %s, compact object headers %s%s"
        .formatted(
            collector.flag,
            String.join(" ", HEAP),
            compactHeaders ? "on" : "off",
            more.isEmpty() ? "" : ", " + String.join(" ", more));
  }
}
