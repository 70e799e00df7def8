package dev.talma.internal.durable.admission;

/// Tells a queue from a hang, for the items with the same code, and limits them after a timeout.
///
/// For example, 2,000 steps wait for a pool that serves 10 a second, and gives up after 30 s. At the
/// first timeout, 300 steps have succeeded, the last of them after almost 30 s. So the pool works,
/// and 150 steps at a time would wait for half of its timeout. If the pool hangs, no step succeeds.
/// If single steps hang, the others take as long as ever. The limit rises again with the successes.
///
/// A pool may also give up sooner than it serves a call. Then most items fail quickly while some
/// succeed, and the limit falls until that ends.
///
/// *Threading*: one call at a time. The same calls give the same results.
final class Congestion {
  /// The limit ends when no item runs, so many timeouts after the last one.
  private static final int REMEMBERED = 20;

  private int running;
  private long successes;

  /// How long the last successes have taken, on average.
  private long lately;

  /// The shortest time of a success, which has met no queue.
  private long fastest = Long.MAX_VALUE;

  private long succeededAt;

  /// The timeouts, less the successes since; not negative.
  private int surplus;

  private int limit = Integer.MAX_VALUE;

  // The length and the end of the last timeout in a queue.
  private long timeout;
  private long timedOutAt;

  /// How many items were served during that timeout.
  private long fitted = Long.MAX_VALUE;

  /// The begin of an item.
  ///
  /// @param ahead how many items were running
  record Begin(long time, int ahead, long successes) {}

  boolean hasRoom() {
    return running < limit;
  }

  Begin begin(long now) {
    return new Begin(now, running++, successes);
  }

  void succeeded(Begin begin, long now) {
    long took = now - begin.time;
    lately += (took - lately) / (successes++ == 0 ? 1 : 2);
    fastest = Math.min(fastest, took);
    succeededAt = now;
    surplus = Math.max(0, surplus - 1);
    if (running >= limit && (took < timeout / 4 || successes % 4 == 0)) {
      limit++;
    }
  }

  /// {@return whether an item has timed out because too many were ahead of it}
  boolean timedOut(Begin begin, long now) {
    long took = now - begin.time;
    if (isTurnedAway(begin, now)) {
      return true;
    }
    long served = successes - begin.successes;
    boolean isQueue =
        served > 0
            && lately >= Math.max(took / 2, 2 * fastest)
            && begin.ahead >= Math.max(Capacity.FEW, served - served / 10)
            && running > Math.max(Capacity.FEW, served / 8);
    if (isQueue && (timeout == 0 || begin.time - timedOutAt >= 0)) { // once for each crowd

      limit = Math.clamp(served / 2, 1, limit);
      fitted = served;
      timeout = took;
      timedOutAt = now;
    }
    return isQueue || (served > 0 && begin.ahead > fitted / 2 && begin.time - timedOutAt < 0);
  }

  private boolean isTurnedAway(Begin begin, long now) {
    long took = now - begin.time;
    boolean isCrowded = ++surplus > 2 * Capacity.FEW || timeout > 0;
    if (!isCrowded
        || successes == 0
        || took > fastest
        || now - succeededAt > 2 * lately
        || begin.ahead == 0) {
      return false;
    }
    limit = Math.min(limit, begin.ahead);
    timeout = lately;
    timedOutAt = now;
    return true;
  }

  /// Called for each item, after its outcome.
  void ended() {
    running--;
  }

  /// Whether a new object would make the same decisions.
  boolean isUnused(long now) {
    return running == 0 && (timeout == 0 || (now - timedOutAt) / REMEMBERED > timeout);
  }
}
