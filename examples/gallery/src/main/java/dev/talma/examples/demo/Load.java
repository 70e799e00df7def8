package dev.talma.examples.demo;

import dev.talma.ActorRef;
import dev.talma.TalmaException;
import dev.talma.cluster.Cluster;
import dev.talma.examples.distributed.DistributedCounter;
import dev.talma.examples.distributed.DistributedCounter.Counter;
import dev.talma.examples.distributed.DistributedCounter.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;

/// The load of the demonstration: clients that increment the counters, and the results of these
/// requests.
final class Load implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(4);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(50);
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final int TRIES = 5;

  private final Cluster cluster;
  private final List<ActorRef<Counter>> counters = new ArrayList<>();
  private final List<Thread> clients = new ArrayList<>();

  /// For each counter, the node from which the counter has last answered; empty before the first
  /// answer.
  private final AtomicReferenceArray<String> homes;

  private final AtomicLongArray answered;
  private final AtomicLongArray failed;
  private final Map<String, LongAdder> byNode = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> byFailure = new ConcurrentHashMap<>();
  private final Latencies latencies = new Latencies();
  private volatile Outage outage = new Outage("", Set.of());
  private volatile boolean stopped;

  Load(Cluster cluster, int counters, int clients) {
    this.cluster = cluster;
    homes = new AtomicReferenceArray<>(counters);
    answered = new AtomicLongArray(counters);
    failed = new AtomicLongArray(counters);
    for (int i = 0; i < counters; i++) {
      this.counters.add(cluster.actor(DistributedCounter.COUNTER, "counter-" + i));
      homes.set(i, "");
    }
    var seeds = new SplittableRandom(clients);
    for (int i = 0; i < clients; i++) {
      SplittableRandom random = seeds.split();
      this.clients.add(Thread.ofVirtual().name("client-" + i).unstarted(() -> run(random)));
    }
  }

  void start() {
    clients.forEach(Thread::start);
  }

  private void run(SplittableRandom random) {
    try {
      while (!stopped) {
        Thread.sleep(count(random.nextInt(counters.size())) ? PAUSE : PAUSE_AFTER_FAILURE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean count(int index) {
    long start = System.nanoTime();
    try {
      Reading reading = counters.get(index).ask(new Counter.Increment(1), PATIENCE);
      latencies.add(Duration.ofNanos(System.nanoTime() - start));
      homes.set(index, reading.node());
      answered.incrementAndGet(index);
      byNode.computeIfAbsent(reading.node(), _ -> new LongAdder()).increment();
      outage.answered(index, reading.node());
      return true;
    } catch (TalmaException e) {
      failed.incrementAndGet(index);
      byFailure.computeIfAbsent(e.getClass().getSimpleName(), _ -> new LongAdder()).increment();
      return false;
    }
  }

  /// Begins to record the outage after the kill of a node.
  ///
  /// @param node the node that is going to be killed
  Outage begins(String node) {
    outage = new Outage(node, on(node));
    return outage;
  }

  /// {@return whether each counter has answered from the node to which it belongs now}
  boolean isSettled() {
    for (int i = 0; i < homes.length(); i++) {
      var owner = cluster.owner(DistributedCounter.COUNTER, "counter-" + i);
      if (owner.isEmpty() || !owner.get().name().equals(homes.get(i))) {
        return false;
      }
    }
    return true;
  }

  /// {@return the numbers of the counters on a node}
  Set<Integer> on(String node) {
    Set<Integer> there = new HashSet<>();
    for (int i = 0; i < homes.length(); i++) {
      if (homes.get(i).equals(node)) {
        there.add(i);
      }
    }
    return there;
  }

  /// {@return how many asks each node has answered}
  Map<String, Long> byNode() {
    Map<String, Long> sums = new HashMap<>();
    byNode.forEach((node, sum) -> sums.put(node, sum.sum()));
    return sums;
  }

  /// {@return for each kind of failure, how many asks have failed}
  Map<String, Long> byFailure() {
    Map<String, Long> sums = new HashMap<>();
    byFailure.forEach((failure, sum) -> sums.put(failure, sum.sum()));
    return sums;
  }

  long answered() {
    return sum(answered);
  }

  long failed() {
    return sum(failed);
  }

  private static long sum(AtomicLongArray numbers) {
    long sum = 0;
    for (int i = 0; i < numbers.length(); i++) {
      sum += numbers.get(i);
    }
    return sum;
  }

  Latencies latencies() {
    return latencies;
  }

  /// Ends the clients. When the clients have ended, compares the count of each counter with the
  /// number of replies from this counter.
  ///
  /// @return a sentence for each counter whose count is too low or too high
  List<String> check() throws InterruptedException {
    close();
    for (Thread client : clients) {
      client.join();
    }
    List<String> wrong = new ArrayList<>();
    for (int i = 0; i < counters.size(); i++) {
      long count = read(counters.get(i));
      long least = answered.get(i);
      long most = least + failed.get(i); // a failed ask may have been counted
      if (count < least || count > most) {
        wrong.add(counters.get(i).name() + " says " + count + " and not " + least);
      }
    }
    return wrong;
  }

  private static long read(ActorRef<Counter> counter) {
    TalmaException last = null;
    for (int i = 0; i < TRIES; i++) {
      try {
        return counter.ask(new Counter.Get(), PATIENCE).count();
      } catch (TalmaException e) {
        last = e;
      }
    }
    throw new IllegalStateException(counter.name() + " does not answer", last);
  }

  /// Asks the clients to end, and does not wait for them.
  @Override
  public void close() {
    stopped = true;
  }
}
