package dev.talma.cluster.internal.link;

import dev.talma.remote.RoomClaim;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Shares the free room of one connection among the readers of all streams that may drop events, first
/// come, first served.
///
/// Each source repeats its requests at its own pace. So free room is *reserved* for the claims at the
/// head of the queue until their sources come back. For example, A, B and C wait in this order, and
/// two events fit. If the source of C asks first, it gets no room, and A and B get reservations.
///
/// Ordinary messages do not queue, so they can take reserved room. The reservation then ends.
///
/// Room that is too small for the first claim would stay unused, so smaller events may take it, about
/// in their order. When as many bytes as that claim needs have overtaken it, it holds them up, so that its
/// room can become free. It does so for at most 500 ms, because ordinary messages may take all room that
/// becomes free. After that, it still gets its room first, but each smaller event that fits may pass.
///
/// An event of more than half of the limit fits only into a connection that is almost empty, which
/// may never happen. Such events have a separate queue, so that they hold up no smaller event.
///
/// *Threading*: any thread may use a claim, but only one at a time.
final class StreamFairShareQueue {
  /// A claim that is not repeated for this time no longer holds up others, because its source may
  /// have been killed. If the claim is repeated later, it returns to its place. This is also the
  /// longest time for which the first claim holds up smaller events that fit.
  static final long EXPIRY_NANOS = 500_000_000;

  private static final Comparator<Claim> BY_ARRIVAL =
      Comparator.comparingLong(claim -> claim.ticket);

  /// The room that is shared.
  interface Connection {
    /// {@return whether so many frames with this total length would be accepted now}
    boolean hasRoom(int frames, long bytes);
  }

  private final Connection connection;
  private final long maxSmallBytes;
  private final LongSupplier clock;
  private final Line small = new Line();
  private final Line large = new Line();

  // The lock of this object guards this field, the lines, and the claims that are in a line.
  private long lastTicket;

  /// @param maxBytes the limit of the connection
  /// @param clock gives the time in nanoseconds
  StreamFairShareQueue(Connection connection, long maxBytes, LongSupplier clock) {
    this.connection = connection;
    this.maxSmallBytes = maxBytes / 2;
    this.clock = clock;
  }

  /// @param queues false if the claim gets any free room, also reserved room
  /// @param isReaderBusy whether the other node has paused the messages for this reader
  RoomClaim newClaim(boolean queues, BooleanSupplier isReaderBusy) {
    return new Claim(queues, isReaderBusy);
  }

  private final class Claim implements RoomClaim {
    private final boolean queues;
    private final BooleanSupplier isReaderBusy;

    /// The order of arrival; 0 unless the reader waits. Only the source writes this field.
    private long ticket;

    private @Nullable Line line;
    private int bytes;
    private long requestedAt;

    /// The bytes of later claims that have overtaken this one at the head of its line.
    private long overtakenBy;

    /// When this claim began to hold up smaller events that fit.
    private OptionalLong holdsUpSince = OptionalLong.empty();

    Claim(boolean queues, BooleanSupplier isReaderBusy) {
      this.queues = queues;
      this.isReaderBusy = isReaderBusy;
    }

    @Override
    public boolean request(int size, boolean isEstimate) {
      if (isReaderBusy.getAsBoolean()) {
        release(); // this reader could not use a reservation
        return false;
      }
      int knownSize = isEstimate ? 0 : size;
      if (!queues) {
        return connection.hasRoom(1, knownSize);
      }
      Line chosen = size > maxSmallBytes ? large : small;
      boolean nobodyWaits = ticket == 0 && small.isEmpty && chosen.isEmpty;
      if (nobodyWaits && connection.hasRoom(1, knownSize)) {
        return true;
      }
      synchronized (StreamFairShareQueue.this) {
        if (ticket == 0) {
          ticket = ++lastTicket;
          overtakenBy = 0;
          holdsUpSince = OptionalLong.empty();
        }
        boolean keepsReservation = chosen.reserved.contains(this);
        leaveLine();
        bytes = size;
        requestedAt = clock.getAsLong();
        chosen.add(this, keepsReservation);
        chosen.reserveFreeRoom(requestedAt);
        chosen.overtakeIfSmall(this);
        return chosen.reserved.contains(this);
      }
    }

