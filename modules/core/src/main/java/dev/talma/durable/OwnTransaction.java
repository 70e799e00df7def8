package dev.talma.durable;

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

/// A transaction in the program's database that Talma commits, so that the program's SQL and a
/// record of Talma take effect together. Projections and steps of workflows use it.
public final class OwnTransaction {
  /// Code that uses a connection.
  ///
  /// @param <T> the type of the result
  @FunctionalInterface
  public interface Work<T> {
    /// {@return the result}
    ///
    /// @param connection refuses to end its transaction, and ignores `close`
    /// @throws Exception rolls the transaction back
    T run(Connection connection) throws Exception;
  }

  private OwnTransaction() {}

  /// Runs code in a new transaction, and commits it. PostgreSQL ends the transaction if no
  /// statement comes for a minute, so that a frozen process cannot keep its locks.
  ///
  /// @param source gives the connection
  /// @param work the code
  /// @param <T> the type of the result
  /// @return the result of the code
  /// @throws Exception of the code or the database
  public static <T> T run(DataSource source, Work<T> work) throws Exception {
    try (Connection connection = source.getConnection()) {
      boolean hadAutoCommit = connection.getAutoCommit();
      connection.setAutoCommit(false);
      try {
        limitPauses(connection);
        T result = work.run(guarded(connection));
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

  /// Runs code that reads a table. If the code fails, creates the table, and runs the code again.
  /// So the role needs no right to create a table that exists.
  ///
  /// @param source gives the connections
  /// @param create the statement that creates the table if it does not exist
  /// @param work the code, which may run twice
  /// @param <T> the type of the result
  /// @return the result of the code
  /// @throws Exception of the code or the database
  public static <T> T runWithTable(DataSource source, String create, Work<T> work)
      throws Exception {
    try {
      return run(source, work);
    } catch (SQLException missing) {
      try {
        boolean _ = run(source, connection -> execute(connection, create));
      } catch (SQLException refused) { // another process may have created the table meanwhile
        missing.addSuppressed(refused);
      }
      try {
        return run(source, work);
      } catch (SQLException again) {
        again.addSuppressed(missing);
        throw again;
      }
    }
  }

  private static void limitPauses(Connection connection) throws SQLException {
    if (connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
      boolean _ = execute(connection, "set local idle_in_transaction_session_timeout = '60s'");
    }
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
