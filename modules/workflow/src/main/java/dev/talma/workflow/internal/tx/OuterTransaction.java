package dev.talma.workflow.internal.tx;

import dev.talma.durable.OwnTransaction;
import dev.talma.jdbc.TransactionRunner;
import dev.talma.plumbing.Causes;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/// A transaction of Spring around the function, such as that of `@Transactional` on its class. A
/// step must not be stored before its SQL is committed.
///
/// *Threading*: each method concerns the transaction of the calling thread.
public final class OuterTransaction {
  private static final Optional<SpringTransactions> SPRING = findSpring();

  /// How the SQL of a step gets committed.
  public enum Way {
    /// There is no transaction around the function.
    NONE,
    /// The step joins the transaction. Then a [Commit] leaves the function, which is replayed.
    JOINED,
    /// A [Commit] would not reach the transaction, so the step gets a new one. That takes a second
    /// connection.
    OWN
  }

  /// Leaves the function, and lets its transaction commit. Spring rolls back for an `Error`, and
  /// often for each `Exception`, so this is neither. A proxy on its way wraps it in an exception.
  @SuppressWarnings("ExtendsThrowable")
  static final class Commit extends Throwable {
    private static final long serialVersionUID = 1L;

    private Commit() {
      super("Talma ends the transaction of this workflow; do not catch this", null, false, false);
    }
  }

  private OuterTransaction() {}

  private static Optional<SpringTransactions> findSpring() {
    return has("org.springframework.transaction.TransactionDefinition")
        ? Optional.of(
            new SpringTransactions(has("org.springframework.jdbc.datasource.ConnectionHolder")))
        : Optional.empty();
  }

  /// Spring may be on the class path while this module is on the module path.
  private static boolean has(String name) {
    try {
      OuterTransaction.class.getModule().addReads(Class.forName(name).getModule());
      return true;
    } catch (ClassNotFoundException _) {
      return false;
    }
  }

  public static boolean isActive() {
    return SPRING.isPresent() && SPRING.get().isActive();
  }

  /// {@return how the SQL of the next step gets committed}
  ///
  /// @param hasLostCommit whether a [Commit] has not reached this transaction before
  public static Way way(boolean hasLostCommit) {
    if (!isActive()) {
      JtaTransactionGuard.requireNone();
      return Way.NONE;
    }
    SpringTransactions spring = SPRING.orElseThrow();
    return spring.isDeclared() && (hasLostCommit || !spring.commitsFor(new Commit()))
        ? Way.OWN
        : Way.JOINED;
  }

  /// {@return says later whether the active transaction was committed}
  public static BooleanSupplier watch() {
    AtomicBoolean isCommitted = new AtomicBoolean();
    SPRING.orElseThrow().listen(() -> isCommitted.set(true));
    return isCommitted::get;
  }

  /// Runs code in a new transaction, and commits it.
  public static <T> T inOwn(Callable<T> code) throws Exception {
    return SPRING.orElseThrow().inNew(code);
  }

  /// {@return runs SQL in the active transaction; empty unless it can write to this data source} A
  /// second connection for each step would let a few workflows exhaust the pool.
  public static Optional<TransactionRunner.Manager> joining(DataSource source) {
    return SPRING
        .filter(_ -> isActive())
        .flatMap(spring -> spring.connectionTo(source))
        .map(Joined::new);
  }

  private record Joined(Connection connection) implements TransactionRunner.Manager {
    @Override
    public <T> T run(DataSource source, OwnTransaction.Work<T> work) throws Exception {
      Savepoint begin = connection.setSavepoint();
      try {
        return work.run(connection);
      } catch (Exception | Error failure) {
        try {
          connection.rollback(begin);
        } catch (SQLException broken) {
          failure.addSuppressed(broken);
        }
        throw failure;
      }
    }
  }

  /// Throws a [Commit]. {@return nothing; it lets the caller write `throw`}
  @SuppressWarnings("unchecked") // the compiler must not see that the throwable is checked
  public static <T extends Throwable> Error commit() throws T {
    throw (T) new Commit();
  }

  /// Whether a [Commit] has left the function.
  public static boolean isCommit(Throwable thrown) {
    return Causes.find(thrown, Commit.class, 20).isPresent();
  }
}
