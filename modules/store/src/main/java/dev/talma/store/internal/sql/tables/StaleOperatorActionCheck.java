package dev.talma.store.internal.sql.tables;

import dev.talma.ActorType;
import dev.talma.admin.Operable;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Finds out whether the action of an operator belongs to the workflow that now has its name. Only the
/// type of that workflow can read the id in its state.
///
/// *Threading*: any thread.
public final class StaleOperatorActionCheck {
  private final Map<String, Operable> types = new ConcurrentHashMap<>();

  public void learn(ActorType<?> type) {
    Operable.of(type).ifPresent(it -> types.put(type.name(), it));
  }

  boolean knows(String type) {
    return types.containsKey(type);
  }

  /// {@return whether a state has the id of an action; empty if this process cannot tell}
  ///
  /// @param state a stored state, or its beginning
  public Optional<Boolean> isOwner(String type, String state, String instance) {
    return Optional.ofNullable(types.get(type))
        .flatMap(it -> it.instanceIn(state))
        .map(instance::equals);
  }
}
