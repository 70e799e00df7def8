package dev.talma.actors.blocking;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

/// An obstacle, such as a lock, which blocks actors until [#close()].
@SuppressWarnings("try") // close() waits, so it may be interrupted
abstract class Obstacle implements AutoCloseable {

  /// The kinds of obstacles.
  enum Kind {
    SLEEP(10_000) {
      @Override
      Obstacle raise() {
        return new Sleep();
      }
    },
    LATCH(10_000) {
      @Override
      Obstacle raise() {
        return new Latch();
      }
    },
    LOCK(10_000) {
      @Override
      Obstacle raise() {
        return new Lock();
      }
    },
    MONITOR(10_000) {
      @Override
      Obstacle raise() throws InterruptedException {
        return new Monitor();
      }
    },
    OBJECT_WAIT(10_000) {
      @Override
      Obstacle raise() {
        return new ObjectWait();
      }
    },
    QUEUE(10_000) {
      @Override
      Obstacle raise() {
        return new Queue();
      }
    },
    FUTURE(10_000) {
      @Override
      Obstacle raise() {
        return new Future();
      }
    },
    /// Blocks only 400 actors, because each blocked actor needs two file descriptors.
    SOCKET(400) {
      @Override
      Obstacle raise() throws IOException {
        return new Sockets(crowd);
      }
    },
    /// Blocks only 30 actors, because these actors can block carrier threads in the operating
    /// system. The JDK then adds further carrier threads, but only up to 256.
    FILE_LOCK(30) {
      @Override
      Obstacle raise() throws Exception {
        return new FileLocks();
      }
    };

    /// The number of actors that the test blocks.
    final int crowd;

    Kind(int crowd) {
      this.crowd = crowd;
    }

    abstract Obstacle raise() throws Exception;
  }

  /// Blocks the calling thread until [#close()].
  ///
  /// @param who the number of the caller; no two callers have the same number
  abstract void run(int who) throws Exception;

  /// Removes the obstacle.
  @Override
  public abstract void close() throws Exception;

  private static final class Sleep extends Obstacle {
    private volatile boolean open;

    @Override
    void run(int who) throws InterruptedException {
      while (!open) {
        Thread.sleep(Duration.ofMillis(100));
      }
    }

    @Override
    public void close() {
      open = true;
    }
  }

  private static final class Latch extends Obstacle {
    private final CountDownLatch latch = new CountDownLatch(1);

    @Override
    void run(int who) throws InterruptedException {
      latch.await();
    }

    @Override
    public void close() {
      latch.countDown();
    }
  }

  private static final class Lock extends Obstacle {
    private final ReentrantLock lock = new ReentrantLock();

    Lock() {
      lock.lock();
    }

    @Override
    @SuppressWarnings("LockNotBeforeTry") // the caller only waits for the lock
    void run(int who) {
      lock.lock();
      lock.unlock();
    }

    @Override
    public void close() {
      lock.unlock();
    }
  }

  /// A monitor that another thread holds. A thread holds a monitor only during a `synchronized`
  /// block, so this obstacle needs a thread of its own.
  private static final class Monitor extends Obstacle {
    private final Object monitor = new Object();
    private final CountDownLatch end = new CountDownLatch(1);
    private int passed;

    Monitor() throws InterruptedException {
      CountDownLatch held = new CountDownLatch(1);
      Thread.ofPlatform()
          .start(() -> {
            synchronized (monitor) {
              held.countDown();
              try {
                end.await();
              } catch (InterruptedException e) {
                throw new AssertionError(e);
              }
            }
          });
      held.await();
    }

    @Override
    void run(int who) {
      synchronized (monitor) {
        passed++;
      }
    }

    @Override
    public void close() {
      end.countDown();
    }
  }

  private static final class ObjectWait extends Obstacle {
    private boolean open;

    @Override
    synchronized void run(int who) throws InterruptedException {
      while (!open) {
        wait();
      }
    }

    @Override
    public synchronized void close() {
      open = true;
      notifyAll();
    }
  }

  private static final class Queue extends Obstacle {
    private final LinkedBlockingQueue<String> queue = new LinkedBlockingQueue<>();

    @Override
    void run(int who) throws InterruptedException {
      queue.put(queue.take());
    }

    @Override
    public void close() {
      queue.add("go on");
    }
  }

  private static final class Future extends Obstacle {
    private final CompletableFuture<String> future = new CompletableFuture<>();

    @Override
    void run(int who) {
      String _ = future.join();
    }

    @Override
    public void close() {
      future.complete("go on");
    }
  }

  /// Connections without any data. The test accepts all connections before it closes any
  /// connection, because the operating system resets connections that were not accepted.
  private static final class Sockets extends Obstacle {
    private final ServerSocket server =
        new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
    private final List<Socket> accepted = new ArrayList<>();
    private final Semaphore allAccepted = new Semaphore(0);

    Sockets(int crowd) throws IOException {
      Thread.ofVirtual().start(() -> accept(crowd));
    }

    private void accept(int crowd) {
      try {
        while (accepted.size() < crowd) {
          accepted.add(server.accept());
        }
        allAccepted.release();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    void run(int who) throws IOException {
      try (var socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
        int _ = socket.getInputStream().read();
      }
    }

    @Override
    public void close() throws IOException, InterruptedException {
      allAccepted.acquire();
      server.close();
      for (Socket each : accepted) {
        each.close();
      }
    }
  }

  /// Locks of a file that another process holds.
  private static final class FileLocks extends Obstacle {
    private final LockedFile file = LockedFile.create();

    FileLocks() throws Exception {}

    @Override
    void run(int who) throws IOException {
      file.lock(who);
    }

    @Override
    public void close() throws Exception {
      file.close();
    }
  }
}
