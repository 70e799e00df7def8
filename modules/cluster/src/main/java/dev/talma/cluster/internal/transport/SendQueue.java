package dev.talma.cluster.internal.transport;

import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.Session.Frame;
import dev.talma.cluster.internal.transport.Session.Offer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The queue of frames that wait to be sent in one traffic class. Many threads add frames, but only
/// the event loop removes frames.
///
/// One `long` counts the waiting frames (upper 24 bits) and their bytes (lower 40 bits). So one
/// atomic operation checks both limits. A frame counts until [#release(int, long)] is called for
/// it. A frame that is longer than the limit is accepted if no other frame counts.
final class SendQueue {
  private static final int FRAMES_AT = 40;
  private static final long BYTES = (1L << FRAMES_AT) - 1;

  private final Queue<Frame> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong used = new AtomicLong();
  private final Room room;
  private volatile boolean closed;

  /// Whether a frame was refused since the last time when half of the room was free.
  private volatile boolean refused;

  SendQueue(Room room) {
    this.room = room;
  }

  /// Adds a frame, if there is room and the queue is not closed.
  Offer put(Frame frame) {
    if (closed) {
      return Offer.CLOSED;
    }
    int length = frame.countedBytes();
    if (!reserve(length)) {
      refused = true;
      // Frames may have been released before this thread has set the field. So this thread tries
      // once more.
      if (!reserve(length)) {
        return Offer.FULL;
      }
    }
    queue.add(frame);
    // If the queue was closed meanwhile, either this thread or the event loop takes the frame out.
    return closed && queue.remove(frame) ? Offer.CLOSED : Offer.ACCEPTED;
  }

  /// {@return whether so many frames with this total length would be accepted now}
  boolean hasRoom(int frames, long bytes) {
    long seen = used.get();
    return room.fits(seen >>> FRAMES_AT, seen & BYTES, frames, bytes);
  }

  private boolean reserve(int bytes) {
    while (true) {
      long seen = used.get();
      if (!room.fits(seen >>> FRAMES_AT, seen & BYTES, 1, bytes)) {
        return false;
      }
      if (used.compareAndSet(seen, seen + (1L << FRAMES_AT) + bytes)) {
        return true;
      }
      Thread.onSpinWait();
    }
  }

  /// Makes room after frames have left. {@return whether the senders of refused frames should try
  /// again, because half of the room is free}
  boolean release(int frames, long bytes) {
    long now = used.addAndGet(-(((long) frames << FRAMES_AT) + bytes));
    if (!refused || now >>> FRAMES_AT > room.frames() / 2 || (now & BYTES) > room.bytes() / 2) {
      return false;
    }
    refused = false;
    return true;
  }

  /// {@return how many frames were added, but not released yet}
  long frames() {
    return used.get() >>> FRAMES_AT;
  }

  /// {@return how many bytes were added, but not released yet}
  long bytes() {
    return used.get() & BYTES;
  }

  /// Removes the next frame. {@return the frame; null if there is none}
  @Nullable Frame next() {
    return queue.poll();
  }

  /// Refuses new frames from now on. The event loop still has to take out the frames in the queue.
  void close() {
    closed = true;
  }
}
