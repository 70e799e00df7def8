package dev.talma.observer;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Makes each change of a page once. If a connection breaks before the reply, a browser may send its POST again
/// by itself. Without this class, a job would run twice, and a kill that is done would get "There is no actor".
///
/// *Threading*: any thread.
final class RecentChanges {
  private static final int MAX_KEPT = 100;

  private final SequencedMap<Object, CompletableFuture<Map<String, Reply>>> kept =
      new LinkedHashMap<>();

  /// {@return the replies to the first request with a key}
  Map<String, Reply> once(Object key, Supplier<Map<String, Reply>> change) {
    CompletableFuture<Map<String, Reply>> replies;
    synchronized (kept) {
      replies =
          kept.computeIfAbsent(
              key, _ -> CompletableFuture.supplyAsync(change, Thread::startVirtualThread));
      if (kept.size() > MAX_KEPT) {
        kept.pollFirstEntry();
      }
    }
    return replies.join();
  }
}
