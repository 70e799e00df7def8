package dev.talma.cluster.internal.transport;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Checks whether the peer of a session is alive: bytes must arrive from it, and it must accept the
/// bytes that this node sends. All methods run on the event loop.
///
/// If this node has received nothing for one heartbeat interval, it sends a ping. The peer answers
/// with a pong. Because both nodes do this, bytes flow in both directions.
///
/// If [probes][Session#probed] check the peer, silence counts only after this node has sent a frame
/// that needs an answer. So an idle session costs no messages. If the session is dead, the next
/// message or probe stays unanswered, and starts the pings.
///
/// All sessions of a process with the same interval check at the same moments. So an idle thread
/// wakes up once for all its sessions, and not once for each session.
final class Heartbeat {
  private final EventLoop loop;
  private final FrameWriter writer;
  private final Consumer<String> dead;
  private final BooleanSupplier isProbed;
  private final long interval;
  private final long limit;
  private final long pace;

  /// When the last bytes arrived.
  private long heardAt;

  /// The number of [FrameWriter#questions()] when the last bytes arrived.
  private long answered;

  /// The last time when the peer sent bytes, or had no reason to send any.
  private long silentSince;

  private long pingedAt;

  /// How many bytes the peer had accepted at the last check. The next field is the last time when
  /// the peer accepted bytes, or when no bytes waited for the peer.
  private long accepted;

  private long acceptedAt;
  private long checkedAt;
  private Future<?> next;

  Heartbeat(
      EventLoop loop,
      FrameWriter writer,
      NetworkSettings settings,
      BooleanSupplier isProbed,
      Consumer<String> dead) {
    this.isProbed = isProbed;
    this.loop = loop;
    this.writer = writer;
    this.dead = dead;
    this.interval = settings.times().heartbeat().toNanos();
    this.limit = settings.times().silence().toNanos();
    this.pace = Math.max(interval / 2, 1_000_000);
    long now = System.nanoTime();
    heardAt = now;
    silentSince = now;
    pingedAt = now;
    acceptedAt = now;
    checkedAt = now;
    next = schedule();
  }

  private Future<?> schedule() {
    return loop.schedule(this::check, untilNext(System.nanoTime(), pace), TimeUnit.NANOSECONDS);
  }

  /// {@return the time until the next common check, in nanoseconds}
  static long untilNext(long now, long pace) {
    return pace - Math.floorMod(now, pace);
  }

  void stop() {
    var _ = next.cancel(false);
  }

  void heard() {
    heardAt = System.nanoTime();
    silentSince = heardAt;
    answered = writer.questions();
  }

  private void check() {
    long now = System.nanoTime();
    // After a pause of this process, bytes of the peer may have arrived that are not read yet. So
    // the pause must not count as silence of the peer.
    boolean stoodStill = now - checkedAt > pace + limit / 2;
    checkedAt = now;
    next = schedule();
    if (stoodStill || !writer.isWaiting() || writer.accepted() != accepted) {
      accepted = writer.accepted();
      acceptedAt = now;
    }
    if (isProbed.getAsBoolean() && writer.questions() == answered) {
      silentSince = now;
    }
    if (!stoodStill && now - silentSince > limit) {
      dead.accept("the peer has sent nothing for " + text(now - silentSince));
    } else if (now - acceptedAt > limit) {
      dead.accept("the peer has read nothing for " + text(now - acceptedAt));
    } else if (now - silentSince >= interval && now - pingedAt >= interval) {
      pingedAt = now;
      writer.ping();
    }
  }

  /// Sends a ping, and closes the session if nothing arrives within `nanos` nanoseconds.
  void probe(long nanos) {
    long asked = System.nanoTime();
    writer.ping();
    var _ =
        loop.schedule(
            () -> {
              if (heardAt - asked < 0) {
                dead.accept("no answer to a ping within " + text(nanos));
              }
            },
            nanos,
            TimeUnit.NANOSECONDS);
  }

  private static String text(long nanos) {
    return Duration.ofNanos(nanos).toMillis() + " ms";
  }
}
