package dev.talma.observer;

import dev.talma.ActorSystem;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.observer.tables.ActorTables;
import dev.talma.plumbing.LiveActor;
import dev.talma.plumbing.MessageCounts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Finds the actors that spend the most time in messages, or take the most messages.
///
/// Each look chooses candidates: the actors with the most messages, those that are in a message, and the
/// busiest so far. Until the next look, a thread samples what they do. So no message is timed. For example,
/// a room whose caller waits for each reply never has a waiting message, but is in a message in 95 % of the
/// samples.
///
/// *Threading*: any thread.
final class BusiestActors implements AutoCloseable {
  private static final int MAX_SHOWN = 20;

  /// So many candidates come from each of the three sources.
  private static final int MAX_CANDIDATES = 50;

  private static final long BETWEEN_SAMPLES = Duration.ofMillis(10).toNanos();

  private final ActorSystem system;
  private final MessageCounts messages;
  private final Thread sampler =
      Thread.ofPlatform()
          .daemon()
          .name("talma-observer-samples")
          .unstarted(this::sampleUntilClosed);

  // The lock of this object guards the fields below, and the candidates.
  private Map<LiveActor, Candidate> candidates = Map.of();
  private int looks;
  private long lastNanos;

  /// What was seen of an actor between two looks.
  private static final class Period {
    long nanos;
    long messages;
    int samples;
    int inMessage;
    int computing;
  }

  private static final class Candidate {
    final LiveActor actor;
    final Deque<Period> ended = new ArrayDeque<>();
    Period current = new Period();
    int unreported;

    Candidate(LiveActor actor) {
      this.actor = actor;
      this.unreported = actor.unreported();
    }

    void endPeriod(long nanos, long reported) {
      int before = unreported;
      unreported = actor.unreported();
      current.nanos = nanos;
      current.messages = Math.max(0, reported + unreported - before);
      ended.add(current);
      current = new Period();
      while (ended.size() > 1 && sum(it -> it.nanos) > TypeCensus.WINDOW) {
        ended.removeFirst();
      }
    }

    double sum(ToLongFunction<Period> part) {
      return (double) ended.stream().mapToLong(part).sum();
    }

    ActorTables.Busy row() {
      double samples = Math.max(1, sum(it -> it.samples));
      return new ActorTables.Busy(
          actor.path(),
          actor.handlerClass(),
          sum(it -> it.messages) * 1e9 / Math.max(1, sum(it -> it.nanos)),
          sum(it -> it.inMessage) / samples,
          sum(it -> it.computing) / samples);
    }
  }

  BusiestActors(ActorSystem system, MessageCounts messages) {
    this.system = system;
    this.messages = messages;
    sampler.start();
  }

  private void sampleUntilClosed() {
    // a system that kills its actors runs no clean-up of the agent
    while (!Thread.currentThread().isInterrupted() && !system.isTerminated()) {
      // a fixed period could match that of an actor's timer
      LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(2 * BETWEEN_SAMPLES));
      sample();
    }
  }

  private synchronized void sample() {
    for (Candidate each : candidates.values()) {
      each.current.samples++;
      if (each.actor.isInMessage()) {
        each.current.inMessage++;
        each.current.computing += each.actor.isComputing() ? 1 : 0;
      }
    }
  }

  /// Ends a period, and begins the next one.
  ///
  /// @param inMessage the actors that the look has found in a message
  /// @return empty for the first two looks: the first begins to count, and the second chooses candidates
  synchronized Optional<List<ActorTables.Busy>> endLook(long nanos, Stream<LiveActor> inMessage) {
    Map<LiveActor, Long> counts = messages.byActor();
    candidates
        .values()
        .forEach(it -> it.endPeriod(nanos - lastNanos, counts.getOrDefault(it.actor, 0L)));
    List<Map.Entry<LiveActor, ActorTables.Busy>> busiest =
        ActorTables.Busy.inOrder(
            candidates.values().stream()
                .map(it -> Map.entry(it.actor, it.row()))
                .filter(it -> it.getValue().weight() > 0 && isCandidate(it.getKey()))
                .toList(),
            Map.Entry::getValue);
    lastNanos = nanos;
    Stream<LiveActor> withMostMessages =
        counts.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .map(Map.Entry::getKey);
    Map<LiveActor, Candidate> next = new HashMap<>();
    Stream.of(busiest.stream().map(Map.Entry::getKey), withMostMessages, inMessage)
        .flatMap(source -> source.filter(BusiestActors::isCandidate).limit(MAX_CANDIDATES))
        .forEach(actor -> next.put(actor, candidates.getOrDefault(actor, new Candidate(actor))));
    candidates = next;
    messages.beginPeriod(next.keySet());
    return ++looks < 3
        ? Optional.empty()
        : Optional.of(busiest.stream().limit(MAX_SHOWN).map(Map.Entry::getValue).toList());
  }

  /// The runner of a workflow's step waits by design, and has its own report.
  private static boolean isCandidate(LiveActor actor) {
    return actor.state() != State.STOPPED && !ActorTree.isHidden(actor) && !actor.hasInternalType();
  }

  @Override
  public void close() {
    sampler.interrupt();
  }
}
