package dev.talma.internal.work;

/// What a message means to a shutdown, until its unit of work is stored and its outputs are sent.
///
/// @param isAccepted whether the shutdown waits for the message
/// @param isUnreported whether only `close()` could report its loss: it has no asker, and does not come again
public record ShutdownStake(boolean isAccepted, boolean isUnreported) {
  public static final ShutdownStake NONE = new ShutdownStake(false, false);
  private static final ShutdownStake ACCEPTED = new ShutdownStake(true, false);
  private static final ShutdownStake UNREPORTED = new ShutdownStake(false, true);
  private static final ShutdownStake BOTH = new ShutdownStake(true, true);

  /// Allocates nothing, because each message of a durable actor comes here.
  public static ShutdownStake of(boolean isAccepted, boolean isUnreported) {
    if (isAccepted) {
      return isUnreported ? BOTH : ACCEPTED;
    }
    return isUnreported ? UNREPORTED : NONE;
  }

  /// {@return the stake of two messages in one unit of work}
  public ShutdownStake and(ShutdownStake other) {
    return of(isAccepted || other.isAccepted, isUnreported || other.isUnreported);
  }
}
