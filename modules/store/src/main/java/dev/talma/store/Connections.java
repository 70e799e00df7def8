package dev.talma.store;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The open connections of a store: one for each [lane][Database#lanes()] at most.
///
/// The transactions of a program may hold its whole pool while they wait for actors. So the store
/// never gives back its last connection, and a call takes whichever comes first: a new connection,
/// or that of another call. A pool reports a connection that it does not get back as a leak. So the
/// store exchanges a borrowed connection twice a second, and takes the new one first.
///
/// *Threading*: any thread. No thread calls a connection while it holds the lock.
final class Connections {
  private static final long EXCHANGE = Duration.ofMillis(500).toNanos();

  /// A connection that was unused for longer is tested before its next use.
  private static final long TRUSTED = Duration.ofSeconds(1).toNanos();

  /// After this time, an attempt to connect does not hold back the next one.
  private static final long CONNECTING = Duration.ofSeconds(30).toNanos();

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

  private final Database database;

  // The lock of this object guards the fields below.

  /// All connections, the youngest last.
  private final List<Held> open = new ArrayList<>();

  private final Deque<Held> idle = new ArrayDeque<>();
  private final Deque<CompletableFuture<Held>> waiting = new ArrayDeque<>();

  /// When the present attempt to connect began; null if there is none.
  private @Nullable Long connectsSince;

  private boolean isExchanging;
  private boolean isClosed;

  /// An open connection.
  static final class Held {
    final Session session;
    private final long opened = System.nanoTime();
    private long used = opened;

    private Held(Session session) {
      this.session = session;
    }

    private boolean isOld() {
      return session.isBorrowed() && System.nanoTime() - opened > EXCHANGE;
    }
  }

  Connections(Database database) {
    this.database = database;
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
    var turn = new CompletableFuture<Held>();
    synchronized (this) {
      if (isClosed) {
        throw closed();
      }
      if (!idle.isEmpty()) {
        return idle.removeFirst();
      }
      waiting.add(turn);
      connectIfNeeded();
    }
    try {
      return turn.orTimeout(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS).join();
    } catch (CompletionException failed) {
      synchronized (this) {
        waiting.removeIf(CompletableFuture::isDone);
      }
      switch (failed.getCause()) {
        case TimeoutException _ ->
            throw new SQLTransientConnectionException(
                "The data source has given no connection for " + LONGEST_WAIT.toSeconds() + " s",
                "08001");
        case SQLException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case null, default -> throw failed;
      }
    }
  }

  private IllegalStateException closed() {
    return new IllegalStateException("The store " + database.name() + " is closed");
  }

  /// Called with the lock.
  private void connectIfNeeded() {
    boolean isNeeded =
        (!waiting.isEmpty() && open.size() < database.lanes())
            || (!open.isEmpty() && open.getLast().isOld());
    long now = System.nanoTime();
    if (isNeeded && !isClosed && (connectsSince == null || now - connectsSince > CONNECTING)) {
      start("talma-store-connect", this::connect);
      connectsSince = now;
    }
  }

  private static void start(String name, Runnable task) {
    Thread.ofVirtual().name(name).inheritInheritableThreadLocals(false).start(task);
  }

  private void connect() {
    Held held;
    try {
      held = new Held(database.connect());
    } catch (Throwable failure) { // the callers get it
      failed(failure);
      return;
    }
    synchronized (this) {
      connectsSince = null;
      open.add(held);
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
      waiting.forEach(turn -> turn.completeExceptionally(failure));
      waiting.clear();
    }
  }

  private void exchange() {
    while (true) {
      LockSupport.parkNanos(EXCHANGE / 4);
      synchronized (this) {
        isExchanging = !isClosed && open.stream().anyMatch(each -> each.session.isBorrowed());
        if (!isExchanging) {
          return;
        }
        connectIfNeeded();
      }
      closeSpare();
    }
  }

  /// Called when a call has ended, and has left its connection without a transaction.
  void giveBack(Held held) {
    synchronized (this) {
      held.used = System.nanoTime();
      if (isSpare(held) || !handOver(held)) {
        idle.addFirst(held);
      }
    }
    closeSpare();
  }

  private boolean handOver(Held held) {
    while (!waiting.isEmpty()) {
      if (waiting.remove().complete(held)) {
        return true;
      }
    }
    return false;
  }

  private boolean isSpare(Held held) {
    return isClosed || (held != open.getLast() && held.isOld());
  }

  private void closeSpare() {
    List<Held> spare;
    synchronized (this) {
      spare = idle.stream().filter(this::isSpare).toList();
      forget(spare);
    }
    spare.forEach(Connections::close);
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
    all.forEach(Connections::close); // first: SQLite must have only one connection at a time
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
      waiting.forEach(turn -> turn.completeExceptionally(closed()));
      waiting.clear();
    }
    closeSpare();
  }
}
