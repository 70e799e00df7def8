package dev.talma.store;

import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreException;
import dev.talma.plumbing.ConfiguredPath;
import dev.talma.store.internal.rehearsal.SchemaCheckingStubStore;
import dev.talma.store.internal.sql.JdbcAdmin;
import dev.talma.store.internal.sql.JdbcStore;
import dev.talma.store.internal.sql.postgres.PostgresDialect;
import dev.talma.store.internal.sql.sqlite.SqliteDialect;
import dev.talma.store.internal.sql.tables.Migrations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.sql.DataSource;
import org.sqlite.SQLiteOpenMode;

/// Creates the stores in which [durable][dev.talma.ActorType#durable()] actors keep their state.
///
/// People can read a store with SQL. All states are in the table `talma_state`, as JSON: `select
/// name, body from talma_state where type = 'account'`. The table `talma_timer` contains the
/// timers. The table `talma_message` contains the messages that their receivers have not yet
/// confirmed. The table `talma_reply` contains the replies to recent requests. The table
/// `talma_failure` contains failed and parked work. The table `talma_entry` contains the journals
/// of workflows, `talma_event` the events, and `talma_row` the stored maps. If a name contains a backslash, the tables contain
/// two backslashes in its place. To change a state by hand, stop its actor first, because a running
/// actor overwrites the state.
public final class Stores {
  private Stores() {}

  /// Opens a store in a file of SQLite, for a single system without a cluster.
  ///
  /// The file is created if it does not exist. Only one system can use the file at a time. Other
  /// programs, for example `sqlite3`, can read the file, and change it in short transactions. The
  /// file has to be on a local disk.
  ///
  /// *Native code*: SQLite is a native library, which is unpacked into the folder for temporary
  /// files. From version 24 on, a JVM prints a warning when it loads a native library. An option of
  /// the command line prevents the warning. For a program that runs as modules, the option is
  /// `--enable-native-access=org.xerial.sqlitejdbc`. For a program on the class path, the option is
  /// `--enable-native-access=ALL-UNNAMED`. Instead of the option, an executable jar can contain
  /// `Enable-Native-Access: ALL-UNNAMED` in its manifest.
  ///
  /// @param file the file. The store creates three more files in the same folder. Their names begin
  ///   with the name of this file
  /// @return the store
  /// @throws dev.talma.durable.StoreException if the file cannot be opened, or if another system
  ///   uses the file
  public static Store sqlite(Path file) {
    return open(file, false, true);
  }

  /// Opens a store in a file of SQLite, for the nodes of a cluster that all run on one machine. Use
  /// this store only for development and demonstrations, because only one node at a time can write.
  /// All nodes have to open the file with this method. In all other respects, this store is like
  /// the store of [#sqlite(Path)].
  ///
  /// @param file the file
  /// @return the store
  /// @throws dev.talma.durable.StoreException if the file cannot be opened
  public static Store sharedSqlite(Path file) {
    return open(file, true, true);
  }

  /// As [#sharedSqlite(Path)], but a commit does not wait for the disk. Confirmed changes survive
  /// the crash of all nodes, but a loss of power can undo the last ones.
  ///
  /// @param file the file
  /// @return the store
  /// @throws dev.talma.durable.StoreException if the file cannot be opened
  public static Store sharedSqliteWithoutFlush(Path file) {
    return open(file, true, false);
  }

  /// A program on PostgreSQL may leave out the driver.
  static void requireSqlite(Path file) {
    try {
      Class<?> _ = Class.forName("org.sqlite.SQLiteConfig");
    } catch (ClassNotFoundException _) {
      throw new StoreException(
          "The store %s needs the dependency org.xerial:sqlite-jdbc. Remove its exclusion, or use PostgreSQL"
              .formatted(file));
    }
  }

