package dev.talma.spring;

import dev.talma.durable.OwnTransaction;
import dev.talma.jdbc.TransactionRunner;
import dev.talma.plumbing.Causes;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.orm.jpa.DefaultJpaDialect;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/// Runs the transactions of projections and of `flow.transaction` with the application's
/// transaction manager. So `JdbcClient`, repositories and `@Transactional` methods take part in
/// them.
///
/// *Threading*: each method concerns the transaction of the calling thread.
final class ManagedTransactions implements TransactionRunner.Manager {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.spring");
  private static final boolean HAS_JPA =
      TypeBeans.isPresent("jakarta.persistence.EntityManager")
          && TypeBeans.isPresent("org.springframework.orm.jpa.JpaTransactionManager");

  private final Supplier<List<PlatformTransactionManager>> managers;

  ManagedTransactions(BeanFactory beans) {
    this.managers =
        SingletonSupplier.of(
            () -> beans.getBeanProvider(PlatformTransactionManager.class).orderedStream().toList());
  }

  @Override
  public <T> T run(DataSource given, OwnTransaction.Work<T> work) throws Exception {
    DataSource source =
        given instanceof TransactionAwareDataSourceProxy proxy
            ? Objects.requireNonNull(proxy.getTargetDataSource())
            : given;
    PlatformTransactionManager manager = managerOf(source);
    TransactionStatus status;
    try {
      status =
          manager.getTransaction(
              new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
    } catch (RuntimeException failure) {
      throw ofDriver(failure);
    }
    T result;
    try {
      result = work.run(DataSourceUtils.getConnection(source));
    } catch (Exception | Error failure) {
      try {
        manager.rollback(status);
      } catch (RuntimeException broken) {
        failure.addSuppressed(ofDriver(broken));
      }
      throw failure;
    }
    commit(manager, status);
    return result;
  }

  /// Spring also throws the exception of a listener after the commit. The SQL has taken effect
  /// then.
  private static void commit(PlatformTransactionManager manager, TransactionStatus status)
      throws Exception {
    var isCommitted = new AtomicBoolean();
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCompletion(int outcome) {
              isCommitted.set(outcome == STATUS_COMMITTED);
            }
          });
    }
    try {
      manager.commit(status);
    } catch (RuntimeException failure) {
      if (!isCommitted.get()) {
        throw ofDriver(failure);
      }
      LOG.warn("A listener has failed after the commit of a projection or step", failure);
    }
  }

  /// {@return the exception that the same failure gives without Spring}
  private static Exception ofDriver(RuntimeException failure) {
    return Causes.find(failure, SQLException.class).map(Exception.class::cast).orElse(failure);
  }

  /// The manager of JPA comes first, because it also serves JDBC.
  private PlatformTransactionManager managerOf(DataSource source) {
    List<PlatformTransactionManager> all = managers.get();
    return Stream.concat(
            all.stream().filter(each -> HAS_JPA && Jpa.manages(each, source)),
            all.stream()
                .filter(each ->
                    each instanceof DataSourceTransactionManager jdbc
                        && jdbc.getDataSource() == source))
        .findFirst()
        .orElseGet(() -> new DataSourceTransactionManager(source));
  }

  @Override
  public void flush() {
    if (HAS_JPA) {
      Jpa.flush();
    }
  }

  /// The calls that need the classes of JPA.
  private static final class Jpa {
    /// The default dialect does not share its connection with JDBC.
    static boolean manages(PlatformTransactionManager manager, DataSource source) {
      return manager instanceof JpaTransactionManager jpa
          && jpa.getDataSource() == source
          && jpa.getJpaDialect().getClass() != DefaultJpaDialect.class;
    }

    static void flush() {
      for (Object resource :
          List.copyOf(TransactionSynchronizationManager.getResourceMap().values())) {
        if (resource instanceof EntityManagerHolder holder
            && holder.getEntityManager().isJoinedToTransaction()) {
          holder.getEntityManager().flush();
          holder.getEntityManager().clear();
        }
      }
    }
  }
}
