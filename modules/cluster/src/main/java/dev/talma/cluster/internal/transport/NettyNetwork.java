package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;

/// Implements the network with TCP and the library Netty.
public final class NettyNetwork implements Network {
  /// The size of the operating system's buffers for a connection, in bytes. A ping has to wait
  /// behind all bytes in the buffers of the operating system. By default, the buffers can grow to
  /// several MiB, and a busy node needs seconds to read so many bytes.
  static final int SOCKET_BUFFER = 256 * 1024;

  /// Writing to a connection pauses if its buffer has more than 512 KiB, and continues below 256
  /// KiB.
  static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(256 << 10, 512 << 10);

  private static final long CLOSE_SECONDS = 2;

  private final SessionContext scope;
  private final Acceptor acceptor;
  private final Connector connector;
  private final EventLoopGroup loops;
  private final ListeningPort port;
  private final AtomicBoolean closed = new AtomicBoolean();

  private NettyNetwork(
      SessionContext scope,
      Acceptor acceptor,
      Connector connector,
      EventLoopGroup loops,
      ListeningPort port) {
    this.scope = scope;
    this.acceptor = acceptor;
    this.connector = connector;
    this.loops = loops;
    this.port = port;
  }

  /// Starts to accept connections. {@return the network}
  ///
  /// @param settings the settings
  /// @param self the identity of this node
  /// @param handshakeData returns further data for a peer, in the given version of the protocol; at
  ///   most 4 MiB. It must not block; the peer gets them from [Session#handshakeData()]
  /// @param listener gets all events
  /// @throws IOException if the node cannot listen at its address, or the certificates cannot be
  ///   used
  /// @throws IllegalArgumentException if the settings do not allow this address without TLS
  public static NettyNetwork start(
      NetworkSettings settings,
      NodeId self,
      IntFunction<byte[]> handshakeData,
      SessionListener listener)
      throws IOException {
    int length = handshakeData.apply(settings.versions().newest()).length;
    if (length > WireFormat.MAX_HANDSHAKE_DATA) {
      throw new IllegalArgumentException(
          "A greeting has at most 4 MiB, but this one has " + length + " bytes");
    }
    InetSocketAddress bind = settings.bindAddress();
    settings.secret().prepare();
    Optional<TlsHandlerFactory> tls = settings.tls().map(t -> new TlsHandlerFactory(t, settings));
    EventLoopGroup loops = EventLoops.take();
    try {
      return listen(settings, self, handshakeData, listener, bind, tls, loops);
    } catch (IOException | RuntimeException e) {
      EventLoops.giveBack();
      throw e;
    }
  }

