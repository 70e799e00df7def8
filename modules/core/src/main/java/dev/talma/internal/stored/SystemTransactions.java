package dev.talma.internal.stored;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.InboxStore;
import dev.talma.durable.References;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.durable.Transactions;
import dev.talma.durable.Translator;
import dev.talma.durable.ValueCodec;
import dev.talma.durable.ValueType;
import dev.talma.internal.LocalSystem;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.internal.support.ActorNames;
import dev.talma.plumbing.OutputGuard;
import dev.talma.plumbing.SafeToString;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/// The [Transactions] of one system.
final class SystemTransactions implements Transactions {
  private final LocalSystem system;
  private final Store store;
  private final SystemStorage storage;
  private final References references;
  private final Map<String, Translator> translators = new ConcurrentHashMap<>();
  private final Map<ValueType<?>, ValueCodec<?>> codecs = new ConcurrentHashMap<>();

  SystemTransactions(
      LocalSystem system, Store store, SystemStorage storage, References references) {
    this.system = system;
    this.store = store;
    this.storage = storage;
    this.references = references;
  }

  @Override
  public <M> void send(Connection connection, ActorType<M> type, String name, M message) {
    if (!OutputGuard.current().allowsCall("Transactions.send")) {
      return;
    }
    try {
      insert(connection, type, name, message);
    } catch (SQLException failure) { // unchecked, because Spring commits after a checked exception
      throw new StoreException(
          "The transaction could not send to %s: %s. Roll it back"
              .formatted(SafeToString.of(new ActorId(type.name(), name)), failure.getMessage()),
          failure);
    }
  }

  private <M> void insert(Connection connection, ActorType<M> type, String name, M message)
      throws SQLException {
    Objects.requireNonNull(connection, "connection");
    Objects.requireNonNull(message, "message");
    var to = new ActorId(type.name(), ActorNames.checkNamed(type.name(), name));
    if (!type.isDurable()) {
      throw refused(to, "its type is not durable. Call durable() on its ActorType");
    }
    if (connection.getAutoCommit()) {
      throw refused(
          to,
          "the connection is in auto-commit, and so has no transaction. Call setAutoCommit(false) first");
    }
    system.registry().require(type);
    InboxStore inbox = store.inbox();
    Translator writes =
        translators.computeIfAbsent(type.name(), _ -> inbox.uncheckedTranslator(type, references));
    Dispatcher.prepareToBlock();
    inbox.add(connection, to, writes.writeMessage(type.protocol().cast(message)));
    // after the insert, because on SQLite, a transaction that reads first may be unable to write
    storage.requireRegistered(type, connection);
    storage.expectInbox();
  }

  private static IllegalArgumentException refused(ActorId to, String why) {
    return new IllegalArgumentException(
        "Nothing was sent to " + SafeToString.of(to) + " in the transaction: " + why);
  }

  @Override
  @SuppressWarnings("unchecked") // the key has the type
  public <T> ValueCodec<T> codec(ActorType<?> owner, ValueType<T> type) {
    return (ValueCodec<T>)
        codecs.computeIfAbsent(type, _ -> store.inbox().uncheckedCodec(owner, type, references));
  }
}
