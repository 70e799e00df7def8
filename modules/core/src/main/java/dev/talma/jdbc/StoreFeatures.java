package dev.talma.jdbc;

import dev.talma.durable.Store;
import java.util.Optional;

/// Asks a store for a [feature][Store#feature].
public final class StoreFeatures {
  private StoreFeatures() {}

  /// {@return the feature; empty if the store lacks it} A test's proxy may answer each call with an
  /// exception, also this one. A system has to start behind it all the same.
  ///
  /// @param store the store
  /// @param type the interface of the feature
  /// @param <T> that interface
  public static <T> Optional<T> of(Store store, Class<T> type) {
    try {
      return store.feature(type);
    } catch (RuntimeException _) {
      return Optional.empty();
    }
  }
}
