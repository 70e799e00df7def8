package dev.talma.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens a connection beside an exhausted pool of HikariCP, with the settings of that pool.
///
/// After the database has ended all connections, requests can take the whole pool and wait for
/// actors, while the actors wait for a connection. The program brings HikariCP, so this class calls
/// it by reflection.
///
/// While the lease and the store use the bypass, a node has two connections more than its pool
/// allows. A permanent second pool would avoid the program's wrappers and metrics on good days,
/// too. Failing the asks to free the pool would show errors to callers in each outage, and requests
/// can hold connections for other reasons.
///
/// *Threading*: any thread.
public final class PoolBypass {
  /// How long a caller without any connection waits for the pool before it calls [#open()].
  public static final Duration PATIENCE = Duration.ofMillis(500);

  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final String POOL = "com.zaxxer.hikari.HikariDataSource";
  private static final int ANSWER_MILLIS = 15_000;

  private final DataSource source;
  private final AtomicBoolean isOpening = new AtomicBoolean();
  private final AtomicBoolean isUrlChecked = new AtomicBoolean();

  /// Where the connections of the data source lead; null until one was seen. A wrapper or a
  /// subclass of the pool may choose another schema or role, which a connection beside it would not
  /// have.
  private volatile @Nullable String destination;

  /// Creates a bypass, and opens nothing.
  ///
  /// @param source the data source of the program; it need not be a pool
  public PoolBypass(DataSource source) {
    this.source = source;
  }

