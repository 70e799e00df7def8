package dev.talma.internal.durable.jobs;

import dev.talma.ActorType;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.support.Nanos;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Deletes the actors of one type whose [retention][dev.talma.plumbing.Companion#retention()] is
/// over. Its calls take turns with those of the actors.
///
/// *Threading*: one background thread at a time.
final class RetentionSweep {
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private final ActorType<?> type;
  private final StoreWriter writer;
  private final SystemHost host;
  private Instant next = Instant.MIN;

  RetentionSweep(ActorType<?> type, StoreWriter writer, SystemHost host) {
    this.type = type;
    this.writer = writer;
    this.host = host;
  }

  /// Does nothing if the last sweep was less than a hundredth of the retention ago.
  ///
  /// @throws java.util.concurrent.CompletionException if the store fails
  void run() {
    Instant now = host.time().now();
    Optional<Duration> retention = host.retention(type);
    if (retention.isEmpty()
        || now.isBefore(next)
        || retention.get().compareTo(Duration.between(Instant.EPOCH, now)) > 0) {
      return;
    }
    next = now.plus(Collections.min(List.of(retention.get().dividedBy(100), LONGEST_PAUSE)));
    Instant latest = now.minusNanos(Nanos.of(retention.get()));
    while (!host.isClosing()
        && writer.attempt(store -> store.ended().deleteUntil(type.name(), latest)).join()) {
      // more is left
    }
  }
}
