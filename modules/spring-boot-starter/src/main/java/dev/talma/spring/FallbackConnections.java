package dev.talma.spring;

import dev.talma.store.MemoryStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// The connections that [CurrentTransaction] gives if no open transaction has one for the store.
final class FallbackConnections {
  private FallbackConnections() {}

  /// {@return the connection of an ended transaction, which commits each send at once}
  static Connection committing(Connection ended) {
    return proxy(
        Connection.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "getAutoCommit" -> false;
              case "prepareStatement" -> committing(ended, call(ended, method, arguments));
              default -> call(ended, method, arguments);
            });
  }

  private static PreparedStatement committing(Connection ended, Object statement) {
    return proxy(
        PreparedStatement.class,
        (_, method, arguments) -> {
          Object result = call(statement, method, arguments);
          if (method.getName().equals("executeUpdate") && !ended.getAutoCommit()) {
            ended.commit();
          }
          return result;
        });
  }

  /// {@return the connection for a [MemoryStore]}
  static Connection inMemory() {
    return proxy(
        Connection.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "getAutoCommit" -> false;
              case "afterCommit" -> afterCommit((Runnable) arguments[0]);
              default ->
                  throw new UnsupportedOperationException(
                      "With a MemoryStore, this connection can send messages, but cannot run SQL. Use your DataSource for SQL");
            },
        MemoryStore.Transaction.class);
  }

  private static boolean afterCommit(Runnable send) {
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(new PendingSend(send));
    } else {
      send.run(); // the transaction has ended
    }
    return true;
  }

  /// A send from a listener gets only one of the two callbacks of the commit.
  private static final class PendingSend implements TransactionSynchronization {
    private final Runnable send;
    private final List<Object> laterSavepoints = new ArrayList<>();
    private boolean isOver;

    PendingSend(Runnable send) {
      this.send = send;
    }

    @Override
    public void savepoint(Object savepoint) {
      laterSavepoints.add(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
      isOver |= !laterSavepoints.contains(savepoint);
    }

    @Override
    public void afterCommit() {
      afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public void afterCompletion(int status) {
      if (status == STATUS_COMMITTED && !isOver) {
        isOver = true;
        send.run();
      }
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler, Class<?>... more) {
    Class<?>[] all = Stream.concat(Stream.of(type), Stream.of(more)).toArray(Class<?>[]::new);
    return type.cast(Proxy.newProxyInstance(MemoryStore.class.getClassLoader(), all, handler));
  }

  private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getTargetException();
    }
  }
}
