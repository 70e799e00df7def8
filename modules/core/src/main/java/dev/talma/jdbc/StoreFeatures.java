package dev.talma.jdbc;

import dev.talma.durable.Store;
import dev.talma.plumbing.LogOnce;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Asks a store for a [feature][Store#feature].
public final class StoreFeatures {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// Each search asks for a feature, so only the first failure of a class of stores is a warning.
  private static final LogOnce REPORTED = new LogOnce();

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
    } catch (RuntimeException failure) {
      LOG.atLevel(
              REPORTED.isFirst(store.getClass().getName() + " " + type.getName())
                  ? Level.WARN
                  : Level.DEBUG)
          .log(
              "The store {} has thrown an exception for its feature {}, so Talma works without that feature",
              store.getClass().getName(),
              type.getSimpleName(),
              failure);
      return Optional.empty();
    }
  }
}
