package dev.talma.cluster.faults;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// The connections between two nodes. A proxy passes their bytes on, so a test can refuse, reset,
/// silence, delay or stall them.
public final class Link {
  /// The size of the buffer in each direction. A slow link passes on at most this number of bytes
  /// at a time.
  private static final int BUFFER = 256 << 10;

  private static final long LOOK_NANOS = 5_000_000;

  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<String> silent = ConcurrentHashMap.newKeySet();
  private final AtomicLong bytesUntilEvent = new AtomicLong(Long.MAX_VALUE);
  private volatile Runnable event = () -> {};
  private volatile long silentUntil = System.nanoTime();
  private volatile long delay;
  private volatile boolean refuses;

  /// Creates a link without connections.
  public Link() {}

  // --- disturbances

  /// Closes all connections, and closes each new connection at once, as a firewall may do.
  public void refuse() {
    refuses = true;
    reset();
  }

  /// Ends [#refuse()].
  public void accept() {
    refuses = false;
  }

  /// {@return whether there is a connection}
  public boolean isConnected() {
    return !refuses && sockets.stream().anyMatch(socket -> !socket.isClosed());
  }

  /// Closes all connections. The nodes may connect again.
  public void reset() {
    sockets.forEach(Link::close);
    sockets.clear();
  }

  /// Holds back all bytes for the given time, and then sends them.
  ///
  /// @param time the time
  public void stall(Duration time) {
    silentUntil = System.nanoTime() + time.toNanos();
  }

  /// Holds back all bytes from the given nodes until [#heal()]. No node gets an error, as if a
  /// cable were cut.
  ///
  /// @param senders one of the two nodes, or both
  public void silence(String... senders) {
    silent.addAll(List.of(senders));
  }

  /// Delays the bytes in each direction until [#heal()]. If more bytes follow closely, they take up
  /// to twice the given time.
  ///
  /// @param time the shortest delay
  public void slow(Duration time) {
    delay = time.toNanos();
  }

  /// Ends [#silence(String...)] and [#slow(Duration)].
  public void heal() {
    silent.clear();
    delay = 0;
  }

  /// Runs an action when the nodes have sent the given number of further bytes.
  ///
  /// @param bytes the number of bytes
  /// @param action the action
  public void after(long bytes, Runnable action) {
    event = action;
    bytesUntilEvent.set(bytes);
  }

  // --- connections

  /// Passes a connection on to a node. Returns when the connection is closed.
  ///
  /// @param opener the name of the node that has opened the connection
  /// @param in the bytes from this node
  /// @param from the socket of this node
  /// @param target the name of the other node
  /// @param address the address of the other node
  /// @throws IOException if the connection was closed
  public void connect(
      String opener, InputStream in, Socket from, String target, SocketAddress address)
      throws IOException {
    Socket to = new Socket();
    try {
      to.connect(address);
    } catch (IOException e) {
      from.close(); // the node is closed, so the opener has to try again
      return;
    }
    to.setTcpNoDelay(true);
    from.setTcpNoDelay(true);
    sockets.add(from);
    sockets.add(to);
    if (refuses) {
      reset();
      return;
    }
    start(() -> pass(opener, in, to));
    pass(target, to.getInputStream(), from);
    sockets.remove(from);
    sockets.remove(to);
  }

  /// Copies bytes from one socket to another socket, until one of the sockets is closed.
  private void pass(String sender, InputStream from, Socket to) throws IOException {
    byte[] buffer = new byte[BUFFER];
    try (from;
        to) {
      for (int n = read(from, buffer); n >= 0; n = read(from, buffer)) {
        LockSupport.parkNanos(delay);
        awaitSound(sender, to);
        to.getOutputStream().write(buffer, 0, n);
        long before = bytesUntilEvent.getAndAdd(-n);
        if (before > 0 && before <= n) {
          event.run();
        }
      }
      awaitSound(sender, to); // a silent link does not report the end of a connection either
    }
  }

  private static int read(InputStream from, byte[] buffer) {
    try {
      return from.read(buffer);
    } catch (IOException e) {
      return -1; // the sender has closed the connection
    }
  }

  /// Waits until the link passes on the bytes of a node.
  ///
  /// @param sender the name of the node
  /// @param socket if this socket is closed, this method returns at once
  public void awaitSound(String sender, Socket socket) {
    while (!socket.isClosed() && (silent.contains(sender) || System.nanoTime() - silentUntil < 0)) {
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }

  /// Work on a socket.
  public interface Work {
    /// Does the work.
    ///
    /// @throws IOException if the socket was closed
    void run() throws IOException;
  }

  /// Runs work on a socket in a thread of its own. The work ends when the socket is closed.
  ///
  /// @param work the work
  public static void start(Work work) {
    var _ =
        Thread.ofVirtual()
            .start(() -> {
              try {
                work.run();
              } catch (IOException e) {
                // the connection or the proxy was closed
              }
            });
  }

  /// Closes a socket.
  ///
  /// @param socket the socket
  public static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
