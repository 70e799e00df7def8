package dev.talma.observer;

import dev.talma.ActorRef;
import dev.talma.observation.ActorInspection;
import dev.talma.observation.ActorInspection.Ask;
import dev.talma.observation.ActorInspection.Handled;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.observation.ActorSnapshot.Style;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// All actors of a system at one moment, and the work of the actors that have some. A snapshot also
/// compares the actors with the previous snapshot: if an actor is handling the same message as
/// before, it has been in this message all the time.
///
/// @param top the top of the tree
/// @param nanos the time of the snapshot
/// @param actors the number of actors
/// @param running the number of actors that are handling a message
/// @param waiting the number of waiting messages
/// @param busy the actors that are handling a message, or have waiting messages, by their paths
record ActorsSnapshot(
    ActorSnapshot top, long nanos, int actors, int running, long waiting, Map<String, Busy> busy) {

  /// The system's [ActorSnapshot] counts up to this number of waiting messages.
  private static final int COUNTED_BY_SNAPSHOT = 1_000;

  /// The greatest number of waiting messages that this class counts for one actor.
  static final int COUNTED = 100_000;

  /// How many long mailboxes are counted for one snapshot. Their messages are in linked lists, so
  /// this is slow.
  private static final int MOST_COUNTED = 20;

  /// An actor with work.
  ///
  /// @param actor the actor
  /// @param handled the message in hand; empty if there is none
  /// @param since when the actor was first seen with this message
  /// @param waiting the number of waiting messages
  /// @param growth how many more messages wait after each second
  /// @param awaits the ask whose reply the actor waits for; empty if there is none
  record Busy(
      ActorRef<?> actor,
      Optional<Handled> handled,
      long since,
      int waiting,
      int growth,
      Optional<Ask> awaits) {

    /// {@return how long the actor has been seen with its message}
    Duration age(ActorsSnapshot snapshot) {
      return handled.isEmpty() ? Duration.ZERO : Duration.ofNanos(snapshot.nanos - since);
    }
  }

  /// Takes a snapshot of all actors.
  ///
  /// @param top the top of the tree
  /// @param nanos the present time
  /// @param before the previous snapshot; null if this is the first one
  /// @param hidden whether the page does not show an actor
  static ActorsSnapshot at(
      ActorSnapshot top,
      long nanos,
      @Nullable ActorsSnapshot before,
      Predicate<ActorRef<?>> hidden) {
    Map<String, Busy> busy = new HashMap<>();
    int actors = 0;
    int running = 0;
    int counted = 0;
    long waiting = 0;
    var left = new ArrayDeque<ActorSnapshot>();
    for (ActorSnapshot each = top; each != null; each = left.poll()) {
      left.addAll(each.children());
      ActorRef<?> ref = each.ref().orElse(null);
      if (each.style() == Style.SCOPE || ref == null || hidden.test(ref)) {
        continue;
      }
      actors++;
      if (each.state() == State.IDLE && each.waiting() == 0) {
        continue;
      }
      String path = ref.path();
      Busy was = before == null ? null : before.busy.get(path);
      boolean isLong = each.waiting() == COUNTED_BY_SNAPSHOT && counted < MOST_COUNTED;
      counted += isLong ? 1 : 0;
      Busy is = busy(ref, each, nanos, isLong, was, before);
      if (is.handled.isPresent() && each.state() == State.RUNNING) {
        running++;
      }
      waiting += is.waiting;
      busy.put(path, is);
    }
    return new ActorsSnapshot(top, nanos, actors, running, waiting, busy);
  }

  private static Busy busy(
      ActorRef<?> ref,
      ActorSnapshot shown,
      long nanos,
      boolean isLong,
      @Nullable Busy was,
      @Nullable ActorsSnapshot before) {
    ActorInspection actor = ActorInspection.of(ref).orElse(null);
    if (actor == null) {
      return new Busy(ref, Optional.empty(), nanos, 0, 0, Optional.empty());
    }
    // an idle actor with a message in hand waits in a selective receive
    Optional<Handled> handled = shown.state() == State.IDLE ? Optional.empty() : actor.handling();
    boolean isSame =
        was != null && handled.isPresent() && delivery(was.handled) == delivery(handled);
    int waiting =
        isLong
            ? actor.waiting(COUNTED).values().stream().mapToInt(Integer::intValue).sum()
            : shown.waiting();
    double seconds = before == null ? 1 : Math.max(1, nanos - before.nanos) / 1e9;
    int growth = before == null ? 0 : (int) ((waiting - (was == null ? 0 : was.waiting)) / seconds);
    return new Busy(
        ref,
        handled,
        was != null && isSame ? was.since : nanos,
        waiting,
        growth,
        isSame ? actor.awaits() : Optional.empty());
  }

  private static @Nullable Object delivery(Optional<Handled> handled) {
    return handled.map(Handled::delivery).orElse(null);
  }

  /// {@return the snapshot of an actor; empty if there is no such actor}
  ///
  /// @param path the path of the actor
  Optional<ActorSnapshot> find(String path) {
    return find(top, path);
  }

  /// {@return the asked actor of an ask, if it runs on this node and has work}
  Optional<Busy> asked(Ask ask) {
    return ActorInspection.of(ask.target()).map(_ -> busy.get(ask.target().path()));
  }

  static Optional<ActorSnapshot> find(ActorSnapshot top, String path) {
    ActorSnapshot at = top;
    String way = path.equals("/") ? "" : path;
    for (int end = way.indexOf('/', 1); !way.isEmpty(); end = way.indexOf('/', end + 1)) {
      String next = end < 0 ? way : way.substring(0, end);
      Optional<ActorSnapshot> child =
          at.children().stream().filter(each -> each.path().equals(next)).findFirst();
      if (child.isEmpty() || end < 0) {
        return child;
      }
      at = child.get();
    }
    return Optional.of(at);
  }
}
