package dev.talma.store.internal.sql;

import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// Waits until the synchronous standbys of PostgreSQL have all commits that are visible now.
///
/// A commit is invisible while it waits for a standby. If its session ends or is cancelled during
/// that wait, or if the server restarts, the commit becomes visible although no standby has it. The
/// log is replicated in order. So a later commit that has waited for a standby covers that commit.
/// See docs/adr/0120.
///
/// *Threading*: any thread.
final class Standby {
  /// The SQL state of a wait that has failed. PostgreSQL has no such class of states.
  static final String UNCONFIRMED = "TS001";

  /// The SQL for whether commits wait for a standby.
  static final String IS_AWAITED =
      "current_setting('synchronous_standby_names') <> '' and current_setting('synchronous_commit') <> 'local'";

  /// Only a transaction that has written to the log waits. The lock of a row does that, and leaves
  /// no dead row.
  ///
  /// A process of the server that waits for a standby does not notice the end of its connection.
  /// The advisory lock limits these processes to one for each of the [#SLOTS].
  static final String WRITE =
      "select set_config('lock_timeout', '5s', true); select pg_advisory_xact_lock(?); select 1 from talma_version for key share";

  private static final int SLOTS = 4;

  private final long firstSlot = ThreadLocalRandom.current().nextLong();
  private final AtomicInteger waits = new AtomicInteger();

  /// {@return the parameter of [#WRITE]}
  long nextSlot() {
    return firstSlot + Math.floorMod(waits.incrementAndGet(), SLOTS);
  }

  static SQLException unconfirmed(SQLException cause) {
    return new SQLException(
        "No synchronous standby has confirmed the data: " + cause.getMessage(), UNCONFIRMED, cause);
  }
}
