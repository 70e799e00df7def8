package dev.talma.store.internal.sql.tables;

import dev.talma.durable.UnreadableStateException;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Knows which types a system runs, and finds or creates their tables before the first use.
///
/// *Threading*: any thread.
public final class TableProvisioner {
  private final Sessions sessions;
  private final SqlDialect dialect;
  private final MigrationLockWait locks;
  private final CompletableFuture<Boolean> migration = new CompletableFuture<>();
  private final Set<String> types = ConcurrentHashMap.newKeySet();

  /// The types that no other tables hold.
  private final Set<String> checked = ConcurrentHashMap.newKeySet();

  /// Guarded by the lock of this object.
  private boolean isChosen;

  private volatile boolean isReady;

  /// The claims that the database has not accepted yet.
  private volatile @Nullable ClusterClaims claims;

  public TableProvisioner(Sessions sessions, SqlDialect dialect) {
    this.sessions = sessions;
    this.dialect = dialect;
    this.locks = new MigrationLockWait(sessions, dialect);
  }

  public void add(String type) {
    types.add(type);
  }

  public Set<String> types() {
    return Set.copyOf(types);
  }

  /// Makes the tables ready, and creates them if necessary.
  public void require() {
    boolean _ = prepare(Set.of(), true);
  }

  /// As [#require()], for a type that the system runs.
  ///
  /// @throws UnreadableStateException if other tables hold the type, or another cluster runs it
  public void require(String type) {
    if (!checked.contains(type)) {
      add(type);
      require();
      ClusterClaims pending = claims;
      if (pending != null && pending.covers(type)) {
        Optional<String> rejection = confirmClaims();
        if (rejection.isPresent()) {
          throw new UnreadableStateException(rejection.get());
        }
      }
      check(type);
    }
  }

  /// See [dev.talma.jdbc.StoreDatabase#claim].
  public void claim(String cluster, Set<String> run) {
    claims = new ClusterClaims(sessions, dialect, cluster, run);
    checked.removeAll(run);
  }

  /// See [dev.talma.jdbc.StoreDatabase#confirmClaims].
  public synchronized Optional<String> confirmClaims() {
    ClusterClaims pending = claims;
    if (pending == null || !exist(Set.of())) {
      return Optional.empty();
    }
    Optional<String> rejection = pending.claim();
    if (rejection.isEmpty()) {
      claims = null;
    }
    return rejection;
  }

  /// Makes the tables ready, unless only tables of other systems are in sight.
  ///
  /// @param wanted types that the caller wants to read, which the system need not run
  /// @return false if the system has no tables, and so has no data
  public boolean exist(Set<String> wanted) {
    return prepare(wanted, false);
  }

  private boolean prepare(Set<String> wanted, boolean mustChoose) {
    if (isReady) {
      return true;
    }
    boolean isLocked = false;
    try {
      return prepareNow(wanted, mustChoose);
    } catch (Sessions.FailedException e) {
      isLocked = e.trouble == SqlDialect.Trouble.LOCKED;
      throw e;
    } finally {
      if (!isLocked) {
        migration.complete(true);
      }
    }
  }

  /// See [dev.talma.jdbc.StoreDatabase#migration()].
  public CompletionStage<?> migration() {
    return migration;
  }

  private synchronized boolean prepareNow(Set<String> wanted, boolean mustChoose) {
    if (!isChosen) {
      Set<String> all = new HashSet<>(types);
      all.addAll(wanted);
      isChosen =
          sessions.read(
              "find its tables", session -> dialect.chooseTables(session, all, mustChoose));
    }
    if (isChosen && !isReady) {
      Migrations.prepare(sessions, dialect, locks);
      SequenceRepair.advance(sessions, dialect);
      isReady = true;
    }
    return isReady;
  }

  private synchronized void check(String type) {
    List<String> holders =
        sessions.read("find its tables", session -> dialect.otherHolders(session, type));
    if (!holders.isEmpty()) {
      throw new UnreadableStateException(
          """
          The store %s does not use the tables in the schema %s, but they hold the type %s. \
          If these actors belong to another program, take that schema out of the search path. \
          If they are yours, name all types in SystemSettings.withTypes, and keep them in one schema: \
          move the rows of the newer tables there, and drop these tables\
          """
              .formatted(dialect.name(), holders.getFirst(), type));
    }
    checked.add(type);
  }
}
