package dev.talma.workflow.internal.tx;

import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.jdbc.DatabaseCalls;
import dev.talma.jdbc.StoreDatabase;
import dev.talma.jdbc.StoreFeatures;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the rows of `talma_step` that the workflows of one type have left. It reaches a table through
/// the data source of the last step there, or else through that of the store.
///
/// A row is deleted when neither its workflow nor a fork has the row's id any more. Age would be
/// the wrong test, because a workflow can be open for years. The row cannot be deleted together
/// with its workflow, because the two databases share no transaction.
///
/// The sweep reads pages, so a row of a large table can stay for hours. An index would slow down
/// each step, and its creation would block the table.
///
/// *Threading*: any thread. The rounds run in the background, one at a time, and in real time.
public final class StepRowSweep {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /// After this time, a table that no step of this system has used is reported.
  private static final Duration UNREACHED = Duration.ofHours(1);

  /// A round ends after so many pages in which it has deleted less than a tenth.
  private static final int PAGES = 20;

  private static final int MOST_UNLABELLED = 10_000;

  /// Runs code in the surroundings of a step, which may choose the database of a tenant.
  public interface Surroundings {
    void around(Runnable code) throws Exception;
  }

  /// A step that writes a row.
  ///
  /// @param id see `Workflow.id()`
  public record Writer(StepRowSweep sweep, String workflow, String id, Surroundings surroundings) {
    String owner() {
      return sweep.owners.of(workflow, id);
    }
  }

  /// One table.
  private final class Place {
    volatile StepTable table;
    volatile Surroundings surroundings = Runnable::run;

    /// The owners of the rows that were written before the table had their column.
    final Map<String, String> unlabelled = new ConcurrentHashMap<>();

    /// Begins at random, so that short-lived processes cover a large table together.
    String cursor = UUID.randomUUID().toString();

    Place(DataSource source) {
      table = new StepTable(source, calls);
    }

    /// {@return whether this is the first such row} It needs a round, which also takes the later ones.
    synchronized boolean addUnlabelled(String key, String owner) {
      return unlabelled.put(key, owner) == null && unlabelled.size() == 1;
    }

    /// {@return whether further rows have come meanwhile} They have requested no round.
    synchronized boolean removeLabelled(Set<String> keys) {
      unlabelled.keySet().removeAll(keys);
      return !unlabelled.isEmpty();
    }
  }

  private final String type;
  private final Store store;
  private final DatabaseCalls calls;
  private final StepRowOwners owners;
  private final long opened = System.nanoTime();
  private final Map<String, Place> places = new ConcurrentHashMap<>();

  /// The places of the steps of this system. The store's data source may lead to one of their
  /// tables by another address.
  private final Set<String> written = ConcurrentHashMap.newKeySet();

  private final Set<String> reported = new HashSet<>();
  private volatile boolean hasErased;
  private volatile boolean isClosed;

  // The lock of this object guards these fields.
  private CompletableFuture<?> last = CompletableFuture.completedFuture(true);
  private boolean isRequested;
  private long next = opened;

  public StepRowSweep(String type, Store store, DatabaseCalls calls) {
    this.type = type;
    this.store = store;
    this.calls = calls;
    this.owners = new StepRowOwners(store, type);
  }

  /// Called after each attempt that may have written a row.
  void wrote(Writer writer, DataSource source, StepTable.Look look, String key) {
    boolean isNew = !places.containsKey(look.place());
    Place place = places.computeIfAbsent(look.place(), _ -> new Place(source));
    isNew |= written.add(look.place());
    place.table = new StepTable(source, calls);
    place.surroundings = writer.surroundings;
    if (!look.hasOwners() && place.unlabelled.size() < MOST_UNLABELLED) {
      isNew |= place.addUnlabelled(key, writer.owner());
    }
    if (isNew) {
      request();
    }
  }

  /// Called when the name of a fork is reserved. Waits for the store.
  public void forked(String fork) {
    owners.forked(fork);
  }

  public void erased() {
    hasErased = true;
    request();
  }

  /// Begins a round, unless the last one was less than a hundredth of the retention ago.
  public synchronized void look(Duration retention) {
    if (System.nanoTime() - next >= 0) {
      next =
          System.nanoTime()
              + Collections.min(List.of(retention.dividedBy(100), LONGEST_PAUSE)).toNanos();
      request();
    }
  }

  private synchronized void request() {
    if (!isRequested && !isClosed && (owners.areKept() || !places.isEmpty())) {
      isRequested = true;
      Executor threads =
          Thread.ofVirtual().name("talma-steps").inheritInheritableThreadLocals(false)::start;
      last = last.whenCompleteAsync((_, _) -> round(), task -> calls.start(threads, task));
    }
  }

