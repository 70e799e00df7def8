package dev.talma.jdbc;

import dev.talma.ActorType;

/// An inbox whose SQL functions check each call against what its type accepts.
public interface SqlCatalog extends CalledFromSql {
  /// {@return whether the functions accept a call for a type now}
  ///
  /// @param type the name of the type
  boolean hasCalls(String type);

  /// Replaces the calls that the functions accept for a type.
  ///
  /// @param type the type, whose classes the store has accepted
  void publish(ActorType<?> type);

  /// As [#publish], for a type that is not in `withTypes`. Does nothing if [#publish] was ever called
  /// for the type, in any process.
  ///
  /// @param type the type, whose classes the store has accepted
  void offer(ActorType<?> type);
}
