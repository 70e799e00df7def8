package dev.talma.store.internal.sql.jdbc;

import dev.talma.jdbc.DatabaseCalls;
import dev.talma.jdbc.PoolBypass;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The pool of a store's open connections: at most [SqlDialect#maxConnections()].
///
/// The transactions of a program may hold its whole pool while they wait for actors. So the store
/// never gives back its last connection, and a call takes whichever comes first: a new connection,
/// or that of another call. A pool reports a connection that it does not get back as a leak. So the
/// store exchanges a borrowed connection twice a second, and takes the new one first. If the store
/// has lost all its connections, it also tries a [PoolBypass].
///
/// *Threading*: any thread. No thread calls a connection while it holds the lock.
public final class StoreConnectionPool {
  private static final long EXCHANGE = Duration.ofMillis(500).toNanos();

  /// A connection that was unused for longer is tested before its next use.
  private static final long TRUSTED = Duration.ofSeconds(1).toNanos();

  /// After this time without a connection, the callers fail, and the next attempt may begin.
  private static final Duration CONNECTING = Duration.ofSeconds(10);

  private static final Duration FIRST_CONNECTION = Duration.ofSeconds(3);

  private final SqlDialect dialect;
  private final DatabaseCalls calls;
  private final PoolExhaustionCheck exhaustionCheck;
  private final AtomicBoolean isReserved = new AtomicBoolean();

  // The lock of this object guards the fields below.

  /// All connections, the youngest last.
  private final List<Held> open = new ArrayList<>();

  private final Deque<Held> idle = new ArrayDeque<>();
  private final Deque<CompletableFuture<Held>> waiting = new ArrayDeque<>();

  private final ListQueryLimiter lists;

  /// When the present attempt to connect began; null if there is none.
  private @Nullable Long connectsSince;

  private boolean isExchanging;
  private boolean isClosed;

  /// An open connection.
  static final class Held {
    final JdbcSession session;
    private final long opened = System.nanoTime();
    private long used = opened;

    private Held(JdbcSession session) {
      this.session = session;
    }

    private boolean isOld() {
      return session.isBorrowed() && System.nanoTime() - opened > EXCHANGE;
    }
  }

  StoreConnectionPool(SqlDialect dialect, DatabaseCalls calls) {
    this.dialect = dialect;
    this.calls = calls;
    this.lists = new ListQueryLimiter(dialect.maxConnections());
    this.exhaustionCheck =
        new PoolExhaustionCheck(dialect.maxConnections(), dialect::isPoolTooSmall);
  }

  /// Blocks until a listing query may use a connection. The caller has to call [#endList()].
  void beginList() {
    CompletableFuture<Boolean> granted;
    synchronized (this) {
      granted = lists.add();
      admitLists();
      connectIfNeeded();
    }
    boolean _ = granted.join();
  }

  synchronized void endList() {
    lists.remove();
    admitLists();
    connectIfNeeded();
  }

  /// Called with the lock.
  private void admitLists() {
    if (lists.lacksOnlyConnections()) {
      lists.admit(open.size(), (int) open.stream().filter(each -> !each.isOld()).count());
    }
  }

  /// {@return a connection for one call} The caller passes it to [#giveBack] or [#discard].
  Held take() throws SQLException {
    while (true) {
      Held held = await();
      if (System.nanoTime() - held.used < TRUSTED || held.session.isAlive()) {
        return held;
      }
      discard(held);
    }
  }

  private Held await() throws SQLException {
    var granted = new CompletableFuture<Held>();
    synchronized (this) {
      if (isClosed) {
        throw closed();
      }
      if (!idle.isEmpty()) {
        return idle.removeFirst();
      }
      waiting.add(granted);
      connectIfNeeded();
    }
    long begin = System.nanoTime();
    while (!isDoneWithin(granted, PoolBypass.PATIENCE)) {
      synchronized (this) {
        if (!open.isEmpty()) {
          begin = System.nanoTime(); // the call that has a connection ends in time
        } else if (System.nanoTime() - begin < CONNECTING.toNanos()) {
          inBackground(this::connectBesidePool);
        } else {
          fail(
              new SQLTransientConnectionException(
                  "The data source has given no connection for " + CONNECTING.toSeconds() + " s",
                  "08001"));
        }
      }
    }
    if (!granted.isCompletedExceptionally()) {
      return granted.resultNow();
    }
    switch (granted.exceptionNow()) {
      case SQLException cause -> throw cause;
      case RuntimeException cause -> throw cause;
      case Throwable cause -> throw new IllegalStateException("The store cannot connect", cause);
    }
  }

  private static boolean isDoneWithin(CompletableFuture<?> future, Duration time) {
    return future
        .handle((_, _) -> true)
        .completeOnTimeout(false, time.toNanos(), TimeUnit.NANOSECONDS)
        .join();
  }

  /// Begins to connect, if that has never happened, and waits briefly. Afterwards, the program's
  /// transactions cannot take the whole pool.
  void reserve() {
    if (isReserved.compareAndSet(false, true)) {
      var granted = new CompletableFuture<Held>();
      var _ = granted.thenAcceptAsync(this::giveBack, this::inBackground);
      synchronized (this) {
        if (isClosed || !open.isEmpty()) {
          return;
        }
        waiting.add(granted);
        connectIfNeeded();
      }
      boolean _ = isDoneWithin(granted, FIRST_CONNECTION);
    }
  }

