package dev.talma.observer;

import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.observation.ActorSnapshot.Style;
import dev.talma.plumbing.LiveActor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Names the other actors that can end together with an actor, for a dialog.
///
/// For example, `/all/one` is a child of a supervisor with `ONE_FOR_ALL`, and its sibling `/all/two` is
/// linked to `/audit`. The dialog of `/all/one` then names both, with their waiting messages.
///
/// *Threading*: one thread.
final class AffectedActors {
  private static final int MAX_NAMED = 5;

  /// The search follows so many links, siblings and owners, because it has to remember each of them.
  private static final int MAX_ROOTS = 10_000;

  /// Why an actor is affected. The actors below it have the same cause.
  private enum Cause {
    BELOW("The actors below it end when it ends or restarts"),
    SIBLING("A supervisor restarts siblings together, so these actors can end, too"),
    LINK("These actors can end through a link"),
    ESCALATION("An escalated crash can end these actors, too");

    private final String sentence;

    Cause(String sentence) {
      this.sentence = sentence;
    }
  }

  private record Root(LiveActor actor, Cause cause) {}

  private final LiveActor target;
  private final Set<LiveActor> roots = new HashSet<>();
  private final Deque<Root> open = new ArrayDeque<>();
  private final Map<Cause, Names> names = new EnumMap<>(Cause.class);
  private final Names remote = new Names();
  private int budget = ActorsSnapshot.MAX_COUNTED;
  private boolean endsSystem;
  private boolean isCut;

  /// The first few of some names.
  private static final class Names {
    private final List<String> first = new ArrayList<>();
    private int further;

    void add(Supplier<String> name) {
      if (first.size() == MAX_NAMED) {
        further++;
      } else {
        first.add(name.get());
      }
    }

    @Override
    public String toString() {
      return String.join(", ", first)
          + (further == 0 ? "" : ", and " + PageStrings.number(further) + " more");
    }
  }

  private AffectedActors(LiveActor target) {
    this.target = target;
  }

  /// {@return sentences that each begin with a line break; empty if no other actor is affected}
  ///
  /// @param mayCrash whether the actor may end by a crash, which its supervision can escalate
  static String describe(LiveActor actor, boolean mayCrash) {
    var search = new AffectedActors(actor);
    search.add(actor, Cause.BELOW);
    for (LiveActor each = actor;
        mayCrash && (escalates(each.supervision()) || isScopeAbove(each, actor)); ) {
      if (each.owner().isEmpty()) {
        search.endsSystem = true;
        break;
      }
      each = each.owner().orElseThrow();
      search.add(each, Cause.ESCALATION);
    }
    for (Root root = search.open.poll(); root != null; root = search.open.poll()) {
      search.explore(root);
    }
    return search.sentences();
  }

  /// A scope passes each escalated crash on.
  private static boolean isScopeAbove(LiveActor owner, LiveActor actor) {
    return owner.style() == Style.SCOPE && !owner.equals(actor);
  }

  private static boolean escalates(Supervision supervision) {
    return supervision == Supervision.escalate()
        || supervision instanceof Supervision.ByCause
        || (supervision instanceof Restart restart && restart.escalates());
  }

  private void add(LiveActor actor, Cause cause) {
    for (LiveActor each = actor; each != null; each = each.owner().orElse(null)) {
      if (roots.contains(each)) {
        return;
      }
    }
    if (roots.size() == MAX_ROOTS) {
      isCut = true;
    } else {
      roots.add(actor);
      open.add(new Root(actor, cause));
    }
  }

  private void explore(Root root) {
    LiveActor actor = root.actor;
    visit(actor, root.cause);
    actor.walk(below -> {
      boolean isNew = !roots.contains(below) && !ActorTree.isHidden(below);
      if (isNew) {
        visit(below, root.cause);
      }
      return isNew;
    });
    if (root.cause != Cause.SIBLING && actor.isWatchedByOwner()) {
      actor
          .owner()
          .ifPresent(owner ->
              owner.walk(sibling -> {
                if (actor.restartsWith(sibling)) {
                  add(sibling, Cause.SIBLING);
                }
                return false;
              }));
    }
  }

  private void visit(LiveActor actor, Cause cause) {
    if (!actor.equals(target)) {
      Names ofCause = names.computeIfAbsent(cause, _ -> new Names());
      ofCause.add(() -> actor.path() + " (" + waiting(actor) + " waiting)");
    }
    actor.links().stream().filter(it -> !it.trapsExits()).forEach(it -> add(it, Cause.LINK));
    actor.remoteLinks().forEach(other -> remote.add(() -> other));
  }

  private String waiting(LiveActor actor) {
    int limit = Math.max(budget, ActorsSnapshot.ALWAYS_COUNTED);
    int waiting = actor.countWaiting(limit);
    budget -= waiting;
    return ActionEffects.waiting(actor, waiting, limit);
  }

  private String sentences() {
    var text = new StringBuilder();
    names.forEach((cause, some) ->
        text.append("\n%s, and may lose their messages: %s.".formatted(cause.sentence, some)));
    if (!remote.first.isEmpty()) {
      text.append("\nThese actors of other nodes can end through a link: %s.".formatted(remote));
    }
    if (isCut) {
      text.append(" Further actors can end, too.");
    }
    if (endsSystem) {
      text.append("\nIf the crash escalates to the top, the whole system terminates.");
    }
    if (target.isWatchedByOwner()) {
      target
          .owner()
          .ifPresent(owner ->
              text.append(
                  "\nIts owner %s watches it. If the owner then ends, as a supervisor does at its limit of restarts, all its children end."
                      .formatted(owner.path())));
    }
    return text.toString();
  }
}
