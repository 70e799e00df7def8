package dev.talma.internal.durable.jobs;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoredMessage;
import dev.talma.internal.durable.admission.ActorStartWindow;
import dev.talma.internal.durable.admission.AdmissionControl;
import dev.talma.internal.durable.admission.BacklogDurationReporter;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.jdbc.Instances;
import dev.talma.observation.Gauge;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Tells actors that transactions of the program have left messages for them. Each actor then moves
/// these messages into its own outbox: see `OutputBuffer.takeInbox()`.
///
/// A commit of the program cannot be observed, so this class polls: often while this process sends
/// or finds messages, and otherwise with the searches of [StorePollingScheduler]. If other programs
/// may send by SQL, the polls never pause for long. The pauses also follow the clock of a test. The
/// age of a message and [#ATTENTION] are real time, as the times of transactions are.
///
/// *Threading*: any thread may call [#expect()]; one thread at a time runs [#run()].
final class InboxTablePoller {
  private static final Duration PERIOD = Duration.ofMillis(50);

  /// The period of an idle system that accepts calls from SQL.
  private static final Duration IDLE_PERIOD = Duration.ofMillis(100);

  /// How long the short period lasts after the last message.
  private static final long ATTENTION = Duration.ofSeconds(30).toNanos();

  /// How many of the oldest messages a poll reads. If more wait, each type also goes through its
  /// names. So neither one name nor one type holds back the others.
  private static final int OLDEST = 256;

  /// The pause of a type whose names had nothing new, and the time between two hints to other nodes.
  private static final long REST = Duration.ofMillis(250).toNanos();

  private static final int MOST_HINTS = 8;
  private static final Duration LATE = Duration.ofSeconds(2);

  private final StoreWriter writer;
  private final SystemHost host;
  private final Runnable request;
  private final AtomicBoolean hasTimer = new AtomicBoolean();
  private volatile long attentiveUntil = System.nanoTime();
  private volatile boolean expectsSql;

  private final AdmissionControl admission;
  private final Set<String> types;
  private final Map<String, Round> rounds = new HashMap<>();
  private final Map<String, BacklogDurationReporter> backlogDurations = new HashMap<>();

  /// The messages of the last poll, by their ids.
  private Set<Long> seen = Set.of();

  /// The actors that may have taken their messages since the present poll has begun to read, and
  /// those that another instance holds.
  private final Set<ActorId> told = new HashSet<>();

  private long nextHints;

  /// The way through the names of one type.
  private final class Round {
    String after = "";
    long next = admission.clock.nanoTime();

    /// Since when the type has had names with messages; null if it has none.
    @Nullable Instant since;
  }

  /// @param types the names of the served types; the set may grow
  /// @param request lets a thread call [#run()]
  InboxTablePoller(
      StoreWriter writer,
      SystemHost host,
      AdmissionControl admission,
      Set<String> types,
      Runnable request) {
    this.admission = admission;
    this.types = types;
    this.writer = writer;
    this.host = host;
    this.request = request;
    this.nextHints = admission.clock.nanoTime();
  }

  /// Called when a message may be committed soon.
  void expect() {
    attentiveUntil = System.nanoTime() + ATTENTION;
    pollAfter(PERIOD);
  }

  /// Called when other programs may commit messages at any time.
  void expectSql() {
    expectsSql = true;
    pollAfter(IDLE_PERIOD);
  }

  private void pollAfter(Duration pause) {
    if (!host.isClosing() && hasTimer.compareAndSet(false, true)) {
      admission.clock.schedule(
          pause,
          () -> {
            hasTimer.set(false);
            request.run();
          });
    }
  }

