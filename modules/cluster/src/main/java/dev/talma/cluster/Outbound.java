package dev.talma.cluster;

import java.time.Duration;
import java.util.Objects;

/// Limits how many messages may wait for another node, and decides what happens to a sender at the
/// limit. A message waits until the other node has confirmed it. Immutable. Each `with…` method
/// returns a copy with one limit changed.
///
/// If an actor is slow, messages from other nodes fill its mailbox. When the size of these messages
/// exceeds half of [#bytes()], senders on other nodes wait before they send more messages to this
/// actor.
///
/// Replies, and the signal that a linked actor has ended, are sent even if a limit is reached. But
/// an actor that sends a reply may first have to wait for room.
public final class Outbound {
  private static final Outbound DEFAULTS =
      new Outbound(65_536, 64L << 20, WhenFull.WAIT, Duration.ofSeconds(5));

  private final int frames;
  private final long bytes;
  private final WhenFull whenFull;
  private final Duration patience;

  /// What happens to a sender when too many messages wait for the other node.
  public enum WhenFull {
    /// The sender waits for room, but not longer than [Outbound#patience()]. After that, the sender
    /// gets a [dev.talma.MailboxFullException]. Messages that this node only forwards for other
    /// nodes do not wait, but become dead letters.
    WAIT,
    /// The sender gets a [dev.talma.MailboxFullException]. An actor that does not catch the
    /// exception crashes; [dev.talma.ActorRef#trySend(Object)] returns false instead.
    FAIL,
    /// The message becomes a dead letter ([dev.talma.observation.DeadLetter.Reason#OVERFLOW]).
    DROP
  }

  private Outbound(int frames, long bytes, WhenFull whenFull, Duration patience) {
    this.frames = frames;
    this.bytes = bytes;
    this.whenFull = Objects.requireNonNull(whenFull, "whenFull");
    this.patience = Objects.requireNonNull(patience, "patience");
    if (frames < 1 || bytes < 1) {
      throw new IllegalArgumentException(
          "There must be room for at least one message, but frames is "
              + frames
              + " and bytes is "
              + bytes);
    }
    if (!patience.isPositive()) {
      throw new IllegalArgumentException("patience must be positive, but is " + patience);
    }
  }

  /// {@return the default limits}
  public static Outbound defaults() {
    return DEFAULTS;
  }

  /// {@return how many messages may wait for one node; 65,536 by default}
  public int frames() {
    return frames;
  }

  /// {@return how many bytes may wait for one node; 64 MiB by default}
  public long bytes() {
    return bytes;
  }

  /// {@return what happens to a sender when too many messages wait; [WhenFull#WAIT] by default}
  public WhenFull whenFull() {
    return whenFull;
  }

  /// {@return how long a sender waits for room at most, if [#whenFull()] is [WhenFull#WAIT]; 5 s by
  /// default}
  public Duration patience() {
    return patience;
  }

  /// {@return these limits with the number of messages that may wait for one node} The default is
  /// 65,536. A second call replaces the first.
  ///
  /// @param value at least 1
  public Outbound withFrames(int value) {
    return new Outbound(value, bytes, whenFull, patience);
  }

  /// {@return these limits with the number of bytes that may wait for one node} The default is 64
  /// MiB. A second call replaces the first.
  ///
  /// @param value at least 1
  public Outbound withBytes(long value) {
    return new Outbound(frames, value, whenFull, patience);
  }

  /// {@return these limits with the choice of what happens to a sender when too many messages wait}
  /// The default is [WhenFull#WAIT]. A second call replaces the first.
  ///
  /// @param value what happens to the sender
  public Outbound withWhenFull(WhenFull value) {
    return new Outbound(frames, bytes, value, patience);
  }

  /// {@return these limits with the time that a sender waits for room, under [WhenFull#WAIT]} After
  /// this time, the sender gets a [dev.talma.MailboxFullException]. The default is 5 s. A second
  /// call replaces the first.
  ///
  /// @param value a positive duration
  public Outbound withPatience(Duration value) {
    return new Outbound(frames, bytes, whenFull, SettingDurations.bounded(value));
  }
}
