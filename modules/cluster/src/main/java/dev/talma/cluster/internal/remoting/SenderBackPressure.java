package dev.talma.cluster.internal.remoting;

import dev.talma.ActorRef;
import dev.talma.SendInterruptedException;
import dev.talma.TalmaException;
import dev.talma.cluster.Outbound;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Gateway;
import dev.talma.remote.PendingReply;
import dev.talma.remote.RoutableEnvelope;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Lets the sender of one message wait while the message cannot be sent. If the sender must not
/// wait any longer, this class reports that the message was not sent.
///
/// *Threading*: only the thread of the sender uses this object.
public final class SenderBackPressure {
  /// The time after which the sender tries again.
  private static final long PAUSE_NANOS = 200_000;

  private final OutboundEncoder encoder;
  private final RoutableEnvelope envelope;
  private final ActorRef<?> ref;
  private final Function<String, TalmaException> failure;
  private long end;

  /// @param ref the receiver
  /// @param failure makes the exception for a sender that must not wait any longer
  public SenderBackPressure(
      OutboundEncoder encoder,
      RoutableEnvelope envelope,
      ActorRef<?> ref,
      Function<String, TalmaException> failure) {
    this.encoder = encoder;
    this.envelope = envelope;
    this.ref = ref;
    this.failure = failure;
  }

  private Outbound outbound() {
    return encoder.frameSender().outbound();
  }

  /// Returns whether the sender may wait. If the message is a request whose asker has stopped
  /// waiting, the result is false.
  public boolean isWorthIt() {
    return !OutboundEncoder.isAbandoned(envelope)
        && outbound().whenFull() == Outbound.WhenFull.WAIT
        && FrameSender.mayBlock();
  }

  /// Waits a little.
  ///
  /// @param encoded the encoded message; null if it is not encoded
  /// @param why why the message cannot be sent now
  /// @return false if the sender must not try again, because the message was already reported as
  ///   not sent
  /// @throws TalmaException if the sender must not wait any longer
  /// @throws SendInterruptedException if the thread is interrupted
  public boolean pause(OutboundEncoder.@Nullable EncodedEnvelope encoded, String why) {
    if (encoded != null && encoded.isPatient()) {
      encoder.await(encoded);
      return true;
    }
    if (patienceLeft() >= 0 && isWorthIt()) {
      Gateway.prepareToBlock();
      LockSupport.parkNanos(this, PAUSE_NANOS);
      requireNotInterrupted();
      return true;
    }
    giveUp(why);
    return false;
  }

  /// A wait for an event after which the sender tries again.
  public interface Wait {
    /// {@return false if the time is over first}
    boolean await(long nanos) throws InterruptedException;
  }

  /// As [#pause], but waits for an event.
  ///
  /// @param isPatient whether the sender waits as long as it takes, unless it is an asker whose time is over
  public boolean await(Wait wait, boolean isPatient, String why) {
    long nanos =
        isPatient
            ? envelope.ask().map(PendingReply::nanosLeft).orElse(Long.MAX_VALUE)
            : patienceLeft();
    if (nanos > 0 && isWorthIt()) {
      Gateway.prepareToBlock();
      try {
        if (wait.await(nanos)) {
          end = isPatient ? 0 : end; // the patience for an ordinary full queue begins afterwards
          return true;
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        requireNotInterrupted();
      }
    }
    giveUp(why);
    return false;
  }

  /// The first call begins the time for which the sender waits.
  private long patienceLeft() {
    long now = System.nanoTime();
    if (end == 0) {
      long nanos = outbound().patience().toNanos();
      end = now + envelope.ask().map(it -> Math.min(it.nanosLeft(), nanos)).orElse(nanos);
    }
    return end - now;
  }

  /// Called after a wait.
  ///
  /// @throws SendInterruptedException if the thread was interrupted
  public void requireNotInterrupted() {
    if (Thread.currentThread().isInterrupted()) {
      throw new SendInterruptedException(
          "The thread was interrupted while it waited to send to " + ref + "; nothing was sent");
    }
  }

  private void giveUp(String why) {
    if (envelope.ask().filter(it -> !it.isOpen() || it.nanosLeft() <= 0).isPresent()) {
      OutboundEncoder.abandoned(envelope, ref);
    } else if (outbound().whenFull() == Outbound.WhenFull.DROP || !FrameSender.mayWait()) {
      envelope.reportUndeliverable(ref, DeadLetter.Reason.OVERFLOW, new AskFailure.Full(ref));
    } else {
      throw failure.apply("The message for " + ref.path() + " was not sent, because " + why);
    }
  }
}
