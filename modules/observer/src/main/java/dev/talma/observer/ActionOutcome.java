package dev.talma.observer;

import dev.talma.observation.ActorSnapshot.State;
import dev.talma.observation.DeadLetter;
import dev.talma.plumbing.ActorInspection.Handled;
import dev.talma.plumbing.EndListener;
import dev.talma.plumbing.LiveActor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Records what an interrupt, a stop or a kill has done: which actors have ended, and their dead letters.
///
/// The record follows an end as it spreads. For example, an operator kills `/all/one`. Its supervisor `/all`
/// has a monitor, so `/all` is *told*. Then `/all` stops `/all/two`, which counts because it is below a told
/// actor, and was ordered to end. The action is over when all three are settled.
///
/// *Threading*: any thread.
final class ActionOutcome implements EndListener {
  /// Further actors only count in sums, so that the end of a million children needs no memory.
  private static final int MAX_TALLIES = 1_000;

  private static final int MAX_LINES = 10;

  /// A full mailbox or an impatient asker would also have lost their messages without the action.
  private static final Set<DeadLetter.Reason> OF_AN_END =
      Set.of(DeadLetter.Reason.STOPPED, DeadLetter.Reason.CRASHED, DeadLetter.Reason.NO_PROCESS);

  private final LiveActor target;

  /// The delivery that an interrupt has to end; empty for a stop or a kill.
  private final Optional<Object> interrupted;

  private final Map<LiveActor, Tally> tallies = new ConcurrentHashMap<>();
  private final Set<LiveActor> told = ConcurrentHashMap.newKeySet();
  private final Set<String> remote = ConcurrentHashMap.newKeySet();
  private final Tally further = new Tally();
  private final AtomicLong furtherEnded = new AtomicLong();

  /// Counts the ends, so that a check notices one that has happened during the check.
  private final AtomicLong ends = new AtomicLong();

  private static final class Tally {
    final AtomicLong letters = new AtomicLong();
    volatile boolean hasEnded;
    volatile boolean isGivenUp;
    volatile boolean hasReturned;

    boolean stillRuns() {
      return isGivenUp && !hasReturned;
    }
  }

  ActionOutcome(LiveActor target, Optional<Object> interrupted) {
    this.target = target;
    this.interrupted = interrupted;
    tallies.put(target, new Tally());
  }

  // --- recording

  /// {@return null if the action has not reached the actor}
  private @Nullable Tally tallyOf(LiveActor actor) {
    Tally known = tallies.get(actor);
    if (known != null || !isReached(actor)) {
      return known;
    }
    return tallies.size() < MAX_TALLIES
        ? tallies.computeIfAbsent(actor, _ -> new Tally())
        : further;
  }