  private IllegalStateException closed() {
    return new IllegalStateException("The store " + dialect.name() + " is closed");
  }

  /// Called with the lock.
  private void connectIfNeeded() {
    boolean isNeeded =
        ((!waiting.isEmpty() || lists.lacksOnlyConnections())
                && open.size() < dialect.maxConnections())
            || needsExchange();
    long now = System.nanoTime();
    if (isNeeded
        && !isClosed
        && (connectsSince == null || now - connectsSince >= CONNECTING.toNanos())) {
      inBackground(this::connect);
      connectsSince = now;
    }
  }

  /// Whether an old connection can go back to its pool only after the store has taken a new one.
  private boolean needsExchange() {
    return !open.isEmpty()
        && (open.size() <= lists.connectionsToKeep() ? open.getFirst() : open.getLast()).isOld();
  }

  private void inBackground(Runnable task) {
    calls.start(counted -> start("talma-store-connect", counted), task);
  }

  public static void start(String name, Runnable task) {
    Thread.ofVirtual().name(name).inheritInheritableThreadLocals(false).start(task);
  }

  private void connect() {
    Held held;
    try {
      held = new Held(dialect.connect());
    } catch (Throwable failure) { // the callers get it
      failed(failure);
      return;
    }
    add(held, true);
  }

  private void connectBesidePool() {
    try {
      dialect.connectBesidePool().ifPresent(session -> add(new Held(session), false));
    } catch (SQLException | RuntimeException _) {
      // The callers still wait for the pool, and get its failure.
    }
  }

  private void add(Held held, boolean endsAttempt) {
    synchronized (this) {
      if (endsAttempt) {
        connectsSince = null;
      }
      open.add(held);
      admitLists();
      if (held.session.isBorrowed() && !isExchanging) {
        start("talma-store-exchange", this::exchange);
        isExchanging = true;
      }
    }
    giveBack(held);
    synchronized (this) {
      connectIfNeeded();
    }
  }

  /// The callers go on waiting if another call will give a connection back.
  private synchronized void failed(Throwable failure) {
    connectsSince = null;
    if (open.isEmpty()) {
      fail(failure);
    }
  }

  /// Called with the lock.
  private void fail(Throwable failure) {
    waiting.forEach(granted -> granted.completeExceptionally(failure));
    waiting.clear();
  }

  private void exchange() {
    while (true) {
      LockSupport.parkNanos(EXCHANGE / 4);
      int held;
      Long attempt;
      synchronized (this) {
        isExchanging = !isClosed && open.stream().anyMatch(each -> each.session.isBorrowed());
        if (!isExchanging) {
          return;
        }
        connectIfNeeded();
        held = open.size();
        attempt = connectsSince;
        calls.begin();
      }
      try {
        closeSpare();
        exhaustionCheck.check(held, attempt);
      } finally {
        calls.end();
      }
    }
  }

  /// Called when a call has ended, and has left its connection without a transaction.
  void giveBack(Held held) {
    List<Held> spare;
    synchronized (this) {
      held.used = System.nanoTime();
      if (isSpare(held) || waiting.isEmpty()) {
        idle.addFirst(held);
      } else {
        waiting.remove().complete(held);
      }
      spare = takeSpare();
    }
    spare.forEach(StoreConnectionPool::close);
  }

  private boolean isSpare(Held held) {
    return isClosed
        || (held != open.getLast() && held.isOld() && open.size() > lists.connectionsToKeep());
  }

  private void closeSpare() {
    takeSpare().forEach(StoreConnectionPool::close);
  }

  /// {@return the idle connections that the store no longer needs, the oldest first}
  private synchronized List<Held> takeSpare() {
    int surplus = isClosed ? open.size() : Math.max(0, open.size() - lists.connectionsToKeep());
    List<Held> spare =
        open.stream().filter(it -> isSpare(it) && idle.contains(it)).limit(surplus).toList();
    forget(spare);
    return spare;
  }

  /// Closes a connection that has failed, and all unused connections, because the database was
  /// probably restarted.
  void discard(Held held) {
    List<Held> all;
    synchronized (this) {
      all = new ArrayList<>(idle);
      all.add(held);
      idle.clear();
    }
    all.forEach(
        StoreConnectionPool::close); // first: SQLite must have only one connection at a time
    synchronized (this) {
      forget(all);
    }
  }

  /// Called with the lock.
  private void forget(List<Held> gone) {
    if (!gone.isEmpty()) {
      idle.removeAll(gone);
      open.removeAll(gone);
      connectIfNeeded();
    }
  }

  private static void close(Held held) {
    try {
      held.session.close();
    } catch (SQLException | RuntimeException _) {
      // The connection is broken, and nobody needs it any more.
    }
  }

  /// Closes the unused connections. A connection in use is closed when its call ends.
  void close() {
    synchronized (this) {
      isClosed = true;
      fail(closed());
    }
    closeSpare();
  }
}
