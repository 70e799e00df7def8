package dev.talma.durable;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.SocketFactory;
import org.postgresql.ds.PGSimpleDataSource;

/// Notes each round trip of PostgreSQL's driver, which flushes its socket once before it waits.
public final class CountingSockets extends SocketFactory {
  private static final Map<String, List<List<String>>> BY_SCHEMA = new ConcurrentHashMap<>();

  private final List<List<String>> trips;

  /// Called by the driver.
  public CountingSockets(String schema) {
    trips = BY_SCHEMA.get(schema);
  }

  /// {@return gets the stack of each later round trip, with elements like
  /// `StoreBatchExecutor.save`}
  public static List<List<String>> watch(PGSimpleDataSource source) {
    source.setSocketFactory(CountingSockets.class.getName());
    source.setSocketFactoryArg(source.getCurrentSchema());
    return BY_SCHEMA.computeIfAbsent(source.getCurrentSchema(), _ -> new CopyOnWriteArrayList<>());
  }

  @Override
  public Socket createSocket() {
    return new Socket() {
      @Override
      public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
          }

          @Override
          public void flush() throws IOException {
            trips.add(
                StackWalker.getInstance()
                    .walk(frames -> frames.map(CountingSockets::nameOf).toList()));
            out.flush();
          }
        };
      }
    };
  }

  private static String nameOf(StackWalker.StackFrame frame) {
    String type = frame.getClassName();
    return type.substring(type.lastIndexOf('.') + 1) + "." + frame.getMethodName();
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }
}
