package dev.talma.durable;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import java.sql.Connection;

/// Sends messages to durable actors within a JDBC transaction of the program. After the commit, the
/// actor handles the message once. After a rollback, it never does.
///
/// {@snippet :
/// connection.setAutoCommit(false);
/// insertOrder(connection, id);
/// Transactions.of(system).send(connection, ORDER, id, new Order.Place(total));
/// connection.commit();
/// }
///
/// *Ordering*: for one receiver, messages keep their order within a transaction, and between
/// transactions that do not overlap. An ask after the commit can overtake them.
///
/// *Failure*: a message that crashes its receiver is [retried][Retries], and then
/// [parked][ParkedWork], with the receiver as its sender.
///
/// *Threading*: any thread.
///
/// Programs do not implement this interface.
public interface Transactions {
  /// {@return the transactions of a system}
  ///
  /// @param system the system, or a node of a cluster
  /// @throws IllegalStateException if the system has no store
  static Transactions of(ActorSystem system) {
    return Storage.of(system).transactions();
  }

  /// Inserts a message into the table `talma_inbox`. Never commits, repeats or closes. There is no
  /// reply.
  ///
  /// @param connection leads to the database of the system's store, and is not in auto-commit
  /// @param type the type of the receiver
  /// @param name the name of the receiver
  /// @param message the message
  /// @param <M> the type of the receiver's messages
  /// @throws IllegalArgumentException if the connection is in auto-commit or leads to another
  ///   database, if the type is not durable, or if the name or the message cannot be stored
  /// @throws IllegalStateException if no system has registered the type
  /// @throws StoreException if the connection fails; the cause is its exception. Roll back then
  <M> void send(Connection connection, ActorType<M> type, String name, M message);

  /// {@return a codec for values within such a message} Unlike [Storage#codec], it never writes to
  /// the database, where the caller's transaction may hold a lock.
  ///
  /// @param owner the type of the receiver
  /// @param type the type of the values
  /// @param <T> the type of the values
  /// @throws IllegalArgumentException if values of the type cannot be stored
  <T> ValueCodec<T> codec(ActorType<?> owner, ValueType<T> type);
}
