package dev.talma.jdbc;

import java.util.function.Consumer;

/// A store whose database can lose confirmed commits, when a standby that lags replaces it.
public interface Replicated {
  /// Sets the listener for such losses.
  ///
  /// @param listener gets a sentence about each loss; it must not block
  void onLostCommits(Consumer<String> listener);
}
