package dev.talma.store.internal.sql.jdbc;

import dev.talma.durable.StoreException;
import dev.talma.jdbc.DatabaseCalls;
import dev.talma.spi.PlainText;
import dev.talma.store.internal.sql.jdbc.JdbcSession.Mode;
import dev.talma.store.internal.sql.jdbc.SqlDialect.Trouble;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the calls of a store, each with a connection of its own and with a time limit, and turns
/// their failures into exceptions that say what to do.
public final class Sessions implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// Code that uses a connection. After a timeout, the code may run again.
  public interface Work<T> {
    T run(JdbcSession session) throws SQLException;
  }

  /// How long a statement may take. The first attempt is short, to notice a dead connection soon.
  public enum Patience {
    /// For several actors: the caller splits a group that is too slow.
    GROUP(10),
    /// A call that is too slow runs again, with the patience [#LONG].
    SHORT(10),
    LONG(60);

    private final int seconds;

    Patience(int seconds) {
      this.seconds = seconds;
    }

    public static Patience of(int actors) {
      return actors > 1 ? GROUP : SHORT;
    }

    private boolean triesAgainAfter(Trouble trouble) {
      return this != LONG
          && (trouble == Trouble.SILENT || (trouble == Trouble.SLOW && this == SHORT));
    }
  }

  /// A failed call. Unless the trouble is [Trouble#SILENT] or [Trouble#BROKEN], its transaction has
  /// changed nothing.
  public static final class FailedException extends StoreException {
    private static final long serialVersionUID = 1L;

    public final Trouble trouble;

    public FailedException(String message, Exception cause, Trouble trouble) {
      super(message, cause);
      this.trouble = trouble;
    }
  }

  private final SqlDialect dialect;
  private final DatabaseCalls calls = new DatabaseCalls();
  private final StoreConnectionPool connections;
  private final AtomicInteger outages = new AtomicInteger();

  /// Why the last call that has got no connection has failed.
  private volatile @Nullable FailedException lastUnreachable;

  public Sessions(SqlDialect dialect) {
    this.dialect = dialect;
    this.connections = new StoreConnectionPool(dialect, calls);
  }

  /// See [StoreConnectionPool#reserve()].
  public void reserve() {
    connections.reserve();
  }

  /// Runs code that reads data.
  public <T> T read(String what, Work<T> work) {
    return run(what, Mode.READ, Patience.SHORT, work);
  }

  /// As [#read], for data that the program or an operator gets to see: see
  /// [JdbcSession#awaitSafety()].
  public <T> T show(String what, Work<T> work) {
    return read(
        what,
        session -> {
          session.awaitSafety();
          return work.run(session);
        });
  }

  /// As [#show], for a list: see [#withListPermit].
  public <T> T list(String what, Work<T> work) {
    return withListPermit(() -> show(what, work));
  }

  /// Makes a call that can read many rows. The [ListQueryLimiter] limits how many such calls of
  /// programs and operators run at a time, so that commits continue. Talma's own reads come from
  /// the threads of the store, and are not limited.
  public <T> T withListPermit(Supplier<T> call) {
    if (isThreadOfStore()) {
      return call.get();
    }
    FailedException known = lastUnreachable;
    connections.beginList();
    try {
      FailedException outage = lastUnreachable;
      if (outage != null && !outage.equals(known)) { // or each list would add a timeout to the wait
        throw new FailedException(String.valueOf(outage.getMessage()), outage, outage.trouble);
      }
      return call.get();
    } finally {
      connections.endList();
    }
  }

  private static boolean isThreadOfStore() {
    return Thread.currentThread().getName().startsWith("talma-store-");
  }

  /// Runs code that writes data, in one transaction.
  public <T> T write(String what, Work<T> work) {
    return run(what, Mode.WRITE, Patience.SHORT, work);
  }

  /// {@return how many calls have not reached the database}
  public int outages() {
    return outages.get();
  }

  /// A thread of the program may be in a JTA transaction, and a pool then refuses or enlists each
  /// connection that this thread uses. So only the threads of the store use its connections.
  ///
  /// @param what what the store could not do, if the call fails
  public <T> T run(String what, Mode mode, Patience patience, Work<T> work) {
    if (!dialect.usesDataSource() || isThreadOfStore()) {
      return runHere(what, mode, patience, work);
    }
    var call = new FutureTask<>(() -> runHere(what, mode, patience, work));
    Thread thread =
        Thread.ofVirtual()
            .name("talma-store-call")
            .inheritInheritableThreadLocals(false)
            .start(call);
    awaitEnd(thread);
    if (call.state() == Future.State.SUCCESS) {
      return call.resultNow();
    }
    if (call.exceptionNow() instanceof Error error) {
      throw error;
    }
    throw (RuntimeException) call.exceptionNow();
  }

  /// An interrupt ends the call only if it would have closed the socket in the calling thread.
  private static void awaitEnd(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException _) {
        interrupted = true;
        if (Thread.currentThread().isVirtual()) {
          thread.interrupt();
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private <T> T runHere(String what, Mode mode, Patience patience, Work<T> work) {
    calls.begin();
    try {
      return attempt(what, mode, patience, work);
    } finally {
      calls.end();
    }
  }

  private <T> T attempt(String what, Mode mode, Patience patience, Work<T> work) {
    StoreConnectionPool.Held held;
    try {
      held = connections.take();
    } catch (SQLException e) {
      FailedException unreachable = failure(what, e, Trouble.BROKEN);
      lastUnreachable = unreachable;
      throw unreachable;
    }
    FailedException failure;
    try {
      held.session.begin(mode, Duration.ofSeconds(patience.seconds));
      T result = work.run(held.session);
      held.session.commit();
      connections.giveBack(held);
      return result;
    } catch (SQLException e) {
      failure = failure(what, e, dialect.trouble(e));
      release(held, failure.trouble != Trouble.SILENT && failure.trouble != Trouble.BROKEN);
    } catch (RuntimeException | Error e) {
      release(held, e instanceof RuntimeException);
      throw e;
    }
    if (!patience.triesAgainAfter(failure.trouble)) {
      throw failure;
    }
    LOG.warn("A call to the store has timed out, and runs again. {}", failure.getMessage());
    return attempt(what, mode, Patience.LONG, work);
  }

  private void release(StoreConnectionPool.Held held, boolean mayWork) {
    if (mayWork && rollsBack(held.session)) {
      connections.giveBack(held);
    } else {
      connections.discard(held);
    }
  }

  private static boolean rollsBack(JdbcSession session) {
    try {
      session.rollBack();
      return true;
    } catch (SQLException _) {
      return false;
    }
  }

  private FailedException failure(String what, SQLException cause, Trouble trouble) {
    if (trouble == Trouble.BROKEN || trouble == Trouble.SILENT) {
      outages.incrementAndGet();
    }
    return new FailedException(
        "The store %s could not %s: %s. %s"
            .formatted(dialect.name(), PlainText.of(what), reason(cause), dialect.advice(cause)),
        cause,
        trouble);
  }

  /// {@return the message of the database, without a full stop at its end} The message of a
  /// [BatchUpdateException] begins with the whole statement, so this method uses the next
  /// exception.
  private static String reason(SQLException failure) {
    SQLException next = failure instanceof BatchUpdateException ? failure.getNextException() : null;
    String message = String.valueOf((next == null ? failure : next).getMessage());
    return message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
  }

  /// Closes the unused connections, and [waits][DatabaseCalls#close()] for the calls that use the others.
  @Override
  public void close() {
    connections.close();
    calls.close();
    dialect.close();
  }
}
