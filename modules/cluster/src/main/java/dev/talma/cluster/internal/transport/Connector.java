package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.internal.transport.Handshake.Outcome;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/// Opens sessions. This class looks up the host name, and tries the IP addresses in order. If a
/// session with the same node begins over another connection at the same time, this class waits for
/// that session. Only one attempt for each [Way] runs at a time. Calls of [#connect(Way)] during
/// the attempt get the result of the same attempt.
final class Connector {
  /// How long to wait for a session that begins over another connection, before this node tries
  /// again.
  private static final long PATIENCE = TimeUnit.MILLISECONDS.toNanos(250);

  /// How often this node waits for a session that begins over another connection.
  private static final int TRIES = 20;

  /// How much longer than its handshake an attempt may take.
  private static final long EXTRA_SECONDS = 60;

  private static final Duration SILENCE = NetworkSettings.TIMES.handshake();

  /// A way to a node.
  ///
  /// @param to the address of the node
  /// @param relay the address of the node that forwards the connection; empty for a direct
  ///   connection
  /// @param host the name that the certificate at the [first][#first()] address must have
  record Way(Address to, Optional<Address> relay, String host) {
    Way(Address to, Optional<Address> relay) {
      this(to, relay, relay.orElse(to).host());
    }

    /// {@return the address to which this node connects}
    Address first() {
      return relay.orElse(to);
    }

    @Override
    public String toString() {
      return to + relay.map(by -> " through " + by).orElse("");
    }
  }

  private final SessionContext scope;
  private final EventLoopGroup loops;
  private final ConcurrentHashMap<Way, CompletableFuture<Session>> attempts =
      new ConcurrentHashMap<>();

  Connector(SessionContext scope, EventLoopGroup loops) {
    this.scope = scope;
    this.loops = loops;
  }

  CompletableFuture<Session> connect(Way way) {
    var mine = new CompletableFuture<Session>();
    CompletableFuture<Session> running = attempts.putIfAbsent(way, mine);
    if (running != null) {
      return running.copy(); // a copy, so that a caller can cancel it without affecting others
    }
    // The look-up of a host name blocks, so it runs on a separate thread.
    try {
      Thread.ofVirtual().name("talma-connect-" + way.to()).start(() -> run(way, mine));
    } catch (Throwable noThread) { // for example, the heap is full
      attempts.remove(way, mine);
      mine.completeExceptionally(noThread);
    }
    return mine.copy();
  }

  private void run(Way way, CompletableFuture<Session> result) {
    try {
      scope.tls().ifPresent(tls -> tls.refresh().join());
      TcpSession session = open(way);
      attempts.remove(way, result);
      result.complete(session);
    } catch (VersionMisfitException e) {
      attempts.remove(way, result);
      result.completeExceptionally(e);
    } catch (TlsRejectedException e) {
      attempts.remove(way, result);
      result.completeExceptionally(
          new TlsRejectedException("No session with " + way + ": " + e.getMessage()));
    } catch (ConnectException e) {
      attempts.remove(way, result);
      result.completeExceptionally(
          new ConnectException("No session with " + way + ": " + e.getMessage()));
    } catch (Throwable e) { // without a result, no later attempt could begin
      attempts.remove(way, result);
      // A RuntimeException means that the network was closed meanwhile, so its threads have ended.
      String why = e instanceof IOException ? e.getMessage() : e.toString();
      result.completeExceptionally(new IOException("No session with " + way + ": " + why, e));
    }
  }

  private TcpSession open(Way way) throws IOException, InterruptedException {
    List<String> failures = new ArrayList<>();
    List<InetAddress> ips = scope.settings().allowed(way.first());
    int refused = 0;
    boolean hasTlsFailed = false;
    for (InetAddress ip : ips) {
      switch (open(way, ip)) {
        case Outcome.Made(TcpSession session) -> {
          return session;
        }
        case Outcome.Elsewhere(Hello peer) ->
            failures.add(
                "%s: %s has a session with this node, or says so, but none came about"
                    .formatted(ip.getHostAddress(), peer.node()));
        case Outcome.Failed(HandshakeRejection kind, String why) -> {
          if (kind == HandshakeRejection.VERSION) {
            throw new VersionMisfitException(why);
          }
          refused += kind == HandshakeRejection.NOBODY_LISTENS ? 1 : 0;
          hasTlsFailed |= kind.concernsSecurity();
          failures.add(ip.getHostAddress() + ": " + why);
        }
      }
    }
    String why = String.join("; ", failures);
    if (hasTlsFailed) {
      throw new TlsRejectedException(why);
    }
    throw refused == ips.size() ? new ConnectException(why) : new IOException(why);
  }

