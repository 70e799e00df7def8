package dev.talma.workflow;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// The calls of Spring that [OuterTransaction] needs. They use reflection, because this module does
/// not depend on Spring, and a program can have Spring without Talma's starter.
///
/// *Threading*: each method concerns the transaction of the calling thread.
final class SpringTransactions {
  private static final String PACKAGE = "org.springframework.transaction.";
  private static final int STATUS_COMMITTED = 0;
  private static final int PROPAGATION_REQUIRES_NEW = 3;

  private final Class<?> synchronizations = type("support.TransactionSynchronizationManager");
  private final Class<?> listener = type("support.TransactionSynchronization");
  private final Method isActive = synchronizations.getMethod("isActualTransactionActive");

  private SpringTransactions() throws ReflectiveOperationException {}

  /// {@return empty if the program has no transactions of Spring}
  static Optional<SpringTransactions> find() {
    try {
      return Optional.of(new SpringTransactions());
    } catch (ReflectiveOperationException _) {
      return Optional.empty();
    }
  }

  boolean isActive() {
    return (Boolean) requireNonNull(reflect(() -> isActive.invoke(null)));
  }

  /// Whether the transaction comes from `@Transactional`. Only then is its manager known.
  boolean isDeclared() {
    return declared().map(info -> get(info, "getTransactionStatus")).isPresent();
  }

  /// Whether the innermost `@Transactional` method commits when it throws this.
  boolean commitsFor(Throwable thrown) {
    Object info = declared().orElseThrow();
    Object attribute = requireNonNull(get(info, "getTransactionAttribute"));
    Object rollsBack =
        reflect(
            () ->
                type("interceptor.TransactionAttribute")
                    .getMethod("rollbackOn", Throwable.class)
                    .invoke(attribute, thrown));
    Object status = requireNonNull(get(info, "getTransactionStatus"));
    return Boolean.FALSE.equals(rollsBack) && Boolean.TRUE.equals(get(status, "isNewTransaction"));
  }

  /// {@return the connection of the declared transaction; empty unless it can write to this source}
  Optional<Connection> connectionTo(DataSource source) {
    Object isReadOnly =
        reflect(() -> synchronizations.getMethod("isCurrentTransactionReadOnly").invoke(null));
    return declared()
        .filter(_ -> Objects.equals(isReadOnly, false))
        .map(info -> get(info, "getTransactionManager"))
        .filter(manager -> manages(manager, source))
        .map(
            _ ->
                reflect(
                    () ->
                        synchronizations
                            .getMethod("getResource", Object.class)
                            .invoke(null, source)))
        .map(holder -> (Connection) get(holder, "getConnection"));
  }

  private static boolean manages(Object manager, DataSource source) {
    try {
      return manager.getClass().getMethod("getDataSource").invoke(manager) == source;
    } catch (ReflectiveOperationException _) {
      return false; // the manager of a message broker, or of JTA
    }
  }

  private Optional<Object> declared() {
    return Optional.ofNullable(
        reflect(
            () -> {
              Method current =
                  type("interceptor.TransactionAspectSupport")
                      .getDeclaredMethod("currentTransactionInfo");
              current.setAccessible(true); // it is for subclasses
              return current.invoke(null);
            }));
  }

  /// Runs code in a new transaction with the manager and the settings of the declared one.
  <T> T inNew(Callable<T> code) throws Exception {
    Object info = declared().orElseThrow();
    Object manager = requireNonNull(get(info, "getTransactionManager"));
    Object status =
        reflect(
            () -> {
              Class<?> definition = type("TransactionDefinition");
              Class<?> copy = type("support.DefaultTransactionDefinition");
              Object own =
                  copy.getConstructor(definition).newInstance(get(info, "getTransactionAttribute"));
              copy.getMethod("setPropagationBehavior", int.class)
                  .invoke(own, PROPAGATION_REQUIRES_NEW);
              return type("PlatformTransactionManager")
                  .getMethod("getTransaction", definition)
                  .invoke(manager, own);
            });
    T result;
    try {
      result = code.call();
      requireNotAborted();
    } catch (Exception | Error failure) {
      end(manager, "rollback", status);
      throw failure;
    }
    end(manager, "commit", status);
    return result;
  }

  private static void end(Object manager, String how, @Nullable Object status) {
    Object _ =
        reflect(
            () ->
                type("PlatformTransactionManager")
                    .getMethod(how, type("TransactionStatus"))
                    .invoke(manager, status));
  }

  /// Lets the transaction call code when it is committed.
  void listen(Runnable committed) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("beforeCommit")) {
            requireNotAborted();
          } else if (method.getName().equals("afterCompletion")
              && arguments[0].equals(STATUS_COMMITTED)) {
            committed.run();
          }
          return method.isDefault()
              ? InvocationHandler.invokeDefault(proxy, method, arguments)
              : method.invoke(committed, arguments); // a method of Object
        };
    Object own =
        Proxy.newProxyInstance(listener.getClassLoader(), new Class<?>[] {listener}, handler);
    Object _ =
        reflect(
            () ->
                synchronizations.getMethod("registerSynchronization", listener).invoke(null, own));
  }

  /// After an SQL error that the step has caught, PostgreSQL answers a commit with a rollback, and
  /// Spring reports a commit. A further statement fails instead.
  private void requireNotAborted() {
    Object resources = reflect(() -> synchronizations.getMethod("getResourceMap").invoke(null));
    for (Object holder : List.copyOf(((Map<?, ?>) requireNonNull(resources)).values())) {
      if (holder.getClass().getSimpleName().equals("ConnectionHolder")
          && get(holder, "getConnectionHandle") != null
          && get(holder, "getConnection") instanceof Connection connection) {
        requireNotAborted(connection);
      }
    }
  }

  private static void requireNotAborted(Connection connection) {
    try (Statement statement = connection.createStatement()) {
      if (connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
        boolean _ = statement.execute("select 1");
      }
    } catch (SQLException aborted) {
      throw new IllegalStateException(
          "Its transaction cannot commit. If the step catches an SQL error, avoid the error instead, for example with \"on conflict do nothing\"",
          aborted);
    }
  }

  // --- reflection

  private interface Reflective {
    @Nullable Object call() throws ReflectiveOperationException;
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName(PACKAGE + name);
  }

  private static @Nullable Object get(Object target, String getter) {
    return reflect(() -> target.getClass().getMethod(getter).invoke(target));
  }

  /// Throws the unchecked exceptions of Spring as they are.
  private static @Nullable Object reflect(Reflective call) {
    try {
      return call.call();
    } catch (ReflectiveOperationException failure) {
      throw failure instanceof InvocationTargetException
              && failure.getCause() instanceof RuntimeException ofSpring
          ? ofSpring
          : new IllegalStateException("Talma cannot use the transaction of Spring", failure);
    }
  }
}
