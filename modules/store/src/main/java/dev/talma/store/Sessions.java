package dev.talma.store;

import dev.talma.durable.StoreException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Manages the connections with the database. Each call uses its own connection. The number of
/// calls at the same time is limited: see [Database#lanes()]. If a connection fails, this class
/// closes it and all unused connections, because the database was probably restarted.
final class Sessions implements AutoCloseable {

  /// Code that uses a connection. If the database ends the transaction because of a deadlock, the
  /// code runs again.
  interface Work<T> {
    T run(Session session) throws SQLException;
  }

  /// Thrown if the database has refused the written rows. A refused transaction has changed
  /// nothing.
  static final class RefusedException extends StoreException {
    private static final long serialVersionUID = 1L;

    RefusedException(String message, SQLException cause) {
      super(message, cause);
    }
  }

  private final Database database;
  private final Semaphore lanes;
  private final Deque<Session> idle = new ConcurrentLinkedDeque<>();
  private volatile boolean prepared;
  private volatile boolean closed;

  Sessions(Database database) {
    this.database = database;
    this.lanes = new Semaphore(database.lanes(), true);
  }

  /// Runs code that reads data. Each statement sees all changes that were committed before the
  /// statement began.
  <T> T read(String what, Work<T> work) {
    return run(what, false, work);
  }

  /// Runs code that writes data, in one transaction.
  <T> T write(String what, Work<T> work) {
    return run(what, true, work);
  }

  /// Runs code that writes data with one statement. The statement is its own transaction, which
  /// saves the round trip of a commit.
  <T> T writeAlone(String what, Work<T> work) {
    return run(what, false, work);
  }

  private <T> T run(String what, boolean transaction, Work<T> work) {
    lanes.acquireUninterruptibly();
    try {
      return runInLane(what, transaction, work);
    } finally {
      lanes.release();
    }
  }

  private <T> T runInLane(String what, boolean transaction, Work<T> work) {
    if (closed) {
      throw new IllegalStateException("The store " + database.name() + " is closed");
    }
    Session session = idle.pollFirst();
    try {
      if (session == null) {
        session = new Session(database.connect(), database);
        if (!prepared) {
          Tables.prepare(session, database);
          prepared = true;
        }
      }
      session.connection.setAutoCommit(!transaction);
      T result = work.run(session);
      if (transaction) {
        session.connection.commit();
        session.connection.setAutoCommit(true);
      }
      giveBack(session);
      return result;
    } catch (SQLException e) {
      if (session != null && database.isDeadlock(e) && canRollBack(session)) {
        giveBack(session);
        return runInLane(what, transaction, work); // the other transaction goes on meanwhile
      }
      String message =
          "The store %s could not %s: %s. %s"
              .formatted(database.name(), what, reason(e), database.advice(e));
      if (session != null && database.refusesRows(e) && canRollBack(session)) {
        giveBack(session);
        throw new RefusedException(message, e);
      }
      discard(session);
      throw new StoreException(message, e);
    } catch (RuntimeException | Error e) {
      discard(session);
      throw e;
    }
  }

  /// {@return the message of the database, without a full stop at its end} The message of a
  /// [BatchUpdateException] begins with the whole statement, so this method uses the next
  /// exception.
  private static String reason(SQLException failure) {
    SQLException next = failure instanceof BatchUpdateException ? failure.getNextException() : null;
    String message = String.valueOf((next == null ? failure : next).getMessage());
    return message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
  }

  private void giveBack(Session session) {
    idle.addFirst(session);
    if (closed) {
      closeIdle();
    }
  }

  private void discard(@Nullable Session session) {
    if (session != null) {
      close(session);
    }
    closeIdle();
  }

  private void closeIdle() {
    for (Session session = idle.poll(); session != null; session = idle.poll()) {
      close(session);
    }
  }

  private static boolean canRollBack(Session session) {
    try {
      if (!session.connection.getAutoCommit()) {
        session.connection.rollback();
        session.connection.setAutoCommit(true);
      }
      return true;
    } catch (SQLException _) {
      return false;
    }
  }

  private static void close(Session session) {
    try {
      session.connection.close();
    } catch (SQLException _) {
      // The connection is broken anyway, and the caller already gets an exception.
    }
  }

  /// Closes the unused connections. A connection in use is closed when its call ends.
  @Override
  public void close() {
    closed = true;
    closeIdle();
    database.close();
  }
}
