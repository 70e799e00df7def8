package dev.talma.micrometer;

import dev.talma.ActorSystem;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.Gauge;
import dev.talma.spi.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;

/// The meters of one system. Most of them read the counters of the system when the registry asks
/// for a value.
final class SystemMeters implements Metrics.Recorder {
  private static final String LIVE = "talma.actors.live";

  /// How many types of actors have a tag of their own. Types come from the code of the program, so
  /// a program with more types probably makes a type for each name by mistake.
  private static final int MAX_TYPES = 100;

  /// How many pairs of a type and a message class have a timer of their own.
  private static final int MAX_SLOW_MESSAGES = 200;

  /// The tag of all further types.
  private static final String OTHER = "other";

  private final ActorSystem system;
  private final Meters meters;

  /// The types that have a tag of their own.
  private final Set<String> types = ConcurrentHashMap.newKeySet();

  /// The numbers of waiting messages, by the tag of their types. Only [#OTHER] has several numbers.
  private final Map<String, List<LongSupplier>> waiting = new ConcurrentHashMap<>();

  private final Map<Asked, Timer> asks = new ConcurrentHashMap<>();

  /// The lock of this map guards it.
  private final Map<SlowMessage, Timer> slowMessages = new HashMap<>();

  private final Map<String, LongAdder> crashes = new ConcurrentHashMap<>();

  private final Map<String, LongAdder> parked = new ConcurrentHashMap<>();

  private final Map<WorkflowEvent, LongAdder> workflows = new ConcurrentHashMap<>();

  /// The values of the published gauges. Only [#OTHER] has several values.
  private final Map<Series, List<DoubleSupplier>> gauges = new ConcurrentHashMap<>();

  private record Series(Gauge gauge, String tag) {}

  private record WorkflowEvent(String type, String event, String cause) {}

  private record SlowMessage(String type, String message) {}

  private record Asked(String type, Metrics.AskOutcome outcome) {}

  SystemMeters(MeterRegistry registry, ActorSystem system) {
    this.system = system;
    this.meters = new Meters(registry, Tags.of("system", system.name()));
    if (meters.has(LIVE)) {
      throw new IllegalStateException(
          "The registry already has the metrics of a system with the name "
              + system.name()
              + ". Systems that share a registry need different names");
    }
    meters.removeFormer();
    register();
  }

  private void register() {
    meters.gauge(LIVE, "Actors that have not ended", system, s -> s.counters().live());
    counter("talma.actors.started", "Actors that have started", Counters::started);
    counter(
        "talma.actors.crashes", "Exceptions that the code of actors has thrown", Counters::crashes);
    counter("talma.actors.restarts", "Restarts of actors after a crash", Counters::restarts);
    counter("talma.messages.handled", "Messages that actors have handled", Counters::handled);
    counter(
        "talma.messages.rejected",
        "Messages that full mailboxes have rejected",
        Counters::rejected);
    for (DeadLetter.Reason reason : DeadLetter.Reason.values()) {
      counter(
          "talma.dead.letters",
          "Messages that no actor will handle",
          counters -> counters.deadLetters(reason),
          "reason",
          lowerCase(reason));
    }
    if (system.settings().store().isPresent()) { // so that the first failure is an increase
      Timer _ = commits(true);
      Timer _ = commits(false);
      system
          .settings()
          .types()
          .forEach(type -> parked.computeIfAbsent(tag(type.name()), this::parkedOf));
    }
    try {
      ClusterMeters.register(system, meters);
    } catch (NoClassDefFoundError absent) {
      // a program without the cluster module has no nodes
    }
  }

  private void counter(
      String name, String description, ToDoubleFunction<Counters> value, String... tags) {
    meters.counter(name, description, system, s -> value.applyAsDouble(s.counters()), tags);
  }

  static String lowerCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  // --- types of actors

  @Override
  public void typeStarted(String type, LongSupplier messages) {
    waiting.computeIfAbsent(tag(type), this::waiting).add(messages);
    LongAdder _ = crashesOf(type); // so that the first crash is an increase
  }

  @Override
  public void crashed(String type) {
    crashesOf(type).increment();
  }

  private LongAdder crashesOf(String type) {
    return crashes.computeIfAbsent(
        tag(type),
        tag -> {
          LongAdder count = new LongAdder();
          meters.counter(
              "talma.actors.crashes.by.type",
              "Exceptions that the code of the actors of a type has thrown",
              count,
              LongAdder::sum,
              "type",
              tag);
          return count;
        });
  }

