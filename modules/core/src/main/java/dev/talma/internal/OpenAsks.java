package dev.talma.internal;

import dev.talma.remote.AskFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The asks of one kind that may have no outcome yet. They are one tie, because any thread can complete an
/// ask, and tells nobody. The list removes asks with an outcome each time its size has doubled.
///
/// *Threading*: only the actor.
final class OpenAsks extends Tie {
  private static final int PURGE_AT = 16;

  private final List<PendingAsk> asks = new ArrayList<>(0);
  private int purgeAt = PURGE_AT;

  private OpenAsks(TieKind kind) {
    super(kind, null);
  }

  static boolean isDeferred(TieKind kind) {
    return kind == TieKind.DEFERRED_REPLY || kind == TieKind.READERS;
  }

  static void add(ActorCell<?> cell, TieKind kind, PendingAsk ask) {
    var all = (OpenAsks) Ties.get(cell, kind, kind);
    if (all == null) {
      all = new OpenAsks(kind);
      Ties.of(cell).put(kind, all);
    }
    if (all.asks.size() >= all.purgeAt) {
      all.asks.removeIf(each -> each.outcome() != null);
      all.purgeAt = Math.max(PURGE_AT, 2 * all.asks.size());
    }
    all.asks.add(ask);
  }

  @Override
  boolean isOpen() {
    return asks.stream().anyMatch(PendingAsk::isOpen);
  }

  /// A move waits for the commit that releases a held reply.
  @Override
  boolean isMissed() {
    return asks.stream()
        .anyMatch(it -> it.isOpen() && (kind == TieKind.READERS || !it.isReplyHeld));
  }

  /// {@return the asks whose reply an actor has deferred} Any thread may call this. The result may miss asks
  /// that the actor adds or removes at the same time.
  static List<PendingAsk> deferredBy(ActorCell<?> cell) {
    return Stream.of(TieKind.DEFERRED_REPLY, TieKind.READERS)
        .flatMap(kind -> Ties.all(cell, kind, OpenAsks.class).stream())
        .flatMap(it -> Stream.of(it.asks.toArray())) // never fails, even while the list changes
        .filter(PendingAsk.class::isInstance)
        .map(PendingAsk.class::cast)
        .toList();
  }

  @Override
  void end(AskFailure failure) {
    if (isDeferred(kind)) {
      asks.stream().filter(ask -> !ask.isReplyHeld).forEach(ask -> ask.release(failure));
    }
    asks.clear();
  }
}
