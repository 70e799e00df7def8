package dev.talma.cluster.internal.membership;

import dev.talma.cluster.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// The values that this node and the other nodes have published.
///
/// *Threading*: every thread may call [#of] and [#change]. Only the thread of [MembershipEventLoop]
/// calls the other methods.
final class PublishedValues {
  /// The greatest size of all published keys and values of a node together, in bytes of UTF-8.
  private static final int MAX_BYTES = 4096;

  /// How long a change waits for further changes.
  private static final Duration TOGETHER = Duration.ofMillis(20);

  /// The shortest time between two rumours of this node. Each rumour costs every member several
  /// messages.
  private static final Duration APART = Duration.ofMillis(200);

  private final NodeId self;
  private final MembershipEventLoop loop;
  private final Membership.Listener listener;
  private final Consumer<VersionedNodeValues> spread;
  private final Map<NodeId, VersionedNodeValues> all = new ConcurrentHashMap<>();

  /// The values that the program has set last.
  private volatile Map<String, String> wanted = Map.of();

  private boolean isScheduled;

  /// @param spread sends the values of this node to the other nodes
  PublishedValues(
      NodeId self,
      MembershipEventLoop loop,
      Membership.Listener listener,
      Consumer<VersionedNodeValues> spread) {
    this.self = self;
    this.loop = loop;
    this.listener = listener;
    this.spread = spread;
  }

  /// {@return the values of a node, as far as this node knows}
  VersionedNodeValues of(NodeId node) {
    return all.getOrDefault(node, VersionedNodeValues.NOTHING);
  }

  /// Changes the values of this node.
  ///
  /// @throws IllegalArgumentException if the values would be too large
  synchronized void change(Consumer<Map<String, String>> change) {
    wanted = afterChange(change);
    loop.execute(() -> {
      if (!isScheduled) {
        isScheduled = true;
        var _ = loop.after(TOGETHER, this::publish);
      }
    });
  }

  /// {@return the values that this node would have after a change}
  ///
  /// @throws IllegalArgumentException if the values would be too large
  Map<String, String> afterChange(Consumer<Map<String, String>> change) {
    Map<String, String> next = new HashMap<>(wanted);
    change.accept(next);
    int size =
        next.entrySet().stream().mapToInt(e -> bytes(e.getKey()) + bytes(e.getValue())).sum();
    if (size > MAX_BYTES) {
      throw new IllegalArgumentException(
          "The published values of this node would have "
              + size
              + " bytes with this, but all keys and values together may have "
              + MAX_BYTES
              + ": it is for small values such as a version or a zone. Nothing was changed");
    }
    return Map.copyOf(next);
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private void publish() {
    Map<String, String> values = wanted;
    VersionedNodeValues last = of(self);
    isScheduled = !values.equals(last.values());
    if (isScheduled) {
      var _ = loop.after(APART, this::publish);
      VersionedNodeValues next = new VersionedNodeValues(last.version() + 1, values);
      learn(self, next);
      spread.accept(next);
    }
  }

  /// Takes the values of a node, unless this node knows newer ones.
  void learn(NodeId node, VersionedNodeValues next) {
    VersionedNodeValues before = of(node);
    if (next.version() > before.version()) {
      all.put(node, next);
      if (!next.values().equals(before.values())) {
        listener.published(node, before.values());
      }
    }
  }

  void forget(NodeId node) {
    all.remove(node);
  }
}
