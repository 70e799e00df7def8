package dev.talma.workflow.internal.tx;

import dev.talma.workflow.internal.model.Misuse;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Notices a transaction of Narayana, the JTA implementation of Quarkus and WildFly. Talma cannot
/// commit it after a step, and a wait of the function would roll back the SQL of stored steps.
final class JtaTransactionGuard {
  private static final String ACTION = "com.arjuna.ats.arjuna.coordinator.BasicAction";

  /// Returns the transaction of the calling thread, or null. It starts no transaction manager.
  private static final Optional<Method> CURRENT =
      find(JtaTransactionGuard.class.getClassLoader())
          .or(() -> find(Thread.currentThread().getContextClassLoader()));

  private JtaTransactionGuard() {}

  private static Optional<Method> find(@Nullable ClassLoader loader) {
    try {
      return Optional.of(Class.forName(ACTION, false, loader).getMethod("Current"));
    } catch (ReflectiveOperationException | LinkageError _) {
      return Optional.empty();
    }
  }

  /// Called before a step.
  static void requireNone() {
    try {
      if (CURRENT.isPresent() && CURRENT.get().invoke(null) != null) {
        throw new Misuse(
            "The function runs in a JTA transaction, which could roll back the SQL of a stored step. Move @Transactional from the function to the methods that its steps call");
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Talma cannot see whether a JTA transaction is active", e);
    }
  }
}
