package dev.talma.cluster.internal.remoting;

import dev.talma.SystemClosedException;
import dev.talma.cluster.NodeId;
import dev.talma.remote.AskFailure;
import dev.talma.remote.PendingReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Contains the asks of this node that wait for a reply from another node. The thread that removes
/// an ask also reports its outcome, so the outcome of each ask is reported only once.
///
/// *Threading*: every thread may call every method. An ask also fails if a node is lost while the
/// request is being forwarded to that node. To make this certain, [#lost] first records the loss,
/// and then changes the asks one by one; [#moved] reads the recorded losses while it changes an
/// ask.
///
/// *Outcomes from other nodes*. An outcome counts only if it comes from a node that has got the
/// request. If a request is forwarded, the outcome may arrive before the report that the request
/// was forwarded. Then the outcome waits for this report.
public final class PendingRemoteAsks {
  private final AtomicLong next = new AtomicLong();
  private final ConcurrentMap<Long, Waiting> waiting = new ConcurrentHashMap<>();

  /// The last loss of each node. A loss is removed when it is older than all open asks.
  private final ConcurrentMap<NodeId, Loss> losses = new ConcurrentHashMap<>();

  /// The reason why this node is closed; null if it is open.
  private volatile @Nullable String closed;

  /// The nodes that had no connection with this node at the last [#sweep], although asks waited for
  /// their replies.
  private Set<NodeId> suspects = Set.of();

  /// @param request the class of the request, which declares the type of the reply
  /// @param locator the nodes that may have got the request
  /// @param target the actor that was asked, for error messages
  /// @param early the outcomes from nodes that have not got the request, as far as this node knows
  private record Waiting(
      PendingReply reply,
      Class<?> request,
      ForwardedAskLocator locator,
      Object target,
      String lost,
      Map<NodeId, Consumer<PendingReply>> early) {
    Waiting with(ForwardedAskLocator changed, String why) {
      return new Waiting(reply, request, changed, target, why, early);
    }

    Waiting with(NodeId from, Consumer<PendingReply> outcome) {
      Map<NodeId, Consumer<PendingReply>> more = new HashMap<>(early);
      more.put(from, outcome);
      return new Waiting(reply, request, locator, target, lost, more);
    }

    /// {@return the outcome; empty if the ask still waits}
    Optional<Consumer<PendingReply>> outcome() {
      for (var each : early.entrySet()) {
        if (locator.knows(each.getKey())) {
          return Optional.of(each.getValue());
        }
      }
      return locator.isOver()
          ? Optional.of(asker -> asker.fail(new AskFailure.NodeLost(target, lost)))
          : Optional.empty();
    }
  }

  /// @param last the number of the last ask before the loss
  private record Loss(long last, String why) {}

  /// {@return the number for a new ask}
  long nextNumber() {
    return next.incrementAndGet();
  }

  /// Adds an ask. From now on, the ask fails if the responder is lost.
  ///
  /// @param correlation the result of [#nextNumber()]
  /// @param responder the node to which the request is about to be sent
  void register(
      long correlation, PendingReply reply, Class<?> request, NodeId responder, Object target) {
    waiting.put(
        correlation,
        new Waiting(
            reply, request, ForwardedAskLocator.of(responder), target, "it was lost", Map.of()));
    String why = closed;
    // read after the ask was added, so that either this method or close() ends the ask
    if (why != null) {
      end(correlation, why);
    }
  }

  /// Removes an ask whose request was not sent. Returns false if its outcome was reported already.
  boolean forget(long correlation) {
    return waiting.remove(correlation) != null;
  }

  /// {@return the class of the request; empty if no reply is expected any more}
  public Optional<Class<?>> request(long correlation) {
    return Optional.ofNullable(waiting.get(correlation)).map(Waiting::request);
  }

  /// Called when the request was forwarded back to this node, and an actor of this node has
  /// replied.
  void answered(long correlation, Object value) {
    end(correlation, reply -> reply.answer(value));
  }

  /// Called when the ask has failed on this node.
  void failed(long correlation, AskFailure failure) {
    end(correlation, reply -> reply.fail(failure));
  }

  private void end(long correlation, Consumer<PendingReply> outcome) {
    Waiting asked = waiting.remove(correlation);
    if (asked != null) {
      outcome.accept(asked.reply);
    }
  }