  private List<LongSupplier> waiting(String tag) {
    List<LongSupplier> types = new CopyOnWriteArrayList<>();
    meters.gauge(
        "talma.messages.waiting",
        "Messages that wait in the mailboxes of all actors of a type",
        types,
        all -> all.stream().mapToLong(LongSupplier::getAsLong).sum(),
        "type",
        tag);
    return types;
  }

  /// {@return the tag of a type}
  private String tag(String type) {
    if (!types.contains(type) && types.size() < MAX_TYPES) {
      admit(type);
    }
    return types.contains(type) ? type : OTHER;
  }

  private synchronized void admit(String type) {
    if (types.size() < MAX_TYPES) {
      types.add(type);
    }
  }

  // --- events

  @Override
  public void asked(String type, Metrics.AskOutcome outcome, Duration took) {
    Asked asked = new Asked(tag(type), outcome);
    Timer timer = asks.get(asked); // without the lock of computeIfAbsent
    if (timer == null) {
      timer = asks.computeIfAbsent(asked, this::timer);
    }
    timer.record(took);
  }

  private Timer timer(Asked asked) {
    return meters.timer(
        "talma.asks",
        "Time from an ask to its outcome",
        "type",
        asked.type(),
        "outcome",
        lowerCase(asked.outcome()));
  }

  @Override
  public void slowMessage(String type, String message, Duration took) {
    var pair = new SlowMessage(tag(type), message);
    Timer timer;
    synchronized (slowMessages) {
      boolean hasOwn = slowMessages.size() < MAX_SLOW_MESSAGES || slowMessages.containsKey(pair);
      timer =
          slowMessages.computeIfAbsent(
              hasOwn ? pair : new SlowMessage(pair.type, OTHER), this::timer);
    }
    timer.record(took);
  }

  private Timer timer(SlowMessage pair) {
    return meters.timer(
        "talma.messages.slow",
        "Time of the messages for which an actor has needed more than 10 ms",
        "type",
        pair.type,
        "message",
        pair.message);
  }

  @Override
  public void committed(int changes, boolean succeeded, Duration took) {
    commits(succeeded).record(took);
    if (succeeded) {
      meters
          .summary("talma.store.changes", "Changes of durable actors in one commit")
          .record(changes);
    }
  }

  @Override
  public void parked(String type) {
    parked.computeIfAbsent(tag(type), this::parkedOf).increment();
  }

  private LongAdder parkedOf(String tag) {
    LongAdder count = new LongAdder();
    meters.counter(
        "talma.work.parked",
        "Stored messages and reminders that were parked",
        count,
        LongAdder::sum,
        "type",
        tag);
    return count;
  }

  @Override
  public void workflow(String type, String event, String cause) {
    workflows.computeIfAbsent(new WorkflowEvent(tag(type), event, cause), this::count).increment();
  }

  private LongAdder count(WorkflowEvent key) {
    LongAdder count = new LongAdder();
    meters.counter(
        "talma.workflows",
        "Workflows that have started, have ended, or were found stuck",
        count,
        LongAdder::sum,
        "type",
        key.type(),
        "event",
        key.event(),
        "cause",
        key.cause());
    return count;
  }

  @Override
  public void stepAttempted(String type, boolean succeeded, Duration took) {
    meters
        .timer(
            "talma.workflow.steps",
            "Time of an attempt of a workflow's step",
            "type",
            tag(type),
            "outcome",
            succeeded ? "returned" : "failed")
        .record(took);
  }

  @Override
  public void gaugeStarted(Gauge gauge, String subject, DoubleSupplier value) {
    String tag = gauge.tag().equals("type") ? tag(subject) : subject;
    gauges.computeIfAbsent(new Series(gauge, tag), this::sum).add(value);
  }

  private List<DoubleSupplier> sum(Series series) {
    List<DoubleSupplier> values = new CopyOnWriteArrayList<>();
    meters.gauge(
        series.gauge.name(),
        series.gauge.description(),
        values,
        all -> all.stream().mapToDouble(DoubleSupplier::getAsDouble).sum(),
        series.gauge.tag(),
        series.tag);
    return values;
  }

  private Timer commits(boolean succeeded) {
    return meters.timer(
        "talma.store.commits",
        "Time that the store needs for a commit",
        "outcome",
        succeeded ? "stored" : "failed");
  }

  @Override
  public void end() {
    meters.close();
  }
}