  private static NettyNetwork listen(
      NetworkSettings settings,
      NodeId self,
      IntFunction<byte[]> handshakeData,
      SessionListener listener,
      InetSocketAddress bind,
      Optional<TlsHandlerFactory> tls,
      EventLoopGroup loops)
      throws IOException {
    // The hello frame contains the port, which is known only after the bind. So new connections
    // wait until the port is known.
    var known = new CompletableFuture<Acceptor>();
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channelFactory((ChannelFactory<ListeningPort>) ListeningPort::new)
            .option(ChannelOption.SO_BACKLOG, 256)
            .option(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.TCP_NODELAY, true)
            // accepted connections inherit this size
            .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER)
            .childOption(ChannelOption.SO_SNDBUF, SOCKET_BUFFER)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    known.join().accept(channel);
                  }
                })
            .bind(bind)
            .awaitUninterruptibly();
    Throwable cause = bound.cause();
    if (cause != null) {
      throw new IOException(
          "Cannot listen on "
              + settings.bind()
              + ": "
              + ConnectionOperations.reason(cause)
              + advice(cause),
          cause);
    }
    var port = (ListeningPort) bound.channel();
    try {
      Address address = settings.reachedAt(port.localAddress().getPort());
      var hello =
          new Hello(
              settings.versions(), settings.cluster(), self, address, settings.limits().maxFrame());
      var scope =
          new SessionContext(
              settings,
              tls,
              hello,
              handshakeData,
              new SessionRegistry(self),
              listener,
              new ThrottledErrorLog(),
              new LongAdder());
      var acceptor = new Acceptor(scope);
      known.complete(acceptor);
      port.config().setAutoRead(true);
      return new NettyNetwork(scope, acceptor, new Connector(scope, loops), loops, port);
    } catch (RuntimeException e) {
      var _ = port.close();
      throw e;
    }
  }

  private static String advice(Throwable cause) {
    return String.valueOf(cause.getMessage()).contains("assign requested address")
        ? ". It is no address of this machine; bind one that is, or 0.0.0.0, and say with"
            + " withAdvertised(host, port) where others reach it"
        : ". Another process may have the port; choose another, or 0 for any";
  }

  @Override
  public NodeId self() {
    return scope.self().node();
  }

  @Override
  public Address address() {
    return scope.self().address();
  }

  @Override
  public boolean listensAt(InetSocketAddress there) {
    InetSocketAddress bound = port.localAddress();
    if (bound == null || bound.getPort() != there.getPort()) {
      return false;
    }
    InetAddress ip = there.getAddress();
    try {
      return bound.getAddress().isAnyLocalAddress()
          ? ip.isLoopbackAddress()
              || ip.isAnyLocalAddress()
              || NetworkInterface.getByInetAddress(ip) != null
          : bound.getAddress().equals(ip);
    } catch (SocketException e) {
      return false; // the interfaces cannot be listed, so only the advertised address counts
    }
  }

  @Override
  public Optional<Session> session(NodeId peer) {
    return scope.sessionRegistry().find(peer).map(session -> session);
  }

  @Override
  public CompletableFuture<Session> connect(Address to) {
    return connect(new Connector.Way(to, Optional.empty()), true);
  }

  @Override
  public CompletableFuture<Session> connectDirectly(Address to) {
    return connect(new Connector.Way(to, Optional.empty()), false);
  }

  @Override
  public CompletableFuture<Session> connect(Address to, Address relay) {
    return connect(new Connector.Way(to, Optional.of(relay)), true);
  }

  @Override
  public CompletableFuture<Session> connectAs(Address to, String host) {
    return connect(new Connector.Way(to, Optional.empty(), host), true);
  }

  /// {@return the node that answers a new connection to an address} A present session with that
  /// node stays.
  public CompletableFuture<NodeId> identify(Address at) {
    return connector.connect(new Connector.Way(at, Optional.empty())).thenApply(Session::peer);
  }

  /// @param mayBeRelayed whether a relayed session suffices if there is one
  private CompletableFuture<Session> connect(Connector.Way way, boolean mayBeRelayed) {
    if (closed.get()) {
      return CompletableFuture.failedFuture(
          new IOException("No session with " + way + ": this node is shutting down"));
    }
    return scope
        .sessionRegistry()
        .find(way.to())
        .filter(session -> mayBeRelayed || !session.isRelayed())
        .map(session -> CompletableFuture.<Session>completedFuture(session))
        .orElseGet(() -> connector.connect(way));
  }

  /// {@return the certificates on which new connections depend; empty without TLS}
  public List<CertificateExpiry> certificates() {
    return scope.tls().map(TlsHandlerFactory::certificates).orElse(List.of());
  }

  /// Reads the certificate files again, without waiting. {@return completes when that is done, or
  /// if the disk hangs}
  public CompletableFuture<Boolean> reloadCertificates() {
    return scope
        .tls()
        .map(TlsHandlerFactory::refresh)
        .orElse(CompletableFuture.completedFuture(true));
  }

  /// {@return how many pings, pongs and frames of [Session.TrafficClass#CONTROL] this node has
  /// sent}
  public long controlFrames() {
    return scope.controlFrames().sum();
  }

  Acceptor acceptor() {
    return acceptor;
  }

  @Override
  public long waiting() {
    return scope.sessionRegistry().all().stream().mapToLong(TcpSession::waiting).sum();
  }

  @Override
  public void cutOff() {
    for (TcpSession session : scope.sessionRegistry().close()) {
      session.giveUp(self() + " is cut off");
    }
    acceptor.connectionRelay().close();
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    List<TcpSession> sessions = scope.sessionRegistry().close();
    CompletableFuture<Void> portFree = port.release();
    acceptor.connectionRelay().close();
    for (TcpSession session : sessions) {
      session.close(self() + " is shutting down");
    }
    if (!onEventLoop()) {

      try {
        CompletableFuture.allOf(
                sessions.stream().map(TcpSession::whenEnded).toArray(CompletableFuture<?>[]::new))
            .thenCompose(_ -> portFree)
            .orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
            .join();
      } catch (CompletionException e) {
        ThrottledErrorLog.aside(
            "Some connections were still open when their network was closed: {}", e);
      }
    }
    EventLoops.giveBack();
  }

  private boolean onEventLoop() {
    for (EventExecutor loop : loops) {
      if (loop.inEventLoop()) {
        return true;
      }
    }
    return false;
  }
}
