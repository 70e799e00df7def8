package dev.talma.durable;

import java.sql.Connection;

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
}
