package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/// For each watched actor of this node, this class contains the nodes that watch the actor.
///
/// *Threading*: every thread may call every method.
///
/// @param <T> the type that identifies an actor
public final class RemoteWatchers<T> {

  /// What a watching node wants to know.
  public enum Wish {
    /// The node wants a report when the present or the next actor of the name ends.
    END,
    /// As [#END], but the actor has to be started first. After the start, the wish [#START] becomes
    /// [#END]. So an actor that has ended because it was idle is not started again.
    START,
    /// As [#END], but the node also wants to know if no actor runs.
    ABSENCE,
    /// The actor is moving now. The node wants to know when this actor ends, but not when the next
    /// actor of the name ends.
    LEAVER
  }

  private final Map<T, Map<NodeId, Wish>> watchers = new HashMap<>();

  /// Sets the wish of a node for an actor. The new wish replaces the former one.
  public synchronized void put(T actor, NodeId node, Wish wish) {
    watchers.computeIfAbsent(actor, _ -> new HashMap<>(2)).put(node, wish);
  }

  /// Changes the wishes for an actor.
  public synchronized void change(T actor, BiFunction<NodeId, Wish, Wish> change) {
    watchers.computeIfPresent(
        actor,
        (_, nodes) -> {
          nodes.replaceAll(change);
          return nodes;
        });
  }

  public synchronized void remove(T actor, NodeId node) {
    watchers.computeIfPresent(
        actor,
        (_, nodes) -> {
          nodes.remove(node);
          return nodes.isEmpty() ? null : nodes;
        });
  }

  /// Removes the nodes that have one of the given wishes for an actor. {@return these nodes}
  public synchronized List<NodeId> take(T actor, Predicate<Wish> which) {
    List<NodeId> taken =
        watchers.getOrDefault(actor, Map.of()).entrySet().stream()
            .filter(each -> which.test(each.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    taken.forEach(node -> remove(actor, node));
    return taken;
  }

  /// Returns whether at least one node has the given wish for an actor.
  public synchronized boolean has(T actor, Wish wish) {
    return watchers.getOrDefault(actor, Map.of()).containsValue(wish);
  }

  /// {@return the actors for which at least one node has the given wish}
  public synchronized List<T> actors(Wish wish) {
    return watchers.keySet().stream().filter(actor -> has(actor, wish)).toList();
  }

  /// {@return the number of watched actors}
  public synchronized int size() {
    return watchers.size();
  }

  /// Removes the wishes of a node for some actors.
  public synchronized void forget(NodeId node, Predicate<? super T> which) {
    watchers.keySet().stream().filter(which).toList().forEach(actor -> remove(actor, node));
  }
}
