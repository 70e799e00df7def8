package dev.talma.durable.application;

import dev.talma.testkit.Await;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/// A program's pool that lets the threads of one name wait for their connections.
final class SlowSource implements AutoCloseable {
  final DataSource source;

  /// The threads that wait for a connection, plus the connections that were not closed.
  final AtomicInteger users = new AtomicInteger();

  /// The calls of connections after [#close()].
  final List<String> lateCalls = new CopyOnWriteArrayList<>();

  volatile String slowThreads = "none";
  volatile boolean ignoresInterrupts;

  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final List<Connection> returned = new ArrayList<>();
  private volatile Thread waiting;

  SlowSource(DataSource real) {
    source =
        proxy(
            DataSource.class,
            (_, method, arguments) ->
                method.getName().equals("getConnection")
                    ? lend(real)
                    : call(real, method, arguments));
  }

  Thread awaitWaitingThread() {
    return Await.value(slowThreads + " waits", () -> waiting, it -> it != null);
  }

  private Connection lend(DataSource real) throws SQLException {
    users.incrementAndGet();
    try {
      if (Thread.currentThread().getName().equals(slowThreads)) {
        waiting = Thread.currentThread();
        boolean _ = ignoresInterrupts ? released.join() : released.get();
        boolean _ = Thread.interrupted();
      }
      return watched(real.getConnection());
    } catch (InterruptedException | ExecutionException | SQLException failure) {
      users.decrementAndGet();
      throw new SQLException(failure);
    }
  }

  private Connection watched(Connection real) {
    return proxy(
        Connection.class,
        (_, method, arguments) -> {
          if (released.isDone()) {
            lateCalls.add(method.getName());
          }
          if (method.getName().equals("close")) {
            takeBack(real);
            return null;
          }
          return call(real, method, arguments);
        });
  }

  /// Keeps the connection open, as a pool does. Otherwise, the store would soon notice that this is no
  /// pool, and would stop asking for new connections.
  private synchronized void takeBack(Connection real) throws SQLException {
    users.decrementAndGet();
    if (released.isDone()) {
      real.close();
    } else {
      returned.add(real);
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(SlowSource.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static Object call(Object real, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(real, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }

  /// Gives the waiting threads their connections, and closes those that were returned.
  @Override
  public synchronized void close() throws SQLException {
    released.complete(true);
    for (Connection connection : returned) {
      connection.close();
    }
  }
}
