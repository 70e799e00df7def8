package dev.talma.internal.observe;

import dev.talma.internal.Telemetry;
import dev.talma.internal.support.SafeLog;
import dev.talma.jdbc.WarmUp;
import dev.talma.observation.Gauge;
import dev.talma.observation.Problem;
import dev.talma.observation.Problems;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.Metrics;
import dev.talma.spi.PlainText;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Keeps the current [Problems] and the gauges of one system. Logs when a problem begins and when
/// it ends.
///
/// *Threading*: any thread. The log and the metrics are called without the lock of this object. The
/// built-in kinds have their time series from the start, so a shared thread that reports one calls
/// no code of the program.
public final class ProblemRegistry implements Problems {
  private static final Gauge PROBLEM_COUNT =
      new Gauge("talma.problems", "kind", "Problems of a kind that the system has now");

  private final Logger log = WarmUp.logger("dev.talma");
  private final TimeSource time;

  // The lock of this object guards the fields below.
  private final Map<Key, Entry> problems = new LinkedHashMap<>();
  private final Map<Key, Series> gauges = new HashMap<>();

  /// Gets each new series; null until the metrics have begun.
  private @Nullable Consumer<Series> metrics;

  private record Key(String name, String subject) {}

  private record Entry(Problem problem, boolean hasLoggedCause) {}

  /// The value of a gauge for one subject.
  private static final class Series implements DoubleSupplier {
    private final Gauge gauge;
    private final String subject;
    private volatile double value;
    private volatile DoubleSupplier source = () -> value;

    Series(Gauge gauge, String subject) {
      this.gauge = gauge;
      this.subject = subject;
    }

    @Override
    public double getAsDouble() {
      return source.getAsDouble();
    }

    void addTo(Metrics.Recorder recorder) {
      recorder.gaugeStarted(gauge, subject, this);
    }
  }

  public ProblemRegistry(TimeSource time) {
    this.time = time;
  }

  /// Registers all existing gauges with the metrics. Later gauges are registered when they are
  /// created.
  public void begin(Telemetry telemetry) {
    Problem.Kind.builtIn().forEach(kind -> series(PROBLEM_COUNT, kind.name()));
    Consumer<Series> add = series -> telemetry.report(series::addTo);
    List<Series> earlier;
    synchronized (this) {
      metrics = add;
      earlier = List.copyOf(gauges.values());
    }
    earlier.forEach(add);
  }

  @Override
  public synchronized List<Problem> now() {
    return problems.values().stream()
        .map(Entry::problem)
        .sorted(Comparator.comparing(problem -> problem.kind().severity()))
        .toList();
  }

  @Override
  public void report(Problem.Kind kind, String subject, String detail) {
    String line = PlainText.of(detail);
    if (put(kind, subject, line, false)) {
      SafeLog.say(() -> log.warn("{} [problem {}]", line, kind.name()));
    }
  }

  @Override
  public void report(Problem.Kind kind, String subject, String detail, Throwable cause) {
    Objects.requireNonNull(cause, "cause");
    String line = PlainText.of(detail);
    if (put(kind, subject, line, true)) {
      SafeLog.say(() -> log.error("{} [problem {}]", line, kind.name(), cause));
    }
  }

  /// Adds or updates a problem. {@return whether to log it: it is new, or has a cause for the first
  /// time}
  private boolean put(Problem.Kind kind, String subject, String detail, boolean hasCause) {
    Key key = new Key(kind.name(), Objects.requireNonNull(subject, "subject"));
    Series count = series(PROBLEM_COUNT, kind.name());
    synchronized (this) {
      Entry before = problems.get(key);
      boolean hadCause = before != null && before.hasLoggedCause;
      var since = before == null ? time.now() : before.problem.since();
      problems.put(key, new Entry(new Problem(kind, subject, detail, since), hasCause || hadCause));
      count.value = count(kind);
      return before == null || (hasCause && !hadCause);
    }
  }

  @Override
  public void clear(Problem.Kind kind, String subject) {
    Entry ended;
    synchronized (this) {
      ended = problems.remove(new Key(kind.name(), Objects.requireNonNull(subject, "subject")));
      if (ended == null) {
        return;
      }
      Objects.requireNonNull(gauges.get(new Key(PROBLEM_COUNT.name(), kind.name()))).value =
          count(kind);
    }
    String of = subject.isEmpty() ? "" : " of " + PlainText.of(subject);
    String took = SafeToString.of(Duration.between(ended.problem.since(), time.now()));
    SafeLog.say(() -> log.info("The problem {}{} is over, after {}", kind.name(), of, took));
  }

  private double count(Problem.Kind kind) {
    return (double) problems.keySet().stream().filter(key -> key.name.equals(kind.name())).count();
  }

  @Override
  public void publish(Gauge gauge, String subject, double value) {
    series(gauge, Objects.requireNonNull(subject, "subject")).value = value;
  }

  /// Publishes a gauge whose value is computed each time that it is read.
  void publishOnDemand(Gauge gauge, String subject, DoubleSupplier value) {
    series(gauge, subject).source = value;
  }

  /// {@return the time series of a gauge for a subject, which is created and registered on first
  /// use}
  private Series series(Gauge gauge, String subject) {
    Series made = new Series(gauge, subject);
    Consumer<Series> add;
    synchronized (this) {
      Series known = gauges.putIfAbsent(new Key(gauge.name(), subject), made);
      if (known != null) {
        return known;
      }
      add = metrics;
    }
    if (add != null) {
      add.accept(made);
    }
    return made;
  }

  @Override
  public String toString() {
    return now().stream().map(Problem::detail).toList().toString();
  }
}
