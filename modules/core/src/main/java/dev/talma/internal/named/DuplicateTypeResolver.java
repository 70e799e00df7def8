package dev.talma.internal.named;

import dev.talma.ActorType;
import dev.talma.admin.Operable;
import dev.talma.internal.observe.RuntimeLog;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Decides between two [ActorType] objects of one name: the type that the system knows, and the copy
/// that a call passes. Warns once for each name if the choice loses a guarantee.
///
/// *Threading*: any thread.
final class DuplicateTypeResolver {
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /// {@return the type with which a system without a cluster starts an actor}
  ///
  /// After `withTypes(WALLET.durable())`, a call with `WALLET` must store the balance, as it does in a
  /// cluster. A copy with another factory can be the stub of a test, so that copy runs as it is.
  <M> ActorType<M> choose(ActorType<M> known, ActorType<M> copy, List<ActorType<?>> registered) {
    if (known.isDurable()
        && !copy.isDurable()
        && known.factory().equals(copy.factory())
        && registered.contains(known)) {
      return copy.hasTrialMoves() ? known.withTrialMoves() : known;
    }
    warnOfLoss(copy, known);
    return copy;
  }

  void warnOfLoss(ActorType<?> running, ActorType<?> ignored) {
    if (ignored.isDurable() && !running.isDurable()) {
      warn(running, "durable()");
    } else if (isStrict(ignored) && !isStrict(running)) {
      warn(running, "strict()");
    }
  }

  private static boolean isStrict(ActorType<?> type) {
    return Operable.of(type).filter(Operable::isStrict).isPresent();
  }

  private void warn(ActorType<?> type, String option) {
    if (warned.add(type.name())) {
      RuntimeLog.logLostTypeOption(type.name(), option);
    }
  }
}