    @Override
    public void release() {
      if (ticket != 0) {
        synchronized (StreamFairShareQueue.this) {
          leaveLine();
          ticket = 0;
        }
      }
    }

    private void leaveLine() {
      if (line != null) {
        line.remove(this);
      }
    }

    private boolean hasExpired(long now) {
      return now - requestedAt > EXPIRY_NANOS;
    }

    /// {@return whether this first claim makes a smaller event wait, although that event fits}
    private boolean holdsUp(Claim smaller, long now) {
      if (holdsUpSince.isEmpty()) {
        if (overtakenBy + smaller.bytes < bytes) {
          return false;
        }
        holdsUpSince = OptionalLong.of(now);
      }
      return now - holdsUpSince.getAsLong() <= EXPIRY_NANOS;
    }
  }

  private final class Line {
    private final NavigableSet<Claim> waiting = new TreeSet<>(BY_ARRIVAL);

    /// The waiting claims again, by the highest bit of their size. So a small event need not look at
    /// each of thousands of large ones that do not fit.
    private final Map<Integer, NavigableSet<Claim>> waitingBySize = new HashMap<>();

    /// The claims that have room. Each request moves its claim to the end.
    private final SequencedSet<Claim> reserved = new LinkedHashSet<>();

    private long reservedBytes;
    private volatile boolean isEmpty = true;

    void add(Claim claim, boolean hasRoom) {
      if (hasRoom) {
        reserved.add(claim);
        reservedBytes += claim.bytes;
      } else {
        waiting.add(claim);
        ofSimilarSize(claim).add(claim);
      }
      claim.line = this;
      isEmpty = false;
    }

    void remove(Claim claim) {
      if (reserved.remove(claim)) {
        reservedBytes -= claim.bytes;
      } else {
        waiting.remove(claim);
        ofSimilarSize(claim).remove(claim);
      }
      claim.line = null;
      isEmpty = waiting.isEmpty() && reserved.isEmpty();
    }

    void reserveFreeRoom(long now) {
      while (!reserved.isEmpty() && reserved.getFirst().hasExpired(now)) {
        remove(reserved.getFirst());
      }
      while (!reserved.isEmpty() && !connection.hasRoom(reserved.size(), reservedBytes)) {
        Claim displaced = reserved.getFirst();
        remove(displaced);
        add(displaced, false);
      }
      while (!waiting.isEmpty()) {
        Claim first = waiting.getFirst();
        if (first.hasExpired(now)) {
          remove(first);
        } else if (fitsBesideReserved(first)) {
          remove(first);
          add(first, true);
        } else {
          return;
        }
      }
    }

    /// Lets a claim overtake the first one, after the earlier claims that may do so, too.
    void overtakeIfSmall(Claim claim) {
      long now = claim.requestedAt;
      while (!reserved.contains(claim) && mayOvertake(claim, now)) {
        Claim next = earliestToOvertake(claim, now);
        remove(next);
        if (!next.hasExpired(now)) {
          waiting.getFirst().overtakenBy += next.bytes;
          add(next, true);
        }
      }
    }

    /// Looks only at the first claim of each size, which stands for the later ones of that size.
    private Claim earliestToOvertake(Claim claim, long now) {
      Claim earliest = claim;
      for (NavigableSet<Claim> similar : waitingBySize.values()) {
        Claim first = similar.isEmpty() ? claim : similar.getFirst();
        if (first.ticket < earliest.ticket && (first.hasExpired(now) || mayOvertake(first, now))) {
          earliest = first;
        }
      }
      return earliest;
    }

    private NavigableSet<Claim> ofSimilarSize(Claim claim) {
      return waitingBySize.computeIfAbsent(
          Integer.highestOneBit(claim.bytes), _ -> new TreeSet<>(BY_ARRIVAL));
    }

    private boolean mayOvertake(Claim claim, long now) {
      Claim first = waiting.getFirst();
      return claim.bytes < first.bytes && fitsBesideReserved(claim) && !first.holdsUp(claim, now);
    }

    private boolean fitsBesideReserved(Claim claim) {
      return connection.hasRoom(reserved.size() + 1, reservedBytes + claim.bytes);
    }
  }
}
