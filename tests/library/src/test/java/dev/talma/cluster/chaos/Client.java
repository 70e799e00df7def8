package dev.talma.cluster.chaos;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.TalmaException;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.chaos.Tally.Added;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Sends messages to randomly chosen named actors, and records the outcome of each message. A
/// client numbers its messages and sends them one after the other. So each actor gets the messages
/// of one client in ascending order.
final class Client {
  private static final Duration SLACK = Duration.ofSeconds(2);

  /// The records about one actor.
  private static final class Account {
    final String name;
    final ActorRef<Tally> ref;
    final Map<String, List<NumberRange>> acknowledged = new TreeMap<>();
    final Map<String, List<NumberRange>> failed = new TreeMap<>();
    final List<NumberRange> sent = new ArrayList<>();
    final List<String> moves = new ArrayList<>();

    /// For each life of the actor, the start time of the last ask that this life has answered.
    final Map<String, Long> asked = new TreeMap<>();

    Added last = new Added("", "");
    long number;

    Account(String name, ActorRef<Tally> ref) {
      this.name = name;
      this.ref = ref;
    }
  }

  private final String id;
  private final SplittableRandom random;
  private final int burst;
  private final Duration timeout;
  private final LongSupplier longestPause;
  private final List<Account> accounts = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();
  private final AtomicLong acknowledged = new AtomicLong();
  private boolean stopped;

  /// @param burst the limit for the number of messages that the client sends before each ask
  /// @param longestPause the longest pause of this JVM, in nanoseconds; a reply may come later by
  ///   the length of this pause
  Client(
      Cluster cluster,
      ActorType<Tally> type,
      String id,
      int names,
      int burst,
      long seed,
      Duration timeout,
      LongSupplier longestPause) {
    this.id = id;
    this.random = new SplittableRandom(seed);
    this.burst = burst;
    this.timeout = timeout;
    this.longestPause = longestPause;
    for (int i = 0; i < names; i++) {
      accounts.add(new Account("n" + i, cluster.actor(type, "n" + i)));
    }
  }

  void start(ScheduledExecutorService executor, Duration pace) {
    var _ = executor.scheduleWithFixedDelay(this::step, 0, pace.toMillis(), TimeUnit.MILLISECONDS);
  }

  private synchronized void step() {
    if (stopped) {
      return;
    }
    Account account = accounts.get(random.nextInt(accounts.size()));
    boolean flows = true;
    for (int i = random.nextInt(burst); i > 0 && flows; i--) {
      long number = ++account.number;
      try {
        account.ref.send(new Tally.Note(id, number));
        NumberRange.append(account.sent, number);
      } catch (RuntimeException e) {
        failed(account, number, "note", e);
        flows = false;
      }
    }
    ask(account, ++account.number);
  }

  private void ask(Account account, long number) {
    long start = System.nanoTime();
    long begun = System.currentTimeMillis();
    try {
      Added added = account.ref.ask(new Tally.Add(id, number), timeout);
      NumberRange.append(
          account.acknowledged.computeIfAbsent(added.life(), _ -> new ArrayList<>()), number);
      acknowledged.incrementAndGet();
      account.asked.put(added.life(), begun);
      if (!added.equals(account.last)) {
        account.last = added;
        account.moves.add(System.currentTimeMillis() + " " + added.life() + " " + added.node());
      }
    } catch (RuntimeException e) {
      failed(account, number, "add", e);
    }
    long late = System.nanoTime() - start - timeout.toNanos();
    if (late > SLACK.toNanos() + longestPause.getAsLong()) {
      faults.add(
          "An ask to %s took %d ms longer than its timeout"
              .formatted(account.ref.path(), late / 1_000_000));
    }
  }

  long acknowledged() {
    return acknowledged.get();
  }

  private void failed(Account account, long number, String what, RuntimeException e) {
    String why = what + ":" + e.getClass().getSimpleName();
    List<NumberRange> ranges = account.failed.computeIfAbsent(why, _ -> new ArrayList<>());
    NumberRange.append(ranges, number);
    if (!(e instanceof TalmaException)) {
      faults.add(why + " of " + account.ref.path() + ": " + e);
    }
    if (ranges.size() == 1 && NumberRange.count(ranges) == 1) {
      System.err.println(
          System.currentTimeMillis() + " " + id + " " + account.ref.path() + " " + e);
    }
  }

  /// Stops the client after it has finished its present step.
  synchronized void stop() {
    stopped = true;
  }

  /// {@return the records of this client, in the format of [Ledger]}
  synchronized List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (Account account : accounts) {
      String to = account.name + " " + id + " ";
      account.acknowledged.forEach((life, ranges) ->
          lines.add("acknowledged " + to + life + " " + NumberRange.text(ranges)));
      account.failed.forEach(
          (why, ranges) -> lines.add("failed " + to + why + " " + NumberRange.text(ranges)));
      lines.add("sent " + to + NumberRange.text(account.sent));
      account.moves.forEach(move -> lines.add("moved " + to + move));
      account.asked.forEach((life, millis) -> lines.add("asked " + to + life + " " + millis));
    }
    faults.forEach(fault -> lines.add("fault " + id + " " + fault));
    return lines;
  }
}