  /// Called when another node has sent a reply.
  public void answered(long correlation, NodeId from, Object value) {
    end(correlation, from, reply -> reply.answer(value));
  }

  /// Called when another node has reported that the ask has failed.
  public void failed(long correlation, NodeId from, AskFailure failure) {
    end(correlation, from, reply -> reply.fail(failure));
  }

  private void end(long correlation, NodeId from, Consumer<PendingReply> outcome) {
    Waiting asked = waiting.get(correlation);
    if (asked != null && asked.locator.knows(from)) {
      end(correlation, outcome);
    } else {
      change(correlation, open -> open.with(from, outcome));
    }
  }

  /// Called when a node has forwarded the request to another node, which has to reply now.
  public void moved(long correlation, NodeId from, NodeId to) {
    change(
        correlation,
        asked -> {
          Loss loss = losses.get(to);
          return loss == null || loss.last < correlation
              ? asked.with(asked.locator.moved(from, to), asked.lost)
              // The other node was lost after the ask had begun. The ask fails, whether the request
              // was forwarded before or after the loss.
              : asked.with(asked.locator.given(from), loss.why);
        });
  }

  /// Called when a node is lost. Fails the asks that only the lost node could answer.
  public void lost(NodeId node, String why) {
    losses.put(node, new Loss(next.get(), why));
    lost(node, _ -> true, why);
  }

  /// Called when a node has lost some of its actors. Fails the asks to them that only this node
  /// could answer.
  ///
  /// @param targets selects the references that were asked
  public void lost(NodeId node, Predicate<Object> targets, String why) {
    for (long correlation : waiting.keySet()) {
      change(
          correlation,
          asked ->
              asked.locator.counts().getOrDefault(node, 0) != 0 && targets.test(asked.target)
                  ? asked.with(asked.locator.without(node), why)
                  : asked);
    }
  }

  /// Called when this node is closed. Askers on this node get a [SystemClosedException]. Askers on
  /// other nodes notice that this node is lost.
  public void close(String why) {
    closed = why;
    waiting.keySet().forEach(correlation -> end(correlation, why));
  }

  private void end(long correlation, String why) {
    Waiting asked = waiting.remove(correlation);
    if (asked != null && asked.reply.origin().isEmpty()) {
      asked.reply.fail(
          new AskFailure.Refused(
              new SystemClosedException(
                  why + ". It is not known whether the request was handled")));
    }
  }

  /// Changes an ask, and ends it if it has an outcome now. If no node can have the request any
  /// more, the ask fails.
  private void change(long correlation, UnaryOperator<Waiting> change) {
    Waiting[] over = new Waiting[1];
    waiting.computeIfPresent(
        correlation,
        (_, asked) -> {
          Waiting changed = change.apply(asked);
          if (changed.outcome().isEmpty()) {
            return changed;
          }
          over[0] = changed;
          return null;
        });
    if (over[0] != null) {
      over[0].outcome().orElseThrow().accept(over[0].reply);
    }
  }

  /// Removes asks whose askers have stopped waiting. Also fails the asks that wait for a node
  /// without a connection, if that node had no connection at the last call either. One call is not
  /// enough, because a node that has just joined may still be connecting.
  ///
  /// *Threading*: only one thread at a time may call this method.
  public void sweep(Predicate<NodeId> isConnected) {
    Set<NodeId> apart = new HashSet<>();
    for (Waiting asked : waiting.values()) {
      for (NodeId holder : asked.locator.holders()) {
        if (!isConnected.test(holder)) {
          apart.add(holder);
        }
      }
    }
    for (NodeId node : apart) {
      if (suspects.contains(node)) {
        lost(node, "there is no connection with " + node.name());
      }
    }
    suspects = apart;
    long oldest = next.get() + 1;
    for (var each : waiting.entrySet()) {
      if (each.getValue().reply.isOpen()) {
        oldest = Math.min(oldest, each.getKey());
      } else {
        waiting.remove(each.getKey());
      }
    }
    long before = oldest;
    losses.values().removeIf(loss -> loss.last < before);
  }

  /// {@return the number of open asks}
  public int size() {
    return waiting.size();
  }

  /// {@return the number of recorded losses}
  int lossesKnown() {
    return losses.size();
  }
}
