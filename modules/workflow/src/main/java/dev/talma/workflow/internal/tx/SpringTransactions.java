package dev.talma.workflow.internal.tx;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// The calls of Spring that [OuterTransaction] needs. This class is loaded only if the program has
/// Spring's transactions, with or without Talma's starter.
///
/// *Threading*: each method concerns the transaction of the calling thread.
final class SpringTransactions {
  private final boolean hasJdbc;

  /// The innermost `@Transactional` method.
  private record Declared(
      PlatformTransactionManager manager,
      TransactionAttribute attribute,
      TransactionStatus status) {}

  /// Spring shows the present `@Transactional` method to the subclasses of its aspect.
  private static final class Aspect extends TransactionAspectSupport {
    static Optional<Declared> declared() {
      TransactionInfo info = currentTransactionInfo();
      TransactionAttribute attribute = info == null ? null : info.getTransactionAttribute();
      TransactionStatus status = info == null ? null : info.getTransactionStatus();
      return info == null || attribute == null || status == null
          ? Optional.empty()
          : Optional.of(new Declared(info.getTransactionManager(), attribute, status));
    }
  }

  /// Has the only calls of `spring-jdbc`, which a program may lack.
  private static final class Jdbc {
    private Jdbc() {}

    static Optional<Connection> connectionOf(@Nullable Object resource) {
      return resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null
          ? Optional.of(holder.getConnection())
          : Optional.empty();
    }
  }

  SpringTransactions(boolean hasJdbc) {
    this.hasJdbc = hasJdbc;
  }

  boolean isActive() {
    return TransactionSynchronizationManager.isActualTransactionActive();
  }

  /// Whether the transaction comes from `@Transactional`. Only then is its manager known.
  boolean isDeclared() {
    return Aspect.declared().isPresent();
  }

  /// Whether the innermost `@Transactional` method commits when it throws this.
  boolean commitsFor(Throwable thrown) {
    Declared declared = Aspect.declared().orElseThrow();
    return !declared.attribute.rollbackOn(thrown) && declared.status.isNewTransaction();
  }

  /// {@return the connection of the declared transaction; empty unless it can write to this source}
  Optional<Connection> connectionTo(DataSource source) {
    return Aspect.declared()
        .filter(it ->
            !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && manages(it.manager, source))
        .flatMap(_ -> connectionOf(TransactionSynchronizationManager.getResource(source)));
  }

  private Optional<Connection> connectionOf(@Nullable Object resource) {
    return hasJdbc ? Jdbc.connectionOf(resource) : Optional.empty();
  }

  /// The managers for JDBC, JPA and Hibernate each have this public getter, but share no interface.
  private static boolean manages(PlatformTransactionManager manager, DataSource source) {
    try {
      return manager.getClass().getMethod("getDataSource").invoke(manager) == source;
    } catch (ReflectiveOperationException _) {
      return false; // the manager of a message broker, or of JTA
    }
  }

  /// Runs code in a new transaction with the manager and the settings of the declared one.
  <T> T inNew(Callable<T> code) throws Exception {
    Declared declared = Aspect.declared().orElseThrow();
    var own = new DefaultTransactionDefinition(declared.attribute);
    own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    TransactionStatus status = declared.manager.getTransaction(own);
    T result;
    try {
      result = code.call();
      requireNotAborted();
    } catch (Exception | Error failure) {
      declared.manager.rollback(status);
      throw failure;
    }
    declared.manager.commit(status);
    return result;
  }

  /// Lets the transaction call code when it is committed.
  void listen(Runnable committed) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean isReadOnly) {
            requireNotAborted();
          }

          @Override
          public void afterCompletion(int status) {
            if (status == STATUS_COMMITTED) {
              committed.run();
            }
          }
        });
  }

  /// After an SQL error that the step has caught, PostgreSQL answers a commit with a rollback, and
  /// Spring reports a commit. A further statement fails instead.
  private void requireNotAborted() {
    for (Object each : List.copyOf(TransactionSynchronizationManager.getResourceMap().values())) {
      connectionOf(each).ifPresent(SpringTransactions::requireNotAborted);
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
}
