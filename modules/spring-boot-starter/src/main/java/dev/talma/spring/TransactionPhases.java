package dev.talma.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Knows whether the transaction of a connection has ended. While its listeners run, Spring calls
/// an ended transaction active, and lets further methods join it. No commit follows their SQL.
///
/// *Threading*: each method concerns the transaction of the calling thread.
final class TransactionPhases implements BeanPostProcessor, TransactionExecutionListener {
  private final Map<ConnectionHolder, Watch> watches =
      Collections.synchronizedMap(new WeakHashMap<>());

  enum Phase {
    OPEN,
    /// Committed or rolled back.
    ENDED,
    /// The active transaction belongs to another database, and will not commit this connection.
    FOREIGN,
    /// The commit has failed, or a manager that is no bean runs its listeners.
    UNKNOWN
  }

  private static final class Watch implements TransactionSynchronization {
    Phase phase = Phase.OPEN;

    @Override
    public int getOrder() {
      return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      phase = Phase.ENDED;
    }

    @Override
    public void afterCompletion(int status) {
      phase = status == STATUS_UNKNOWN ? Phase.UNKNOWN : Phase.ENDED;
    }
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof AbstractPlatformTransactionManager manager
        && bean instanceof ResourceTransactionManager) {
      manager.setTransactionExecutionListeners( // the present list may be immutable
          Stream.concat(manager.getTransactionExecutionListeners().stream(), Stream.of(this))
              .collect(Collectors.toCollection(ArrayList::new)));
    }
    return bean;
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure == null
        && transaction.isNewTransaction()
        && TransactionSynchronizationManager.isSynchronizationActive()) {
      var watch = new Watch();
      TransactionSynchronizationManager.registerSynchronization(watch);
      for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
        if (resource instanceof ConnectionHolder holder) {
          watches.putIfAbsent(holder, watch); // a known one belongs to an outer transaction
        }
      }
    }
  }

  Phase of(ConnectionHolder holder) {
    Watch watch = watches.get(holder);
    if (watch != null) {
      return watch.phase;
    }
    if (!TransactionSynchronizationManager.isSynchronizationActive() || isInListener()) {
      return Phase.UNKNOWN;
    }
    return TransactionSynchronizationManager.getSynchronizations().stream()
            .anyMatch(Watch.class::isInstance)
        ? Phase.FOREIGN
        : Phase.OPEN;
  }

  private static boolean isInListener() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames.anyMatch(frame ->
                frame.getClassName().equals(AbstractPlatformTransactionManager.class.getName())
                    && frame.getMethodName().startsWith("triggerAfter")));
  }
}
