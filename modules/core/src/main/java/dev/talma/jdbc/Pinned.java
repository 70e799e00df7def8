package dev.talma.jdbc;

import java.util.Optional;
import java.util.Set;

/// Marks a protocol whose actors stay in the [instance][Instances] that has loaded them. Other
/// instances relay their messages. A relayed request can come twice.
public interface Pinned {

  /// The companion of such actors.
  interface Runs {
    /// {@return the actors that a closing system still needs; empty until it closes} Must not wait.
    Optional<Set<String>> finishing();
  }
}
