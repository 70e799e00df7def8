package dev.talma.cluster.internal.postgres;

import dev.talma.jdbc.DatabaseCalls;
import dev.talma.jdbc.PoolBypass;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// The connection with which a node renews its lease. The node keeps it, because the program's
/// transactions may take the whole pool for longer than a lease.
///
/// A pool reports a connection that it does not get back as a leak. So this class exchanges a
/// borrowed connection at each call: it asks for the next one in the background, and gives the
/// present one back only when it has the next one. Without any connection, it also tries a
/// [PoolBypass].
///
/// *Threading*: one thread at a time.
final class ReservedConnection {
  /// After so many timeouts without an answer of the data source, another attempt begins.
  private static final int CONNECT_TIMEOUTS = 3;

  private static final String READ_ONLY = "25006";
  private static final long EXCHANGE = Duration.ofMillis(400).toNanos();

  private final PoolBypass source;
  private final Duration timeout;
  private final DatabaseCalls calls = new DatabaseCalls();

  /// Platform threads, because a virtual thread might not run while actors compute.
  private final ExecutorService openers =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("talma-views-connect").factory());

  private @Nullable Held held;
  private @Nullable CompletableFuture<Held> next;
  private long askedAt;

  /// A connection, and the settings that it had.
  private record Held(Connection connection, boolean autoCommit, int networkTimeout) {
    boolean isBorrowed() {
      return !connection.getClass().getName().startsWith("org.postgresql.jdbc.");
    }
  }

  /// @param timeout how long the database may take to answer
  ReservedConnection(DataSource source, Duration timeout) {
    this.source = new PoolBypass(source);
    this.timeout = timeout;
    this.askedAt = System.nanoTime();
  }

  Connection get() throws SQLException {
    if (next != null && next.isDone()) {
      if (!next.isCompletedExceptionally()) {
        discard();
        held = next.resultNow();
      }
      next = null;
    }
    Held present = held == null ? await() : held;
    held = present;
    if (next == null && present.isBorrowed() && System.nanoTime() - askedAt > EXCHANGE) {
      var _ = ask();
    }
    return present.connection;
  }

  private Held await() throws SQLException {
    if (System.nanoTime() - askedAt > CONNECT_TIMEOUTS * timeout.toNanos()) {
      abandonNext();
    }
    CompletableFuture<Held> attempt = next == null ? ask() : next;
    try {
      Held got = firstOfBothWays(attempt);
      next = null;
      return got;
    } catch (ExecutionException e) {
      next = null;
      throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
    } catch (TimeoutException e) {
      throw new SQLException("The data source gives no connection", "08001", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("The node is closed", e);
    }
  }

  private Held firstOfBothWays(CompletableFuture<Held> attempt)
      throws ExecutionException, InterruptedException, TimeoutException {
    long end = System.nanoTime() + timeout.toNanos();
    while (true) {
      try {
        return attempt.get(PoolBypass.PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException late) {
        if (System.nanoTime() - end >= 0) {
          throw late;
        }
        calls.start(openers, () -> bypass(attempt));
      }
    }
  }

  private void bypass(CompletableFuture<Held> attempt) {
    try {
      Optional<Connection> connection = source.open();
      if (connection.isPresent()) {
        complete(attempt, connection.get());
      }
    } catch (SQLException | RuntimeException _) {
      // The attempt still waits for the pool, and gets its failure.
    }
  }

  private void complete(CompletableFuture<Held> attempt, Connection connection)
      throws SQLException {
    Held opened = prepare(connection);
    if (!attempt.complete(opened)) {
      giveBack(opened);
    }
  }

  private CompletableFuture<Held> ask() {
    CompletableFuture<Held> attempt = new CompletableFuture<>();
    calls.start(
        openers,
        () -> {
          try {
            complete(attempt, source.borrow());
          } catch (SQLException | RuntimeException e) {
            attempt.completeExceptionally(e);
          }
        });
    next = attempt;
    askedAt = System.nanoTime();
    return attempt;
  }

  private Held prepare(Connection connection) throws SQLException {
    try {
      Held opened =
          new Held(connection, connection.getAutoCommit(), connection.getNetworkTimeout());
      connection.setAutoCommit(true);
      connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
      return opened;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /// Gives the present connection back. The next call gets another one.
  void discard() {
    if (held != null) {
      giveBack(held);
      held = null;
    }
  }

  /// As [#discard()], after a failure. After a switchover, the pool would keep lending a connection
  /// to the former primary, so a read-only connection is ended.
  void discardAfter(Exception failure) {
    if (held != null
        && failure instanceof SQLException refused
        && READ_ONLY.equals(refused.getSQLState())) {
      try {
        held.connection.abort(Runnable::run);
      } catch (SQLException _) {
        // The connection is broken already.
      }
    }
    discard();
  }

  private static void giveBack(Held used) {
    try (Connection connection = used.connection) {
      connection.setNetworkTimeout(Runnable::run, used.networkTimeout);
      connection.setAutoCommit(used.autoCommit);
    } catch (SQLException _) {
      // The connection is broken, and nobody needs it any more.
    }
  }

  private void abandonNext() {
    if (next != null) {
      var _ = next.thenAccept(ReservedConnection::giveBack);
      next = null;
    }
  }

  void close() {
    discard();
    abandonNext();
    openers.shutdown();
    calls.close();
  }
}