  private static Store open(Path file, boolean shared, boolean flushes) {
    requireSqlite(file);
    if (Rehearsal.PREPARING.isBound()) {
      return SchemaCheckingStubStore.empty();
    }
    JdbcStore store = new JdbcStore(new SqliteDialect(ConfiguredPath.of(file), shared, flushes));
    try {
      store.open();
      return store;
    } catch (RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /// Makes a store in a database of PostgreSQL 12 or newer, for one system or for the nodes of a
  /// cluster.
  ///
  /// The store creates or migrates its tables when it is used for the first time. The names of the
  /// tables begin with `talma_`. The tables are in the first schema of the connection's search
  /// path, unless the tables in a later schema already hold a type of the system.
  ///
  /// The store uses up to four connections, and always keeps one. The data source may be a pool,
  /// and may lead to PgBouncer in transaction mode. The store changes no setting of a session.
  ///
  /// @param source gives the connections, for example a `PGSimpleDataSource` from the driver of
  ///   PostgreSQL
  /// @return the store
  public static Store postgres(DataSource source) {
    return postgres(source, PostgresDialect.MIN_CONNECTIONS);
  }

  /// As [#postgres(DataSource)], with more connections for a large or distant database.
  ///
  /// The further connections serve searches and other reads. Lists such as `find` use at most half of
  /// the connections, and commits at most four. With 16 connections, eight searches run at a time. The
  /// store opens a connection only when it needs one.
  ///
  /// A pool needs these connections in addition to those of the application. Otherwise, the store can
  /// take the whole pool, and the application's queries wait. The store warns once if it notices that.
  /// The pool of PgBouncer needs the sum of the connections of all nodes.
  ///
  /// @param source gives the connections
  /// @param connections the greatest number of connections, from 4 to 256
  /// @return the store
  /// @throws IllegalArgumentException if the number is outside of that range
  public static Store postgres(DataSource source, int connections) {
    return postgres(source, false, connections);
  }

  private static Store postgres(DataSource source, boolean poolerPrepares, int connections) {
    Objects.requireNonNull(source, "source");
    return new JdbcStore(new PostgresDialect(source, false, poolerPrepares, connections));
  }

  /// As [#postgres(DataSource)], for a pooler that supports prepared statements, such as PgBouncer
  /// 1.21 or newer with `max_prepared_statements`. Behind a pooler, [#postgres(DataSource)]
  /// prepares no statements, so the server has to parse and plan each statement again.
  ///
  /// @param source gives the connections
  /// @return the store
  public static Store postgresWithPreparedStatements(DataSource source) {
    return postgresWithPreparedStatements(source, PostgresDialect.MIN_CONNECTIONS);
  }

  /// As [#postgresWithPreparedStatements(DataSource)], with the number of connections of
  /// [#postgres(DataSource, int)].
  ///
  /// @param source gives the connections
  /// @param connections the greatest number of connections, from 4 to 256
  /// @return the store
  /// @throws IllegalArgumentException if the number is outside of that range
  public static Store postgresWithPreparedStatements(DataSource source, int connections) {
    return postgres(source, true, connections);
  }

  /// Opens the store in a file of SQLite for a tool, also while a system uses the file. Unlike
  /// [#sqlite(Path)], this method neither creates nor migrates anything.
  ///
  /// @param file the file
  /// @return the store as an operator sees it; close it afterwards
  /// @throws StoreException if the file cannot be read, or has no tables of this version of Talma
  public static StoreAdmin admin(Path file) {
    requireSqlite(file);
    Path found = ConfiguredPath.of(file);
    if (!Files.isRegularFile(found)) {
      throw new StoreException("There is no file " + found);
    }
    return JdbcAdmin.ofTool(
        new SqliteDialect(found, SQLiteOpenMode.READONLY),
        new SqliteDialect(found, SQLiteOpenMode.READWRITE));
  }

  /// Opens the store in a database of PostgreSQL for a tool. Unlike [#postgres(DataSource)], this
  /// method neither creates nor migrates tables, so a read-only role is enough to inspect the
  /// store.
  ///
  /// @param source gives the connections; the tables are in the first schema of their search path
  /// @return the store as an operator sees it; close it afterwards
  /// @throws StoreException if the database cannot be reached, or has no tables of this version of
  ///   Talma
  public static StoreAdmin admin(DataSource source) {
    PostgresDialect database = new PostgresDialect(Objects.requireNonNull(source, "source"), true);
    return JdbcAdmin.ofTool(database, database);
  }

  /// {@return the SQL that creates the tables in PostgreSQL, or brings them up to date} If the role
  /// of the program may not create or change tables, let their owner run this script before each
  /// upgrade of Talma. The script is one transaction, and can run more than once. It includes the tables
  /// of `flow.transaction` and of projections.
  public static String postgresSql() {
    return Migrations.script(PostgresDialect::sqlOf);
  }
}
