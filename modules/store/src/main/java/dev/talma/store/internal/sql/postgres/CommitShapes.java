package dev.talma.store.internal.sql.postgres;

import dev.talma.store.internal.sql.jdbc.ParameterTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Limits the number of different texts among a store's [commits][GroupCommit].
///
/// The *shape* of a commit is the list of its statements. The driver prepares each shape separately,
/// in each connection, and a store cannot make it forget one. So only the first shapes get a text of
/// their own. All later commits share the *common shape*: each statement that the store has needed so
/// far, with empty arrays for those that the commit does not need.
///
/// *Threading*: any thread.
public final class CommitShapes {
  /// A commit of one actor is short, and its caller would notice each further statement.
  private static final int MAX_FOR_ONE_ACTOR = 40;

  private static final int MAX_FOR_GROUPS = 8;

  private static final Duration PAUSE = Duration.ofSeconds(10);

  /// Says that a commit in the common shape is rolled back, and has to run again.
  public static final class PausedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /// Where a statement stands in a commit.
  enum Place {
    BEFORE_FENCE,
    FENCE,
    WITH_FENCE,
    AFTER_FENCE
  }

  record Statement(String sql, Place place) {}

  private final Set<List<?>> ofOneActor = ConcurrentHashMap.newKeySet();
  private final Set<List<?>> ofGroups = ConcurrentHashMap.newKeySet();
  private final Map<Statement, ParameterTable> common = new ConcurrentHashMap<>();

  private volatile long pausedUntil = System.nanoTime();

  /// Lets commits run unprepared for 10 s, instead of in the common shape. A statement without rows still
  /// locks its table, so `create index on talma_event` would stop the commits without events, too.
  PausedException pause() {
    pausedUntil = System.nanoTime() + PAUSE.toNanos();
    return new PausedException();
  }

  boolean isPaused() {
    return pausedUntil - System.nanoTime() > 0;
  }

  /// {@return whether a shape has a text of its own}
  boolean admit(List<?> shape, int actors) {
    Set<List<?>> known = actors == 1 ? ofOneActor : ofGroups;
    if (known.contains(shape)) {
      return true;
    }
    synchronized (this) {
      if (known.size() < (actors == 1 ? MAX_FOR_ONE_ACTOR : MAX_FOR_GROUPS)) {
        known.add(shape);
      }
    }
    return known.contains(shape);
  }

  /// Adds a statement to the common shape. Called only after a success, so that a missing grant for one
  /// table does not stop the actors that never use that table.
  void succeeded(Statement statement, ParameterTable rows) {
    if (!common.containsKey(statement)) {
      common.put(statement, rows.withoutValues());
    }
  }

  /// {@return the empty parameters of a statement of the common shape}
  Optional<ParameterTable> inCommonShape(Statement statement) {
    return Optional.ofNullable(common.get(statement));
  }
}