  /// @throws CompletionException if the store fails
  void run() {
    told.clear();
    for (String type : types) {
      admission.gate(type).inbox.names().forEach(name -> told.add(new ActorId(type, name)));
    }
    List<StoredMessage> oldest =
        writer
            .insist(
                null,
                store -> {
                  List<StoredMessage> page = store.inbox().oldest(OLDEST);
                  told.addAll(
                      Instances.heldElsewhere(
                          store, page.stream().map(StoredMessage::target).toList()));
                  return page;
                })
            .join();
    oldest.stream().map(StoredMessage::target).distinct().forEach(this::tell);
    if (oldest.size() < OLDEST) {
      rounds.clear();
    } else {
      types.forEach(this::goOn);
    }
    hintOtherNodes(oldest);
    Set<Long> ids = oldest.stream().map(StoredMessage::number).collect(Collectors.toSet());
    if (!seen.containsAll(ids) || oldest.size() == OLDEST) {
      attentiveUntil = System.nanoTime() + ATTENTION;
    }
    seen = ids;
    report(oldest);
    if (attentiveUntil - System.nanoTime() > 0) {
      pollAfter(PERIOD);
    } else if (expectsSql) {
      pollAfter(IDLE_PERIOD);
    }
  }

  /// {@return whether the actor was told}
  private boolean tell(ActorId actor) {
    ActorStartWindow window = admission.gate(actor.type()).inbox;
    if (window.room() == 0
        || !host.isLocal(actor)
        || !told.add(actor)
        || !window.open(actor.name(), !host.isRunning(actor))) {
      return false;
    }
    if (!host.tellOfInbox(actor)) {
      window.fail(actor.name());
    }
    return true;
  }

  /// Each node takes the messages of its own actors. But a node that has seen none polls rarely, until
  /// one of its actors is told.
  private void hintOtherNodes(List<StoredMessage> oldest) {
    if (admission.clock.nanoTime() - nextHints < 0) {
      return;
    }
    List<ActorId> left =
        new ArrayList<>(
            oldest.stream()
                .filter(each -> seen.contains(each.number()))
                .map(StoredMessage::target)
                .distinct()
                .filter(actor -> !host.isLocal(actor))
                .toList());
    if (!left.isEmpty()) {
      Collections.shuffle(left);
      left.stream().limit(MOST_HINTS).forEach(host::tellOfInbox);
      nextHints = admission.clock.nanoTime() + REST;
    }
  }

  private void goOn(String type) {
    Round round = rounds.computeIfAbsent(type, _ -> new Round());
    int room = admission.gate(type).inbox.room();
    if (room == 0 || admission.clock.nanoTime() - round.next < 0) {
      return;
    }
    String after = round.after;
    List<String> names =
        writer
            .insist(
                null,
                store -> {
                  List<String> page = store.inbox().names(type, after, room);
                  told.addAll(
                      Instances.heldElsewhere(
                          store, page.stream().map(it -> new ActorId(type, it)).toList()));
                  return page;
                })
            .join();
    boolean hasTold = false;
    for (String name : names) {
      hasTold |= tell(new ActorId(type, name));
    }
    round.after = names.size() < room ? "" : names.getLast();
    round.next = admission.clock.nanoTime() + (hasTold ? 0 : REST);
    round.since =
        after.isEmpty() && names.size() < room
            ? null
            : Objects.requireNonNullElse(round.since, Instant.now());
  }

  private void report(List<StoredMessage> oldest) {
    Instant now = Instant.now();
    Map<String, Instant> first = new HashMap<>();
    oldest.forEach(each -> first.putIfAbsent(each.target().type(), each.sent()));
    for (String type : types) {
      Round round = rounds.get(type);
      Duration age =
          Duration.between(
              first.getOrDefault(type, round == null || round.since == null ? now : round.since),
              now);
      host.problems().publish(Gauge.INBOX_AGE, type, Math.max(0, age.toMillis()) / 1e3);
      boolean isLate = age.compareTo(LATE) > 0 && !admission.gate(type).isAtMaxRunning();
      backlogDurations
          .computeIfAbsent(type, _ -> new BacklogDurationReporter(host, type))
          .sample(isLate, () -> "calls have waited in the inbox for " + age.toSeconds() + " s");
    }
  }
}
