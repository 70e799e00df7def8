package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.internal.durable.io.StoreCapabilities;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.jdbc.SqlCatalog;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Rejects workflows, reminders and stored messages that no system would resume after a restart, because no
/// system has their type in `withTypes`. A job that only sends registers nothing, and relies on the
/// mark that its service has left in the store. A store of the program may have no marks.
///
/// *Threading*: any thread.
public final class TypeRegistrationCheck {
  private final StoreCapabilities store;
  private final SystemHost host;

  /// The types that this system or another one has registered.
  private final Set<String> accepted = ConcurrentHashMap.newKeySet();

  TypeRegistrationCheck(StoreCapabilities store, SystemHost host) {
    this.store = store;
    this.host = host;
  }

  /// Whether this system has a type in `withTypes`.
  boolean isOwn(ActorType<?> type) {
    return host.settings().types().stream().anyMatch(it -> it.name().equals(type.name()));
  }

  /// Returns at once for a type that has passed before.
  ///
  /// @param isMarked reads whether another system has registered the type
  /// @throws IllegalStateException if no system has registered the type
  public void require(ActorType<?> type, Predicate<SqlCatalog> isMarked) {
    if (accepted.contains(type.name())) {
      return;
    }
    if (!isOwn(type) && !store.registrations().map(isMarked::test).orElse(true)) {
      String why =
          type.hasJournal() && type.companion().isPresent()
              ? "The type \"%s\" is not registered, so its workflows would not continue after a restart. To register the type, %s"
              : "The type \"%s\" is not registered, so a reminder or a stored message that needs it would not come after a restart. To register the type, %s";
      throw new IllegalStateException(why.formatted(type.name(), host.advice().type()));
    }
    accepted.add(type.name());
  }
}
