package dev.talma.internal.stored;

import dev.talma.ExitReason;
import dev.talma.SystemClosedException;
import dev.talma.TalmaException;
import dev.talma.internal.AbstractActorRef;
import dev.talma.internal.LocalSystem;
import dev.talma.internal.PendingAsk;
import dev.talma.internal.RemoteRef;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Extension;
import java.util.Optional;
import java.util.OptionalLong;

/// The state of the store and the cluster at the beginning of an ask. If the ask fails while its
/// asker handles `DurableWork`, this tells whether Talma itself is at fault.
///
/// @param store see [SystemStorage#health()]
/// @param placement see [Extension#settledPlacement()]
public record HealthAtAskStart(OptionalLong store, Optional<Object> placement) {

  public static HealthAtAskStart of(LocalSystem system) {
    SystemStorage storage = system.storageIfAny();
    return new HealthAtAskStart(
        storage == null ? OptionalLong.of(0) : storage.health(),
        system.extension().map(Extension::settledPlacement).orElse(Optional.of(system)));
  }

  /// Whether a shutdown, a move, a lost node, an outage or a failed start has failed an ask.
  public boolean explain(PendingAsk ask) {
    boolean isNamed = ask.asked instanceof AbstractActorRef<?> target && target.id() != null;
    return switch (ask.outcome()) {
      case AskFailure.NodeLost _, AskFailure.NotSent _ -> true;
      case AskFailure.NoProcess _ -> isNamed;
      case AskFailure.Stopped(_, ExitReason reason) ->
          isNamed && (!(reason instanceof ExitReason.Crashed) || haveChanged(ask));
      case AskFailure.Refused(TalmaException why) ->
          why instanceof SystemClosedException
              || (ask.asked instanceof RemoteRef<?> remote
                  && remote
                      .system()
                      .extension()
                      .filter(node -> !node.isUnsendable(why))
                      .isPresent());
      case AskFailure.TimedOut _ -> PendingAsk.waitsForRuntime(ask.asked) || haveChanged(ask);
      case null, default -> false;
    };
  }

  private boolean haveChanged(PendingAsk ask) {
    return store.isEmpty() || placement.isEmpty() || !equals(of(ask.system));
  }
}
