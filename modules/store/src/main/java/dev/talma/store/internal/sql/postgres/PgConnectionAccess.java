package dev.talma.store.internal.sql.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/// The connection of PostgreSQL's JDBC driver, below the wrappers of pools. The program brings the
/// driver, so this class calls it by reflection. With an optional dependency, this module could not
/// read a driver on the class path, where Maven puts it for a modular program.
///
/// @param api the interface `PGConnection`
record PgConnectionAccess(Class<?> api, Object physical) {

  /// {@return the driver's connection; empty if the program uses another driver}
  static Optional<PgConnectionAccess> of(Connection connection) throws SQLException {
    Class<?>[] neighbours = {connection.getClass(), PgConnectionAccess.class};
    for (Class<?> neighbour : neighbours) {
      try {
        Class<?> api =
            Class.forName("org.postgresql.PGConnection", false, neighbour.getClassLoader());
        if (connection.isWrapperFor(api)) {
          return Optional.of(new PgConnectionAccess(api, connection.unwrap(api)));
        }
      } catch (ClassNotFoundException _) {
        // the next class loader may know the driver
      }
    }
    return Optional.empty();
  }

  /// {@return the id of the server's process, as the other end has told it at the login}
  int backendPid() {
    return get("getBackendPID");
  }

  /// {@return after how many runs the driver prepares a statement on the server; 0 for never}
  int prepareThreshold() {
    return get("getPrepareThreshold");
  }

  void setPrepareThreshold(int value) {
    try {
      api.getMethod("setPrepareThreshold", int.class).invoke(physical, value);
    } catch (ReflectiveOperationException e) {
      throw unusable(e);
    }
  }

  /// {@return whether the URL has `prepareThreshold=-1`} The driver then describes each statement
  /// before it runs it, and mixes up the results of a text with several statements.
  boolean forcesBinary() {
    try {
      return (Boolean) physical.getClass().getMethod("getForceBinary").invoke(physical);
    } catch (ReflectiveOperationException _) {
      return false; // a driver without this option
    }
  }

  void forceBinary(boolean value) {
    try {
      physical.getClass().getMethod("setForceBinary", boolean.class).invoke(physical, value);
    } catch (ReflectiveOperationException e) {
      throw unusable(e);
    }
  }

  boolean isWrappedBy(Connection connection) {
    return physical != connection;
  }

  boolean isClosed() throws SQLException {
    return physical instanceof Connection connection && connection.isClosed();
  }

  private int get(String method) {
    try {
      return (Integer) api.getMethod(method).invoke(physical);
    } catch (ReflectiveOperationException e) {
      throw unusable(e);
    }
  }

  private static IllegalStateException unusable(ReflectiveOperationException cause) {
    return new IllegalStateException(
        "The store cannot call the JDBC driver of PostgreSQL. Use version 42 or later", cause);
  }
}
