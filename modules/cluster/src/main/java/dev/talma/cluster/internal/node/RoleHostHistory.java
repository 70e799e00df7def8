package dev.talma.cluster.internal.node;

import dev.talma.cluster.internal.agreement.View;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Remembers which types with a role have had a node, to tell the restart of the only worker node from a
/// role that nobody has.
///
/// *Threading*: any thread.
final class RoleHostHistory {
  private static final Duration RECENTLY = Duration.ofMinutes(5);

  private final TimeSource time;
  private final Map<String, Long> lostAt = new HashMap<>();
  private Set<String> hosted = Set.of();

  RoleHostHistory(TimeSource time) {
    this.time = time;
  }

  synchronized void follow(View view) {
    Set<String> before = hosted;
    hosted =
        view.types().entrySet().stream()
            .filter(it -> !it.getValue().role().isEmpty() && !it.getValue().hosts().isEmpty())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    before.stream()
        .filter(type -> !hosted.contains(type))
        .forEach(type -> lostAt.put(type, time.nanoTime()));
  }

  /// A current host counts, too: it may reject a request before this node knows that it leaves.
  synchronized boolean hadHost(String type) {
    Long lost = lostAt.get(type);
    return hosted.contains(type) || (lost != null && time.nanoTime() - lost < RECENTLY.toNanos());
  }
}
