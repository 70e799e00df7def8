package dev.talma.spring;

import java.sql.Connection;

/// The bean that gives Talma the connection of the current `@Transactional` method, with JDBC or
/// JPA. [ActorRefs#sendInTransaction] and [WorkflowRefs#startInTransaction] use it.
///
/// *Threading*: each thread gets the connection of its own transaction.
public interface CurrentTransaction {
  /// {@return the connection, for [dev.talma.durable.Transactions]} Do not close it. If the store
  /// is in memory, as in a test, the connection cannot run SQL. In a listener after the commit
  /// or rollback, it commits each send at once.
  ///
  /// @throws IllegalStateException if no transaction is active on the data source of the store
  Connection connection();
}
