package dev.talma.jdbc;

import dev.talma.durable.OwnTransaction;
import dev.talma.durable.OwnTransaction.Work;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// Runs an [OwnTransaction].
public final class TransactionRunner {
  /// Begins and ends transactions. A framework implements this interface, so that its repositories
  /// take part in them.
  public interface Manager {
    /// Uses only JDBC.
    Manager JDBC = TransactionRunner::withJdbc;

    /// Runs code in a new transaction, on the calling thread, and commits it.
    ///
    /// @param source gives the connection
    /// @param work the code
    /// @param <T> the type of the result
    /// @return the result of the code
    /// @throws Exception of the code or the database, after the rollback
    <T> T run(DataSource source, Work<T> work) throws Exception;

    /// Writes the changes that the framework keeps in memory for the current transaction, and
    /// empties its caches. A projection calls this method after each call of its code.
    default void flush() {}
  }

  private TransactionRunner() {}

  /// Runs code in a new transaction, and commits it. PostgreSQL and MariaDB end the transaction if
  /// no statement comes for a minute, so that a frozen process cannot keep its locks.
  ///
  /// @param source gives the connection
  /// @param work the code
  /// @param <T> the type of the result
  /// @return the result of the code
  /// @throws Exception of the code or the database
  public static <T> T run(DataSource source, Work<T> work) throws Exception {
    return run(Manager.JDBC, source, work);
  }

  /// As [#run(DataSource, Work)], in the transaction of a framework.
  ///
  /// @param manager begins and ends the transaction
  /// @param source gives the connection
  /// @param work the code
  /// @param <T> the type of the result
  /// @return the result of the code
  /// @throws Exception of the code or the database
  public static <T> T run(Manager manager, DataSource source, Work<T> work) throws Exception {
    return manager.run(
        source,
        connection -> {
          try (AutoCloseable _ = limitPauses(connection)) {
            return work.run(guarded(connection));
          }
        });
  }

  private static <T> T withJdbc(DataSource source, Work<T> work) throws Exception {
    try (Connection connection = source.getConnection()) {
      boolean hadAutoCommit = connection.getAutoCommit();
      connection.setAutoCommit(false);
      try {
        T result = work.run(connection);
        connection.commit();
        connection.setAutoCommit(hadAutoCommit);
        return result;
      } catch (Exception | Error failure) {
        try {
          connection.rollback();
          connection.setAutoCommit(hadAutoCommit);
        } catch (SQLException broken) {
          failure.addSuppressed(broken);
        }
        throw failure;
      }
    }
  }

  /// {@return gives the session its own limit back}
  private static AutoCloseable limitPauses(Connection connection) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    if (product.equals("MariaDB")) {
      boolean _ =
          execute(
              connection,
              "set @talma_idle = @@idle_transaction_timeout, idle_transaction_timeout = 60");
      return () -> execute(connection, "set idle_transaction_timeout = @talma_idle");
    }
    if (product.equals("PostgreSQL")) {
      boolean _ = execute(connection, "set local idle_in_transaction_session_timeout = '60s'");
    }
    return () -> {};
  }

  private static boolean execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql);
    }
  }

  private static Connection guarded(Connection connection) {
    return (Connection)
        Proxy.newProxyInstance(
            OwnTransaction.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (_, method, arguments) -> call(connection, method, arguments));
  }

  private static @Nullable Object call(
      Connection connection, Method method, Object @Nullable [] arguments) throws Throwable {
    Object first = arguments == null ? null : arguments[0];
    boolean staysOpen = first instanceof Savepoint || Objects.equals(first, false);
    if (endsTransaction(method) && !staysOpen) {
      throw new IllegalStateException(
          "Talma ends this transaction itself, together with its own record. Remove the call of "
              + method.getName());
    }
    try {
      return method.getName().equals("close") ? null : method.invoke(connection, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }

  private static boolean endsTransaction(Method method) {
    return switch (method.getName()) {
      case "commit", "rollback", "setAutoCommit", "abort" -> true;
      default -> false;
    };
  }
}
