package dev.talma.jdbc;

import dev.talma.ActorType;
import dev.talma.durable.StoreException;
import java.io.Serial;
import java.sql.Connection;

/// The [feature][dev.talma.durable.Store#feature] of a store with `talma_send` and the other SQL
/// functions. With them, other programs fill the inbox without a word to this process. The functions
/// check each call against what its type accepts.
public interface SqlCatalog {
  /// Says that each role of the database may call the functions, and that the program may not revoke
  /// that right.
  final class OpenFunctionsException extends IllegalStateException {
    @Serial private static final long serialVersionUID = 1L;

    /// @param message has the statement that closes the functions
    public OpenFunctionsException(String message) {
      super(message);
    }
  }

  /// {@return whether the database has the functions}
  boolean hasFunctions();

  /// {@return whether the data end with the process, as those of a test do}
  default boolean isInMemory() {
    return false;
  }

  /// {@return whether the functions accept a call for a type now}
  ///
  /// @param type the name of the type
  boolean hasCalls(String type);

  /// Replaces the calls that the functions accept for a type.
  ///
  /// @param type the type, whose classes the store has accepted
  /// @throws OpenFunctionsException if the type has calls, and each role could make them
  void publish(ActorType<?> type);

  /// Notes that a system has a type in `withTypes`, as [#publish] does, but changes no calls.
  ///
  /// @param type the name of the type
  /// @return false if the connection may not write the note
  boolean register(String type);

  /// {@return whether any system has [registered][#register] a type} A database without the functions
  /// has these notes, too.
  ///
  /// @param type the name of the type
  boolean isRegistered(String type);

  /// As [#isRegistered(String)], within a transaction of the program that has written to the inbox.
  ///
  /// @param connection the connection of that transaction
  /// @param type the name of the type
  /// @throws StoreException if the database fails
  boolean isRegistered(Connection connection, String type);

  /// As [#publish], for a type that is not in `withTypes`. Does nothing if [#publish] or [#register]
  /// was ever called for the type, in any process.
  ///
  /// @param type the type, whose classes the store has accepted
  void offer(ActorType<?> type);
}