  private boolean isReached(LiveActor actor) {
    if (told.contains(actor)) {
      return true;
    }
    boolean isOrdered = false;
    for (LiveActor each = actor; each != null; each = each.owner().orElse(null)) {
      if (isOrdered && (each.equals(target) || told.contains(each))) {
        return true;
      }
      isOrdered |= each.hasOrder();
      if (isOrdered && each.equals(target)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void onDeadLetter(LiveActor actor, DeadLetter.Reason reason) {
    Tally tally = OF_AN_END.contains(reason) ? tallyOf(actor) : null;
    if (tally != null) {
      tally.letters.incrementAndGet();
    }
  }

  @Override
  public void onEnded(LiveActor actor, boolean escalates, boolean isGivenUp) {
    Tally tally = tallyOf(actor);
    if (tally == null) {
      return;
    }
    told.addAll(actor.links());
    if (escalates || actor.isWatchedByOwner()) {
      actor.owner().ifPresent(told::add);
    }
    if (remote.size() < MAX_LINES) {
      actor.remoteLinks().stream().limit(MAX_LINES).forEach(remote::add);
    }
    if (tally == further) {
      furtherEnded.incrementAndGet();
    } else {
      tally.isGivenUp = isGivenUp;
      tally.hasEnded = true;
    }
    ends.incrementAndGet();
  }

  @Override
  public void onReturned(LiveActor actor) {
    Tally tally = tallyOf(actor);
    if (tally != null) {
      tally.hasReturned = true;
    }
  }

  // --- the end of the action

  /// Whether the counts are final. The second check sees each signal of an actor that the first check has
  /// found settled.
  boolean isOver() {
    long before = ends.get();
    for (int check = 0; check < 2; check++) {
      if (!areAllSettled()) {
        return false;
      }
    }
    return ends.get() == before;
  }

  private boolean areAllSettled() {
    return (interrupted.isPresent() ? !isInInterruptedCode() : hasEnded(target))
        && tallies.keySet().stream().allMatch(this::isSettled)
        && told.stream().allMatch(this::isSettled);
  }

  private boolean isSettled(LiveActor actor) {
    if (!actor.isSettled(this::hasEnded)) {
      return false;
    }
    Tally tally = tallies.get(actor);
    return tally == null || !tally.stillRuns();
  }

  private boolean hasEnded(LiveActor actor) {
    return actor.state() == State.STOPPED && (tallies.containsKey(actor) || isReached(actor));
  }

  private boolean isInInterruptedCode() {
    return interrupted.isPresent() && target.work().map(Handled::delivery).equals(interrupted);
  }

  // --- the notice

  /// {@return one line for each actor, the actor of the action first}
  String describe(boolean isOver) {
    List<String> lines = new ArrayList<>();
    if (!isOver) {
      lines.add("The action is under way.");
    }
    lines.add(line(target, isOver));
    Set<LiveActor> all = ConcurrentHashMap.newKeySet();
    tallies.forEach((actor, tally) -> {
      if (tally.hasEnded || tally.letters.get() > 0) {
        all.add(actor);
      }
    });
    if (!isOver) {
      told.stream().filter(it -> !isSettled(it)).limit(MAX_LINES).forEach(all::add);
    }
    List<Ranked> others =
        all.stream()
            .filter(it -> !it.equals(target) && !ActorTree.isHidden(it))
            .map(it -> new Ranked(it, isSettled(it), tally(it).letters.get(), it.path()))
            .sorted(
                Comparator.comparing(Ranked::isSettled)
                    .thenComparing(Ranked::letters, Comparator.reverseOrder())
                    .thenComparing(Ranked::path))
            .toList();
    others.stream().limit(MAX_LINES).forEach(it -> lines.add(line(it.actor, isOver)));
    long more = Math.max(0, others.size() - MAX_LINES) + furtherEnded.get();
    if (more > 0) {
      long letters = others.stream().skip(MAX_LINES).mapToLong(Ranked::letters).sum();
      lines.add(
          "Further actors: %s. %s"
              .formatted(
                  PageStrings.number(more), letters(letters + further.letters.get(), isOver)));
    }
    if (!remote.isEmpty()) {
      lines.add(
          "These linked actors of other nodes are not counted here, and Failures has their dead letters: %s."
              .formatted(String.join(", ", remote.stream().sorted().toList())));
    }
    return String.join("\n", lines);
  }

  /// The figures of an actor at one moment, because a sort needs figures that hold still.
  private record Ranked(LiveActor actor, boolean isSettled, long letters, String path) {}

  private Tally tally(LiveActor actor) {
    return tallies.getOrDefault(actor, new Tally());
  }

  private String line(LiveActor actor, boolean isOver) {
    Tally tally = tally(actor);
    return "%s %s %s%s"
        .formatted(
            actor.path(),
            status(actor, tally),
            letters(tally.letters.get(), isOver),
            ActionEffects.storedWork(actor));
  }

  private static String letters(long letters, boolean isOver) {
    return "Dead letters%s: %s.".formatted(isOver ? "" : " so far", PageStrings.number(letters));
  }

  private String status(LiveActor actor, Tally tally) {
    State state = actor.state();
    if (tally.stillRuns()) {
      return "has ended, but its code ignores interrupts and still runs%s. That code may still do its work, so do not send its message again."
          .formatted(PageStrings.place(actor.stack()));
    }
    if (state == State.STOPPED) {
      return tally.isGivenUp
          ? "has ended. Its code ran on after the kill, and has returned since. So its last message may have done its work."
          : "has ended.";
    }
    String waiting = " Waiting messages: " + ActionEffects.waiting(actor) + ".";
    if (actor.equals(target) && isInInterruptedCode()) {
      return "is still in that code. An interrupt does not end a wait for synchronized or for CompletableFuture.join()."
          + waiting;
    }
    if (state == State.STOPPING) {
      return (actor.isInMessage()
              ? "has not ended yet, and its code still runs."
              : "has not ended yet.")
          + waiting;
    }
    if (actor.equals(target) && interrupted.isPresent()) {
      return isSettled(actor)
          ? "has left that code, and has kept its waiting messages."
          : "has left that code." + waiting;
    }
    return isSettled(actor) ? "has not ended." : "has yet to react." + waiting;
  }
}
