package dev.talma.testkit;

import dev.talma.durable.ActorId;
import dev.talma.spi.PlainText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// Decides which faults hit one trial, and remembers them.
///
/// A fault is a function of the seed and of a [Point]. Points are counted for each actor, client
/// and method. So a thread that overtakes another thread seldom changes the faults.
///
/// *Threading*: any thread.
final class FaultPlan {
  static final List<Fault> AT_COMMITS =
      List.copyOf(EnumSet.range(Fault.CRASH_BEFORE_COMMIT, Fault.RESTART));
  static final List<Fault> AT_REQUESTS = List.of(Fault.REPEATED_REQUEST);
  static final List<Fault> AT_CALLS = List.of(Fault.LOST_SERVICE_ANSWER, Fault.SERVICE_OUTAGE);

  /// A short load needs dense faults. In a long load, only rare faults reach the end.
  private static final List<Integer> SPACINGS = List.of(3, 4, 6, 8, 12, 16, 32, 64, 128, 512);

  /// A place where a fault can hit: one commit of an actor, request of a client, or call of a
  /// method.
  record Point(String series, int number) {}

  /// A fault at its point.
  ///
  /// @param size 1 to 5; see [Fault] for its meaning
  /// @param place the point, for people
  record Hit(Point point, Fault fault, int size, String place) {
    @Override
    public String toString() {
      return fault + " at " + place;
    }
  }

  private interface Rule {
    Optional<Hit> at(Point point, List<Fault> possible, String place);
  }

  private final Rule rule;
  private final int most;
  private final Map<String, Integer> counts = new HashMap<>();
  private final Map<ActorId, String> seriesOfActors = new HashMap<>();
  private final List<Hit> hits = new ArrayList<>();
  private boolean isPaused;

  private FaultPlan(int most, Rule rule) {
    this.most = most;
    this.rule = rule;
  }

  /// @param spacing one of so many points has a fault; 0 if the seed decides
  static FaultPlan seeded(long seed, Set<Fault> kinds, int most, int spacing) {
    long mixed = new SplittableRandom(seed).nextLong();
    int oneIn = spacing > 0 ? spacing : SPACINGS.get(Math.floorMod(seed - 1, SPACINGS.size()));
    return new FaultPlan(
        most,
        (point, possible, place) -> {
          var random =
              new SplittableRandom(
                  mixed + ((long) point.series().hashCode() << 32) + point.number());
          List<Fault> allowed = possible.stream().filter(kinds::contains).toList();
          return allowed.isEmpty() || random.nextInt(oneIn) > 0
              ? Optional.empty()
              : Optional.of(
                  new Hit(
                      point,
                      allowed.get(random.nextInt(allowed.size())),
                      random.nextInt(1, 6),
                      place));
        });
  }

  static FaultPlan exactly(List<Hit> wanted) {
    return new FaultPlan(
        wanted.size(),
        (point, _, place) ->
            wanted.stream()
                .filter(hit -> hit.point().equals(point))
                .findFirst()
                .map(hit -> new Hit(point, hit.fault(), hit.size(), place)));
  }

  /// The actors of a type are numbered by their first commits, because their names may be random.
  ///
  /// @param mayHit false to only count the commit
  synchronized Optional<Hit> atCommit(ActorId actor, boolean mayHit) {
    String series =
        seriesOfActors.computeIfAbsent(
            actor, _ -> actor.type() + " " + count("actors of " + actor.type()));
    var point = new Point(series, count(series));
    String place =
        "commit %d of %s:%s".formatted(point.number(), actor.type(), PlainText.of(actor.name()));
    return mayHit ? at(point, AT_COMMITS, place) : Optional.empty();
  }

  synchronized Optional<Hit> atRequest(String client) {
    var point = new Point(client, count(client));
    return at(point, AT_REQUESTS, "request " + point.number() + " of " + client);
  }

  synchronized Optional<Hit> atCall(String method) {
    var point = new Point(method, count(method));
    return at(point, AT_CALLS, "call " + point.number() + " of " + method);
  }

  private int count(String series) {
    return counts.merge(series, 1, Integer::sum);
  }

  private Optional<Hit> at(Point point, List<Fault> possible, String place) {
    Optional<Hit> hit =
        isPaused || hits.size() == most ? Optional.empty() : rule.at(point, possible, place);
    hit.ifPresent(hits::add);
    return hit;
  }

  synchronized void pause(boolean value) {
    isPaused = value;
  }

  synchronized boolean isPaused() {
    return isPaused;
  }

  synchronized List<Hit> hits() {
    return List.copyOf(hits);
  }
}
