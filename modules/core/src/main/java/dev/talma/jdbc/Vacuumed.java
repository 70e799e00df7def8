package dev.talma.jdbc;

import java.time.Instant;
import java.util.Optional;

/// A store whose database keeps old versions of its rows while any session holds a snapshot.
public interface Vacuumed {
  /// {@return a sentence about a snapshot that makes the tables grow; empty if there is none} The
  /// store compares with earlier calls, so one thread calls this method regularly.
  ///
  /// @param now the present time
  Optional<String> oldSnapshot(Instant now);
}