  /// {@return completes when the last round has ended, or after a second} A round that takes longer
  /// is cut off when the system closes its [DatabaseCalls].
  public synchronized CompletableFuture<?> close() {
    isClosed = true;
    return places.isEmpty() && !hasErased
        ? CompletableFuture.completedFuture(true)
        : last.handle((_, _) -> true).completeOnTimeout(false, 1, TimeUnit.SECONDS);
  }

  private void round() {
    synchronized (this) {
      isRequested = false;
    }
    if (calls.isClosed()) {
      return;
    }
    if (!owners.areKept()) {
      places.keySet().forEach(name -> report(name, "the store has no crashMarks()"));
      return;
    }
    try {
      StepRowOwners.Used used = owners.share(places.keySet(), written);
      if (!places.keySet().containsAll(used.places())) {
        StoreFeatures.of(store, StoreDatabase.class)
            .flatMap(StoreDatabase::dataSource)
            .ifPresent(this::addIfItHasTable);
      }
      places.forEach(this::sweep);
      if (hasErased || System.nanoTime() - opened > UNREACHED.toNanos()) {
        UnreachableStepTables.unreached(used.places(), used.tables(), Set.copyOf(places.keySet()))
            .forEach(name -> report(name, "no step of this process has used its DataSource yet"));
      }
    } catch (RuntimeException outage) { // the system reports it
      LOG.debug("The old results of steps were not searched", outage);
    }
  }

  private void addIfItHasTable(DataSource source) {
    try {
      places.putIfAbsent(new StepTable(source, calls).look().place(), new Place(source));
    } catch (Exception failure) {
      LOG.debug("The database of the store has no table talma_step", failure);
    }
  }

  private void sweep(String name, Place place) {
    AtomicReference<Optional<String>> failure = new AtomicReference<>(attempt(name, place));
    try {
      if (failure.get().isPresent() && !calls.isClosed()) {
        place.surroundings.around(() -> failure.set(attempt(name, place)));
      }
    } catch (Exception ofWrapper) {
      failure.set(Optional.of(ofWrapper.toString()));
    }
    failure.get().ifPresentOrElse(why -> report(name, why), () -> reported.remove(name));
  }

  /// {@return why the rows stay}
  private Optional<String> attempt(String name, Place place) {
    try {
      StepTable table = place.table;
      if (table.source().getClass().getSimpleName().equals("SingleConnectionDataSource")) {
        return Optional.of("its DataSource would share one connection with a step. Use a pool");
      }
      StepTable.Look look = table.look();
      if (!look.place().equals(name)) {
        return Optional.of(
            "outside of a step, its DataSource leads to "
                + look.place()
                + ". Choose the tenant in withWrapper");
      }
      if (!look.hasOwners()) {
        table.addOwners();
      }
      Map<String, String> late;
      do {
        late = Map.copyOf(place.unlabelled);
        table.label(late);
      } while (place.removeLabelled(late.keySet()));
      deleteUnused(table, place);
      return Optional.empty();
    } catch (StoreException _) {
      return Optional.empty(); // the system reports the outage of its store
    } catch (Exception failure) {
      if (calls.isClosed()) {
        return Optional.of(
            "the system has shut down during the scan. The next process scans again");
      }
      return Optional.of(
          failure
              + ". The table needs the column \"workflow text\", and the role needs the right to delete");
    }
  }

  private void deleteUnused(StepTable table, Place place) throws Exception {
    int endsLeft = place.cursor.isEmpty() ? 1 : 2;
    for (int pages = 0; pages < (isClosed ? 2 : PAGES) && endsLeft > 0; ) {
      SequencedMap<String, String> page = table.page(place.cursor);
      Map<String, String> unused = owners.unused(page);
      table.delete(unused);
      place.cursor = page.size() < StepTable.PAGE ? "" : page.lastEntry().getKey();
      endsLeft -= place.cursor.isEmpty() ? 1 : 0;
      pages += unused.size() < StepTable.PAGE / 10 || isClosed ? 1 : 0;
    }
  }

  private void report(String place, String why) {
    boolean isShuttingDown = isClosed || calls.isClosed();
    if ((!isShuttingDown || hasErased) && reported.add(place)) {
      LOG.warn(
          "Results of erased or expired workflows of the type {} stay in the table talma_step of {}: {}",
          type,
          PlainText.of(place),
          PlainText.of(why));
    }
  }
}
