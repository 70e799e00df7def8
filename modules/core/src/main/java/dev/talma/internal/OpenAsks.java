package dev.talma.internal;

import dev.talma.remote.AskFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A list of asks that may have no outcome yet. Only one actor uses the list. The list removes asks
/// with an outcome each time its size has doubled.
final class OpenAsks {
  private static final int PURGE_AT = 16;

  private final List<PendingAsk> asks = new ArrayList<>(0);
  private int purgeAt = PURGE_AT;

  void add(PendingAsk ask) {
    if (asks.size() >= purgeAt) {
      asks.removeIf(each -> each.outcome() != null);
      purgeAt = Math.max(PURGE_AT, 2 * asks.size());
    }
    asks.add(ask);
  }

  /// Whether an asker still waits for one of these asks.
  boolean isOpen() {
    return asks.stream().anyMatch(PendingAsk::isOpen);
  }

  /// {@return the asks of the list} Any thread may call this. The result may miss asks that the
  /// actor adds or removes at the same time.
  List<PendingAsk> shown() {
    // `toArray` copies the array of the list, and never fails, even while the actor changes it
    return Stream.of(asks.toArray())
        .filter(PendingAsk.class::isInstance)
        .map(PendingAsk.class::cast)
        .toList();
  }

  /// Called when the actor will not reply to any of these asks.
  void release(AskFailure failure) {
    asks.stream().filter(ask -> !ask.isReplyHeld).forEach(ask -> ask.release(failure));
    asks.clear();
  }
}
