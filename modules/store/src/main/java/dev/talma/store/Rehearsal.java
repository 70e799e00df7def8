package dev.talma.store;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.durable.StoreException;
import dev.talma.plumbing.ConfiguredPath;
import dev.talma.store.internal.rehearsal.RehearsalChecks;
import dev.talma.store.internal.rehearsal.SchemaCheckingStubStore;
import dev.talma.store.internal.rehearsal.StoredValueScanner;
import dev.talma.store.internal.rehearsal.StoredValueScanner.Table;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.postgres.PostgresDialect;
import dev.talma.store.internal.sql.sqlite.SqliteDialect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteOpenMode;

/// Checks, before a deploy, that new code fits the work in a database. A rehearsal
///
/// - compares the classes with the stored schemas, also those of steps that no workflow has reached;
/// - decodes each state, row, message, reminder, reply, event and parked item;
/// - replays each open workflow up to its current position, and runs no step;
/// - names stored work whose type or class the program no longer has;
/// - counts the stored events that a new projection will apply.
///
/// It writes nothing, joins no cluster, and starts no actor. The service may run meanwhile, and its
/// tables may have an earlier format. Each page of rows is one short transaction.
///
/// *Limits*: the functions of workflows do run, so their effects outside of steps happen again.
/// Handlers, steps, and code after a workflow's current position are not checked. Nor is work that
/// the service stores after its page was read. A replay that takes more than a minute is a break.
///
/// *Threading*: immutable. Each `with` method returns a changed copy.
public final class Rehearsal {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final Duration LOG_PERIOD = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /// A smaller sample would skip too many rows in one statement.
  private static final double LEAST_SAMPLE = 0.001;

  /// Bound within [#prepare].
  static final ScopedValue<Boolean> PREPARING = ScopedValue.newInstance();

  private final Supplier<SqlDialect> dialect;
  private final SystemSettings settings;
  private final Set<String> ignored;
  private final double sample;

  private Rehearsal(
      Supplier<SqlDialect> dialect, SystemSettings settings, Set<String> ignored, double sample) {
    this.dialect = dialect;
    this.settings = settings;
    this.ignored = ignored;
    this.sample = sample;
  }

  /// {@return a rehearsal on PostgreSQL}
  ///
  /// @param source as for [Stores#postgres]. Its role needs only `select` on the tables
  /// @param types all types of the new code, as for [SystemSettings#withTypes]
  public static Rehearsal of(DataSource source, ActorType<?>... types) {
    Objects.requireNonNull(source, "source");
    return on(() -> new PostgresDialect(source), types);
  }

  /// {@return a rehearsal on a file of SQLite}
  ///
  /// @param file the file of the store
  /// @param types all types of the new code, as for [SystemSettings#withTypes]
  public static Rehearsal of(Path file, ActorType<?>... types) {
    Stores.requireSqlite(Objects.requireNonNull(file, "file"));
    return on(
        () -> {
          Path found = ConfiguredPath.of(file);
          if (!Files.isRegularFile(found)) {
            throw new StoreException("There is no file " + found + ", so nothing was rehearsed");
          }
          return new SqliteDialect(found, SQLiteOpenMode.READONLY);
        },
        types);
  }

  /// Runs code that builds the program's settings for a rehearsal. Meanwhile, in the calling
  /// thread, [Stores#sqlite] and its shared kinds neither create, lock nor migrate a file. They
  /// return a store without a database, whose system starts no actor.
  ///
  /// @param setup the code
  public static void prepare(Runnable setup) {
    ScopedValue.where(PREPARING, true).run(Objects.requireNonNull(setup, "setup"));
  }

  private static Rehearsal on(Supplier<SqlDialect> dialect, ActorType<?>... types) {
    return new Rehearsal(
        dialect, SystemSettings.defaults().withTypes(types).withAskTimeout(TIMEOUT), Set.of(), 1);
  }

