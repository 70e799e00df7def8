package dev.talma.workflow;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// A transaction of Spring around the function, such as that of `@Transactional` on its class.
///
/// A step joins that transaction, so the step must not be stored before the transaction is
/// committed. [Link] therefore leaves the function after each step, with a [Commit], and replays
/// it. The class uses reflection, because this module does not depend on Spring.
///
/// *Threading*: each method concerns the transaction of the calling thread.
final class OuterTransaction {
  private static final String PACKAGE = "org.springframework.transaction.support.";
  private static final int STATUS_COMMITTED = 0;
  private static final Optional<Spring> SPRING = findSpring();

  private record Spring(Method isActive, Method register, Class<?> listener) {}

  /// Leaves the function, and lets its transaction commit. Spring rolls back for an `Error`, and
  /// often for each `Exception`, so this is neither.
  @SuppressWarnings("ExtendsThrowable")
  static final class Commit extends Throwable {
    private static final long serialVersionUID = 1L;

    private Commit() {
      super("Talma ends the transaction of this workflow; do not catch this", null, false, false);
    }
  }

  private OuterTransaction() {}

  private static Optional<Spring> findSpring() {
    try {
      Class<?> manager = Class.forName(PACKAGE + "TransactionSynchronizationManager");
      Class<?> listener = Class.forName(PACKAGE + "TransactionSynchronization");
      return Optional.of(
          new Spring(
              manager.getMethod("isActualTransactionActive"),
              manager.getMethod("registerSynchronization", listener),
              listener));
    } catch (ReflectiveOperationException _) {
      return Optional.empty();
    }
  }

  static boolean isActive() {
    try {
      return SPRING.isPresent() && (Boolean) SPRING.get().isActive.invoke(null);
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException("Spring does not say whether it has a transaction", failure);
    }
  }

  /// {@return says later whether the active transaction was committed}
  static BooleanSupplier watch() {
    Spring spring = SPRING.orElseThrow();
    AtomicBoolean isCommitted = new AtomicBoolean();
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("afterCompletion")) {
            isCommitted.set(arguments[0].equals(STATUS_COMMITTED));
          }
          return method.isDefault()
              ? InvocationHandler.invokeDefault(proxy, method, arguments)
              : method.invoke(isCommitted, arguments); // a method of Object
        };
    try {
      Class<?>[] interfaces = {spring.listener};
      spring.register.invoke(
          null, Proxy.newProxyInstance(spring.listener.getClassLoader(), interfaces, handler));
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException("Spring does not say how its transaction ends", failure);
    }
    return isCommitted::get;
  }

  /// Throws a [Commit]. {@return nothing; it lets the caller write `throw`}
  @SuppressWarnings("unchecked") // the compiler must not see that the throwable is checked
  static <T extends Throwable> Error commit() throws T {
    throw (T) new Commit();
  }

  /// Whether a [Commit] has left the function. A proxy wraps it.
  static boolean isCommit(Throwable thrown) {
    Throwable each = thrown;
    for (int depth = 0; each != null && depth < 20; depth++, each = each.getCause()) {
      if (each instanceof Commit) {
        return true;
      }
    }
    return false;
  }
}
