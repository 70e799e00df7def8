package dev.talma.cluster.internal.coordination;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Checks the advertised address of each node that wants to join. Such a node opens its sessions
/// itself. So a wrong address would show only later, when two nodes with wrong addresses meet.
///
/// *Threading*: every thread may call every method.
public final class AddressChecks {
  private static final long PAUSE = Duration.ofMillis(500).toNanos();

  private final Function<Address, CompletableFuture<NodeId>> identify;
  private final Map<NodeId, Check> checks = new ConcurrentHashMap<>();

  /// @param failure why the attempt has not led to the node; empty if it has
  /// @param former the failure of the attempt before
  private record Check(
      long begun, CompletableFuture<Optional<String>> failure, Optional<String> former) {
    boolean hasPassed() {
      return failure.isDone() && failure.resultNow().isEmpty();
    }
  }

  /// @param identify opens a new connection, and returns the node that answers
  public AddressChecks(Function<Address, CompletableFuture<NodeId>> identify) {
    this.identify = identify;
  }

  /// Returns whether a node has answered at its address. If not, begins the next attempt when it is
  /// due.
  ///
  /// @param passed called if that attempt succeeds
  synchronized boolean hasReached(NodeId node, Address address, Runnable passed) {
    Check last = checks.get(node);
    if (last != null && last.hasPassed()) {
      return true;
    }
    long now = System.nanoTime();
    if (last == null || (last.failure.isDone() && now - last.begun > PAUSE)) {
      Check next =
          new Check(
              now,
              attempt(node, address),
              last == null ? Optional.empty() : last.failure.resultNow());
      checks.put(node, next);
      var _ =
          next.failure.thenRun(() -> {
            if (next.hasPassed()) {
              passed.run();
            }
          });
    }
    return false;
  }

  private CompletableFuture<Optional<String>> attempt(NodeId node, Address address) {
    return identify
        .apply(address)
        .handle((found, failure) -> {
          if (node.equals(found)) {
            return Optional.empty();
          }
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          return Optional.of(
              "%s cannot join, because this node does not reach it at its advertised address %s. %s"
                  .formatted(
                      node,
                      address,
                      cause == null ? found + " answers there" : cause.getMessage()));
        });
  }

  /// Called when the session with a node has ended.
  void forget(NodeId node) {
    checks.remove(node);
  }

  /// {@return for each node that was not reached, the reason as a sentence}
  public Map<NodeId, String> failures() {
    Map<NodeId, String> all = new HashMap<>();
    checks.forEach(
        (node, check) -> check.failure.getNow(check.former).ifPresent(why -> all.put(node, why)));
    return all;
  }
}
