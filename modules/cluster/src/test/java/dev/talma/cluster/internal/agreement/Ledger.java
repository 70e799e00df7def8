package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Records what happens to the simulated messages and actors, and checks the promises: the state of
/// an actor is lost only with its node, each message is handled at most once, and the messages of
/// one sender to one actor keep their order. If no node was lost, each message is handled.
final class Ledger {
  /// A message to a simulated actor.
  record Note(String key, NodeId sender, long number) {}

  /// Whether the nodes send no more messages.
  boolean quiet;

  private boolean haveTwoRun;
  private final Map<List<Object>, Long> counts = new HashMap<>();
  private final Set<List<Object>> lost = new HashSet<>();
  private final Map<List<Object>, Long> last = new HashMap<>();
  private final Set<Note> open = new HashSet<>();
  private long handled;

  void sent(Note note) {
    open.add(note);
  }

  /// Called when a message was lost together with a node.
  void lost(Note note) {
    open.remove(note);
  }

  /// Called when the state of an actor was lost together with its node.
  void lost(ClusterIdentity cluster, String key) {
    lost.add(List.of(cluster, key));
  }

  /// Called when two clusters run at once, within the stated limit. Each of them has its own actor
  /// of a name, so the order holds for each of them.
  void twoClustersRun() {
    haveTwoRun = true;
  }

  /// @param count how many messages this actor has handled before, according to its state
  void handled(Note note, long count, NodeId by, ClusterIdentity cluster) {
    open.remove(note);
    handled++;
    List<Object> actor = List.of(cluster, note.key());
    long expected = counts.getOrDefault(actor, 0L);
    boolean mayDiffer = lost.remove(actor);
    if (count != expected && !mayDiffer) {
      throw new IllegalStateException(
          note.key() + " on " + by + " has the state " + count + " instead of " + expected);
    }
    counts.put(actor, count + 1);
    Long before = last.put(List.of(haveTwoRun ? actor : note.key(), note.sender()), note.number());
    if (before != null && before >= note.number()) {
      throw new IllegalStateException(note + " came after " + before + ", on " + by);
    }
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  void check() {
    if (!open.isEmpty()) {
      throw new IllegalStateException(
          open.size()
              + " messages were neither handled nor lost, such as "
              + open.iterator().next());
    }
    if (handled == 0) {
      throw new IllegalStateException("No message was handled");
    }
  }
}