  /// {@return a copy that reads only a share of the rows} It reads runs of up to 100 rows, at even
  /// distances in the order of the names. It reads the first run of each type in each table, and
  /// compares the classes of each type. A second call replaces the first.
  ///
  /// @param share from 0.001 to 1; the default is 1
  /// @throws IllegalArgumentException if the share is outside of this range
  public Rehearsal withSample(double share) {
    if (!(share >= LEAST_SAMPLE && share <= 1)) {
      throw new IllegalArgumentException(
          "A sample is a share from 0.001 to 1, such as 0.1 for a tenth, and not " + share);
    }
    return new Rehearsal(dialect, settings, ignored, share);
  }

  /// {@return a copy that skips the rows of some types, and the messages to them} By default, no
  /// type is skipped. A second call replaces the earlier names, so pass all of them in one call.
  ///
  /// @param types the names of retired types, and of the types of other services in these tables
  public Rehearsal withIgnored(String... types) {
    return new Rehearsal(dialect, settings, Set.copyOf(List.of(types)), sample);
  }

  /// {@return a new system that gives references, but has no actors and no database} Give it to
  /// objects of the program that need a system during the rehearsal, and close it afterwards.
  public ActorSystem idleSystem() {
    return system(SchemaCheckingStubStore.empty());
  }

  private ActorSystem system(SchemaCheckingStubStore store) {
    return ActorSystem.create("rehearsal", _ -> settings.withStore(store));
  }

  /// Rehearses, and logs the progress every 5 s.
  ///
  /// @return the report
  /// @throws StoreException if the database cannot be read or has no tables of Talma, or if the
  ///   thread is interrupted
  /// @throws IllegalStateException if the tables need a later version of Talma
  public RehearsalReport run() {
    AtomicLong logged = new AtomicLong(System.nanoTime());
    return run(soFar -> {
      if (System.nanoTime() - logged.get() >= LOG_PERIOD.toNanos()) {
        logged.set(System.nanoTime());
        LOG.info("The rehearsal goes on. {}", soFar.summary());
      }
    });
  }

  /// As [#run()], with a listener in place of the log.
  ///
  /// @param progress gets the report so far after each page, in the calling thread
  /// @return the report
  public RehearsalReport run(Consumer<? super RehearsalReport> progress) {
    Objects.requireNonNull(progress, "progress");
    SqlDialect opened = dialect.get();
    try (var sessions = new Sessions(opened)) {
      var rows =
          new StoredValueScanner(
              sessions,
              opened,
              settings.types().stream()
                  .filter(ActorType::isDurable)
                  .map(ActorType::name)
                  .collect(Collectors.toSet()));
      SchemaCheckingStubStore schemas = rows.schemas();
      try (ActorSystem system = system(schemas);
          var checks = new RehearsalChecks(system, schemas, rows, ignored, TIMEOUT)) {
        settings.types().forEach(checks::checkClasses);
        checks.findStranded();
        for (Table table : Table.values()) {
          scan(table, rows, checks, progress);
        }
        return report(checks);
      }
    } catch (Sessions.FailedException failed) {
      if (failed.getCause() instanceof SQLException cause && "42501".equals(cause.getSQLState())) {
        throw lacksGrant(opened, cause);
      }
      throw failed;
    }
  }

  private RehearsalReport report(RehearsalChecks checks) {
    return new RehearsalReport(checks.findings.checked(), checks.findings.sorted(), sample);
  }

  /// The usual advice of the store names the rights to write, too.
  private static StoreException lacksGrant(SqlDialect dialect, SQLException cause) {
    return new StoreException(
        "The rehearsal may not read %s: %s. Grant its role select on all tables of Talma"
            .formatted(dialect.name(), cause.getMessage()),
        cause);
  }

  private void scan(
      Table table,
      StoredValueScanner rows,
      RehearsalChecks checks,
      Consumer<? super RehearsalReport> progress) {
    for (String type : rows.types(table)) {
      if (!ignored.contains(type)) {
        rows.scan(
            table,
            type,
            sample,
            page -> {
              if (Thread.currentThread().isInterrupted()) {
                throw new StoreException("The rehearsal was interrupted, and has no result");
              }
              checks.check(table, page);
              progress.accept(report(checks));
            });
      }
    }
  }
}