  /// {@return a connection of the data source itself} The first one gets a [FailoverCheck].
  ///
  /// @throws SQLException if the data source gives none
  public Connection borrow() throws SQLException {
    Connection connection = source.getConnection();
    try {
      if (!isUrlChecked.getAndSet(true)) {
        FailoverCheck.warn(connection, driverOptions());
      }
      if (destination == null && !isPlainPool() && pool().isPresent()) {
        destination = destinationOf(connection);
      }
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /// {@return a connection beside the pool; empty if there is no exhausted pool, if the attempt
  /// fails, or if another attempt runs} This method may block.
  public Optional<Connection> open() {
    if (!isOpening.compareAndSet(false, true)) {
      return Optional.empty();
    }
    try {
      Optional<Pool> pool = pool();
      return pool.isPresent() && pool.get().isExhausted()
          ? openIn(pool.get().copy())
          : Optional.empty();
    } catch (Exception e) { // the caller still waits for the pool, and reports its failure
      LOG.debug("There is no connection beside the pool", e);
      return Optional.empty();
    } finally {
      isOpening.set(false);
    }
  }

  /// {@return whether the pool has lent all the connections that it may have, and a thread waits for
  /// one; empty if the data source does not show that}
  public Optional<Boolean> isPoolTooSmall() {
    try {
      Optional<Pool> pool = pool();
      return pool.isEmpty() ? Optional.empty() : Optional.of(pool.get().isTooSmall());
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.debug("The pool does not show its counts", e);
      return Optional.empty();
    }
  }

  private Optional<Connection> openIn(DataSource copy) throws Exception {
    boolean isKept = false;
    try {
      Connection connection = copy.getConnection();
      isKept = isPlainPool() || destinationOf(connection).equals(destination);
      return isKept ? Optional.of(closingToo(connection, (AutoCloseable) copy)) : Optional.empty();
    } finally {
      if (!isKept) {
        ((AutoCloseable) copy).close();
      }
    }
  }

  /// {@return the options that a pool of HikariCP gives to the driver besides the URL}
  private Map<String, String> driverOptions() {
    Map<String, String> options = new HashMap<>();
    try {
      Optional<Pool> pool = pool();
      if (pool.isPresent() && pool.get().get("DataSourceProperties") instanceof Map<?, ?> given) {
        given.forEach((name, value) -> options.put(String.valueOf(name), String.valueOf(value)));
      }
    } catch (ReflectiveOperationException e) {
      LOG.debug("The pool does not show its options", e);
    }
    return options;
  }

  private boolean isPlainPool() {
    return source.getClass().getName().equals(POOL);
  }

  private Optional<Pool> pool() {
    for (Class<?> neighbour : List.of(source.getClass(), PoolBypass.class)) {
      try {
        Class<?> api = Class.forName(POOL, false, neighbour.getClassLoader());
        if (source.isWrapperFor(api)) {
          return Optional.of(new Pool(api, source.unwrap(api)));
        }
      } catch (ClassNotFoundException | SQLException | RuntimeException _) {
        // the program has no HikariCP, or its data source does not show what it wraps
      }
    }
    return Optional.empty();
  }

  private static String destinationOf(Connection connection) throws SQLException {
    if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
      return ""; // the caller refuses this database
    }
    boolean autoCommit = connection.getAutoCommit();
    int timeout = connection.getNetworkTimeout();
    connection.setNetworkTimeout(Runnable::run, timeout == 0 ? ANSWER_MILLIS : timeout);
    connection.setAutoCommit(true);
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "select (current_database(), current_user, current_setting('search_path'))::text")) {
      row.next();
      connection.setAutoCommit(autoCommit);
      connection.setNetworkTimeout(Runnable::run, timeout);
      return connection.getMetaData().getURL() + row.getString(1);
    }
  }

  /// {@return a connection that closes its pool when it is closed}
  private static Connection closingToo(Connection connection, AutoCloseable pool) {
    return (Connection)
        Proxy.newProxyInstance(
            pool.getClass().getClassLoader(),
            new Class<?>[] {Connection.class},
            (_, method, arguments) -> {
              try {
                return method.invoke(connection, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              } finally {
                if (method.getName().equals("close")) {
                  pool.close();
                }
              }
            });
  }

  /// @param api the class `HikariDataSource`
  private record Pool(Class<?> api, Object instance) {
    /// During an outage, the pool has no connection in use, and a bypass would fail as well.
    boolean isExhausted() throws ReflectiveOperationException {
      return count("IdleConnections") == 0 && count("ActiveConnections") > 0;
    }

    boolean isTooSmall() throws ReflectiveOperationException {
      return get("MaximumPoolSize") instanceof Integer size
          && count("ActiveConnections") >= size
          && count("ThreadsAwaitingConnection") > 0;
    }

    /// {@return 0 if the pool has not started}
    private int count(String name) throws ReflectiveOperationException {
      Method getter = api.getMethod("getHikariPoolMXBean");
      Object counts = getter.invoke(instance);
      return counts == null
          ? 0
          : (int) getter.getReturnType().getMethod("get" + name).invoke(counts);
    }

    /// {@return a pool of one connection, with the same settings, but without monitoring}
    DataSource copy() throws ReflectiveOperationException {
      Pool copy = new Pool(api, api.getConstructor().newInstance());
      api.getMethod("copyStateTo", api.getSuperclass()).invoke(instance, copy.instance);
      copy.set("PoolName", get("PoolName") + "-talma");
      copy.set("Username", get("Username"));
      copy.set("Password", get("Password")); // a subclass may compute it
      copy.takeCredentials(this);
      copy.set("MaximumPoolSize", 1);
      copy.set("MinimumIdle", 1);
      copy.set("InitializationFailTimeout", 1L);
      copy.set("LeakDetectionThreshold", 0L);
      copy.set("RegisterMbeans", false);
      copy.set(get("MetricRegistry") == null ? "MetricsTrackerFactory" : "MetricRegistry", null);
      copy.set("HealthCheckRegistry", null);
      return (DataSource) copy.instance;
    }

    /// From version 6 on, HikariCP logs in with `getCredentials()`, which a subclass may compute.
    private void takeCredentials(Pool original) throws ReflectiveOperationException {
      Method getter;
      try {
        getter = original.instance.getClass().getMethod("getCredentials");
      } catch (NoSuchMethodException _) {
        return;
      }
      if (getter.getDeclaringClass() != api.getSuperclass()) {
        set("Credentials", original.get("Credentials"));
      }
    }

    private @Nullable Object get(String property) throws ReflectiveOperationException {
      return api.getMethod("get" + property).invoke(instance);
    }

    private void set(String property, @Nullable Object value) throws ReflectiveOperationException {
      Stream.of(api.getMethods())
          .filter(method -> method.getName().equals("set" + property))
          .findFirst()
          .orElseThrow(() -> new NoSuchMethodException("set" + property))
          .invoke(instance, value);
    }
  }
}
