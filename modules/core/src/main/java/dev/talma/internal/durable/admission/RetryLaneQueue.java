package dev.talma.internal.durable.admission;

import dev.talma.durable.RetryLanes;
import dev.talma.internal.support.Nanos;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Decides when the retries of one type start, by the rule of [RetryLanes].
///
/// A waiting retry is in the store, and has only a *ticket* here. When its lane has room, it is
/// *invited*, and its place is kept while it comes back. For example, four retries run, and a last
/// attempt waits. One retry ends, so the last attempt is invited, and a newer one has to wait.
///
/// *Threading*: one call at a time. The same calls give the same results.
final class RetryLaneQueue {
  /// How long the place of an invited retry is kept. It may be queued by `withMaxRunning` meanwhile.
  private static final long KEPT_NANOS = Duration.ofSeconds(5).toNanos();

  /// An invited retry that has not come back by then has moved to another node.
  private static final long FORGOTTEN_NANOS = Duration.ofDays(1).toNanos();

  /// Each lane is four times as wide as the next one, so no process can fill a lane beyond this one.
  private static final int WIDEST_LANE = 15;

  /// Identifies a retry.
  record Key(String name, String id) {}

  /// What becomes of a retry that asks.
  sealed interface Decision {
    /// The retry starts now.
    ///
    /// @param isServed whether the retry has waited, and has then got a place in its lane
    record Start(boolean isServed) implements Decision {}

    record Wait(long nanos) implements Decision {}
  }

  private static final class Ticket {
    final Key key;
    final int lane;
    final long arrival;
    Runnable invite;
    long invitedAt;

    /// Whether the retry starts without a place: its time has run out, or an operator has said so.
    boolean isExcused;

    Ticket(Key key, int lane, long arrival, Runnable invite) {
      this.key = key;
      this.lane = lane;
      this.arrival = arrival;
      this.invite = invite;
    }
  }

  private final NavigableMap<Key, Ticket> tickets =
      new TreeMap<>(Comparator.comparing(Key::name).thenComparing(Key::id));

  // Each ticket is in one of these three, the oldest first. A lane's number is the attempts left.
  private final NavigableMap<Integer, SequencedSet<Ticket>> lanes = new TreeMap<>();
  private final SequencedSet<Ticket> invited = new LinkedHashSet<>();
  private final SequencedSet<Ticket> overdue = new LinkedHashSet<>();

  private int running;

  /// When a served retry has last succeeded: see [Decision.Start]. A retry that starts beside a full
  /// lane does not show that the lane moves, so its success must not prolong the wait of the others.
  private Optional<Long> progress = Optional.empty();

  private static long width(RetryLanes rule, int lane) {
    return (long) rule.width() << (2 * lane);
  }

  private long timeLeft(RetryLanes rule, Ticket ticket, long now) {
    long waited = Math.min(now - ticket.arrival, now - progress.orElse(ticket.arrival));
    return ticket.isExcused ? 0 : Nanos.of(rule.maxWait()) - waited;
  }

  Decision enter(RetryLanes rule, Key key, int attemptsLeft, Runnable invite, long now) {
    int lane = Math.clamp(attemptsLeft, 0, WIDEST_LANE);
    Ticket known = tickets.get(key);
    boolean wasInvited = known != null && (invited.contains(known) || overdue.contains(known));
    boolean hasPlace = running + (wasInvited ? 0 : invited.size()) < width(rule, lane);
    if (hasPlace || (known != null && timeLeft(rule, known, now) <= 0)) {
      withdraw(key);
      running++;
      return new Decision.Start(known != null && hasPlace);
    }
    if (known != null && known.lane == lane) {
      known.invite = invite;
      if (wasInvited) { // a retry of a wider lane has taken its place
        unlist(known);
        lane(lane).addFirst(known);
      }
      return new Decision.Wait(timeLeft(rule, known, now));
    }
    withdraw(key);
    var ticket = new Ticket(key, lane, now, invite);
    tickets.put(key, ticket);
    lane(lane).add(ticket);
    return new Decision.Wait(timeLeft(rule, ticket, now));
  }

  private SequencedSet<Ticket> lane(int number) {
    return lanes.computeIfAbsent(number, _ -> new LinkedHashSet<>());
  }

  /// @param isProgress whether the retry was served, and has succeeded
  void ended(boolean isProgress, long now) {
    running--;
    progress = isProgress ? Optional.of(now) : progress;
  }

  /// {@return the invitations that are due} Call this after each change, and regularly.
  List<Runnable> invitations(RetryLanes rule, long now) {
    while (!invited.isEmpty() && now - invited.getFirst().invitedAt >= KEPT_NANOS) {
      overdue.add(invited.removeFirst());
    }
    while (!overdue.isEmpty() && now - overdue.getFirst().invitedAt >= FORGOTTEN_NANOS) {
      withdraw(overdue.getFirst().key);
    }
    List<Runnable> due = new ArrayList<>(0);
    lanes.forEach((number, lane) -> {
      while (!lane.isEmpty()
          && (running + invited.size() < width(rule, number)
              || timeLeft(rule, lane.getFirst(), now) <= 0)) {
        Ticket next = lane.removeFirst();
        next.isExcused = timeLeft(rule, next, now) <= 0;
        next.invitedAt = now;
        invited.add(next);
        due.add(next.invite);
      }
    });
    return due;
  }

  void withdraw(Key key) {
    Ticket ticket = tickets.remove(key);
    if (ticket != null) {
      unlist(ticket);
    }
  }

  private void unlist(Ticket ticket) {
    lane(ticket.lane).remove(ticket);
    invited.remove(ticket);
    overdue.remove(ticket);
  }

  /// Lets the waiting retries of an actor start when they ask next.
  void excuse(String name) {
    of(name).forEach(ticket -> ticket.isExcused = true);
  }

  /// Ends the wait of all retries that have arrived up to a time.
  void excuseUpTo(long time) {
    tickets.values().forEach(ticket -> ticket.isExcused |= ticket.arrival - time <= 0);
  }

  Set<String> invited(String name) {
    return of(name).stream()
        .filter(ticket -> invited.contains(ticket) || overdue.contains(ticket))
        .map(ticket -> ticket.key.id())
        .collect(Collectors.toSet());
  }

  private Collection<Ticket> of(String name) {
    return tickets.subMap(new Key(name, ""), new Key(name + '\0', "")).values();
  }

  int running() {
    return running;
  }

  /// {@return how many retries wait, and are not invited}
  int waiting() {
    return tickets.size() - invited.size() - overdue.size();
  }

  /// {@return the width of the narrowest lane in which a retry waits}
  Optional<Long> bound(RetryLanes rule) {
    return lanes.entrySet().stream()
        .filter(lane -> !lane.getValue().isEmpty())
        .findFirst()
        .map(lane -> width(rule, lane.getKey()));
  }
}
