package dev.talma.cluster.internal.agreement;

import java.io.IOException;
import java.util.List;

/// An engine that every node calls by itself: PostgreSQL, or memory.
public interface ViewStore {

  /// Carries out commands in their order, and then reads the table. If the call fails, some of the
  /// commands may take effect nevertheless, also later. Only one thread at a time calls this
  /// method, and it may block.
  ///
  /// @throws IOException if the engine cannot be reached now
  /// @throws MalformedException if this release cannot read the table
  MembershipTable apply(List<TableCommand> commands) throws IOException;

  /// Frees what this node has taken.
  default void close() {}
}
