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

  private boolean split;
  private final Map<String, Long> counts = new HashMap<>();
  private final Set<String> lost = new HashSet<>();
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
  void lost(String key) {
    lost.add(key);
  }

  /// Called when some of the nodes have created a new cluster.
  ///
  /// @param beside whether another cluster still runs, which the nodes of the new cluster could not
  ///   reach. In this case, each name has an actor in both clusters until the clusters meet. So
  ///   this object checks nothing from now on
  void foundAgain(boolean beside) {
    lost.addAll(counts.keySet());
    split |= beside;
  }

  /// @param count how many messages this actor has handled before, according to its state
  void handled(Note note, long count, NodeId by) {
    open.remove(note);
    handled++;
    if (split) {
      return;
    }
    long expected = counts.getOrDefault(note.key(), 0L);
    boolean mayDiffer = lost.remove(note.key());
    if (count != expected && !mayDiffer) {
      throw new IllegalStateException(
          note.key() + " on " + by + " has the state " + count + " instead of " + expected);
    }
    counts.put(note.key(), count + 1);
    Long before = last.put(List.of(note.key(), note.sender()), note.number());
    if (before != null && before >= note.number()) {
      throw new IllegalStateException(note + " came after " + before + ", on " + by);
    }
  }

  void check() {
    if (!split && !open.isEmpty()) {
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
