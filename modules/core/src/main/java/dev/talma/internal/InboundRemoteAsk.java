package dev.talma.internal;

import dev.talma.remote.AskFailure;
import dev.talma.spi.Tracing.Trace;
import java.util.Objects;
import java.util.Optional;

/// An ask from another node. The outcome goes back to that node, which also has the timer for the
/// timeout.
final class InboundRemoteAsk extends PendingAsk {
  private final Runnable taken;
  private final Outcome origin;

  /// @param taken called when the request does not wait on this node any more
  InboundRemoteAsk(
      LocalSystem system,
      Object request,
      long timeoutNanos,
      Trace trace,
      Runnable taken,
      Outcome origin) {
    super(system, null, request, "an actor of this node", timeoutNanos);
    this.trace = trace;
    this.taken = taken;
    this.origin = origin;
  }

  @Override
  public Optional<Outcome> origin() {
    return Optional.of(origin);
  }

  @Override
  void onRequestTaken() {
    taken.run();
  }

  @Override
  void onCompleted() {
    taken.run();
    switch (Objects.requireNonNull(outcome())) {
      case AskFailure failure -> origin.onFailure(failure);
      case Object value -> origin.onReply(value);
    }
  }
}