  private Outcome open(Way way, InetAddress ip) throws InterruptedException {
    Outcome outcome = attempt(way, ip);
    for (int i = 0; i < TRIES && outcome instanceof Outcome.Elsewhere(Hello peer); i++) {
      Optional<TcpSession> session = scope.sessionRegistry().await(peer.node(), PATIENCE);
      outcome = session.isPresent() ? new Outcome.Made(session.get()) : attempt(way, ip);
    }
    return outcome;
  }

  /// A handshake may take a whole lease, but a proxy that accepts a connection and then stays silent
  /// must not cost that much time. So a further connection begins whenever nothing has arrived for
  /// [#SILENCE], and the first outcome counts. If two connections succeed, the leader keeps one.
  private Outcome attempt(Way way, InetAddress ip) throws InterruptedException {
    var outcome = new CompletableFuture<Outcome>();
    // The handshake has a time limit of its own. But its timer ends when the network is closed.
    Duration handshake = scope.settings().times().handshake();
    var _ = outcome.orTimeout(handshake.toSeconds() + EXTRA_SECONDS, TimeUnit.SECONDS);
    var hasHeard = new AtomicBoolean();
    long begin = System.nanoTime();
    begin(way, ip, outcome, hasHeard);
    while (handshake.minusNanos(System.nanoTime() - begin).compareTo(SILENCE) > 0
        && !isDoneWithin(outcome, SILENCE)) {
      if (!hasHeard.getAndSet(false)) {
        begin(way, ip, outcome, hasHeard);
      }
    }
    return outcome.join();
  }

  private static boolean isDoneWithin(CompletableFuture<Outcome> outcome, Duration time)
      throws InterruptedException {
    try {
      var _ = outcome.get(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException _) {
      // the caller gets a failure from the future itself
    }
    return outcome.isDone();
  }

  /// @param hasHeard is set whenever bytes arrive
  private void begin(
      Way way, InetAddress ip, CompletableFuture<Outcome> outcome, AtomicBoolean hasHeard) {
    requireOpen();
    var _ =
        ConnectionOperations.bootstrap(loops, scope.settings())
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    var handshake = new Handshake(scope, channel, Optional.of(way), outcome);
                    channel.pipeline().addLast(new ProgressFlag(outcome, hasHeard));
                    scope
                        .tls()
                        .ifPresent(tls ->
                            channel
                                .pipeline()
                                .addLast(tls.client(new Address(way.host(), way.first().port()))));
                    channel.pipeline().addLast(handshake.reader());
                  }
                })
            .connect(new InetSocketAddress(ip, way.first().port()))
            .addListener(done -> {
              if (!done.isSuccess()) {
                String why = ConnectionOperations.reason(done.cause());
                outcome.complete(new Outcome.Failed(kind(done.cause()), why));
              }
            });
    requireOpen(); // an event loop that has ended calls no listener
  }

  private void requireOpen() {
    if (loops.isShuttingDown()) {
      throw new IllegalStateException("the network is closed");
    }
  }

  /// Sets a flag when bytes arrive, until the attempt has its outcome.
  private static final class ProgressFlag extends ChannelInboundHandlerAdapter {
    private final CompletableFuture<Outcome> outcome;
    private final AtomicBoolean hasHeard;

    ProgressFlag(CompletableFuture<Outcome> outcome, AtomicBoolean hasHeard) {
      this.outcome = outcome;
      this.hasHeard = hasHeard;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      hasHeard.set(true);
      if (outcome.isDone()) {
        context.pipeline().remove(this);
      }
      context.fireChannelRead(bytes);
    }
  }

  /// {@return why a TCP connection could not be opened}
  private static HandshakeRejection kind(Throwable cause) {
    return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException)
        ? HandshakeRejection.NOBODY_LISTENS
        : HandshakeRejection.BROKEN_OFF;
  }
}
