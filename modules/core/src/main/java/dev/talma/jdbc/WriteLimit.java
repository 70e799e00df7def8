package dev.talma.jdbc;

import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Limits the time of a large statement. The timeout of a socket covers only reads. So on a silent
/// connection, a statement that does not fit into the socket's buffer would block in its write.
public final class WriteLimit {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// So many characters fit into the buffer of each socket.
  private static final int BUFFERED = 4 * 1024;

  /// A slow connection still sends so many characters in a millisecond.
  private static final int PER_MILLI = 1_000;

  /// Runs a statement.
  public interface Call {
    /// {@return whether the first result has rows}
    ///
    /// @throws SQLException if the statement fails
    boolean execute() throws SQLException;
  }

  private WriteLimit() {}

  /// Runs a statement, and ends its connection if that takes too long.
  ///
  /// @param connection the connection of the statement
  /// @param size about how many characters the statement sends
  /// @param silence the limit, without the time to send these characters
  /// @param call runs the statement
  /// @return the result of the call
  /// @throws SQLException of the call; at the limit, its cause is a [SocketTimeoutException]
  public static boolean execute(Connection connection, long size, Duration silence, Call call)
      throws SQLException {
    if (size <= BUFFERED) {
      return call.execute();
    }
    Duration limit = silence.plusMillis(size / PER_MILLI);
    var isDecided = new AtomicBoolean();
    Runnable abort =
        () -> {
          if (isDecided.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("talma-abort").start(() -> abort(connection));
          }
        };
    Cancellable timer = TimeSource.system().schedule(limit, abort);
    try {
      boolean hasRows = call.execute();
      if (isDecided.compareAndSet(false, true)) {
        return hasRows;
      }
    } catch (SQLException failure) {
      if (isDecided.compareAndSet(false, true)) {
        throw failure;
      }
    } finally {
      timer.cancel();
    }
    String text =
        "The connection has not answered a large statement within %d ms"
            .formatted(limit.toMillis());
    throw new SQLException(text, "08006", new SocketTimeoutException(text));
  }

  private static void abort(Connection connection) {
    try {
      closeWithoutWaiting(connection);
      connection.abort(Runnable::run);
    } catch (SQLException _) {
      // The connection is closed already.
    }
  }

  /// A socket with TLS waits for a blocked write before it closes, unless it must not linger. The
  /// driver has no method that returns its socket.
  private static void closeWithoutWaiting(Connection connection) {
    try {
      Class<?> api = driverClass(connection, "BaseConnection");
      Object executor = api.getMethod("getQueryExecutor").invoke(connection.unwrap(api));
      Field field = driverClass(connection, "QueryExecutorBase").getDeclaredField("pgStream");
      field.setAccessible(true);
      Object socket = field.getType().getMethod("getSocket").invoke(field.get(executor));
      ((Socket) socket).setSoLinger(true, 0);
    } catch (ReflectiveOperationException | SQLException | IOException | RuntimeException e) {
      LOG.debug("The socket of a silent connection is out of reach", e);
    }
  }

  private static Class<?> driverClass(Connection connection, String name)
      throws ClassNotFoundException {
    String full = "org.postgresql.core." + name;
    try {
      return Class.forName(full, false, connection.getClass().getClassLoader());
    } catch (ClassNotFoundException _) {
      return Class.forName(full);
    }
  }
}
