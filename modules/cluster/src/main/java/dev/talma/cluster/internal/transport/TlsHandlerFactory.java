package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.Tls;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/// Creates the TLS handlers of new connections. If the certificate files have changed, this class
/// reads them again. The handlers use only TLS 1.3, and require a certificate from both nodes.
final class TlsHandlerFactory {
  /// The longest wait of a new connection for the files.
  private static final long MAX_DISK_MILLIS = 750;

  private final Tls tls;
  private final NetworkSettings settings;
  private final ThrottledErrorLog errorLog = new ThrottledErrorLog();
  private volatile Contexts contexts;

  // The lock of this object guards these fields.
  private boolean isReading;
  private CompletableFuture<Boolean> refreshed = CompletableFuture.completedFuture(true);

  /// @param files the contents of the files from which the contexts were made
  private record Contexts(
      SslContext server, SslContext client, PemFiles files, List<CertificateExpiry> expiries) {}

  TlsHandlerFactory(Tls tls, NetworkSettings settings) {
    this.tls = tls;
    this.settings = settings;
    this.contexts = contexts(tls, PemFiles.read(tls));
  }

  List<CertificateExpiry> certificates() {
    return contexts.expiries();
  }

  SslHandler server() {
    return handler(contexts.server().newHandler(ByteBufAllocator.DEFAULT));
  }

  SslHandler client(Address to) {
    SslContext context = contexts.client();
    return handler(context.newHandler(ByteBufAllocator.DEFAULT, to.host(), to.port()));
  }

  private SslHandler handler(SslHandler handler) {
    handler.setHandshakeTimeoutMillis(settings.times().handshake().toMillis());
    handler.setWrapDataSize(0); // FrameWriter has combined small frames already
    return handler;
  }

  /// Reads the files on a thread of its own, because a slow disk must not stop an event loop.
  /// {@return completes when a new connection can begin, with the former certificates if the disk hangs}
  synchronized CompletableFuture<Boolean> refresh() {
    if (!isReading) {
      var disk = new CompletableFuture<Boolean>();
      var done = new CompletableFuture<Boolean>();
      Thread _ =
          Thread.ofPlatform().daemon().name("talma-certificates").start(() -> read(disk, done));
      isReading = true;
      refreshed =
          disk.completeOnTimeout(
                  false,
                  Math.min(settings.times().handshake().toMillis() / 4, MAX_DISK_MILLIS),
                  TimeUnit.MILLISECONDS)
              .thenCompose(hasAnswered -> hasAnswered ? done : disk);
    }
    return refreshed;
  }

  /// @param disk completes when the files are read; their checks have no time limit
  private void read(CompletableFuture<Boolean> disk, CompletableFuture<Boolean> done) {
    try {
      PemFiles now = PemFiles.read(tls);
      disk.complete(true);
      if (!now.equals(contexts.files())) {
        now.check(tls);
        contexts = contexts(tls, now);
      }
    } catch (IllegalArgumentException e) {
      // The files may be incomplete because they are being replaced. The next connection reads them
      // again.
      errorLog.about(
          tls.certificate(),
          "renewal",
          "The certificate files have changed, but cannot be used, so this node still uses the"
              + " former certificates: "
              + e.getMessage());
    } finally {
      synchronized (this) {
        isReading = false;
      }
      disk.complete(true);
      done.complete(true);
    }
  }

  private static Contexts contexts(Tls tls, PemFiles files) {
    var server = SslContextBuilder.forServer(files.key(), files.chain());
    var client = SslContextBuilder.forClient().keyManager(files.key(), files.chain());
    client.endpointIdentificationAlgorithm(tls.verifiesHostNames() ? "HTTPS" : null);
    try {
      return new Contexts(
          context(server, files), context(client, files), files, CertificateExpiry.of(tls, files));
    } catch (SSLException e) {
      throw new IllegalArgumentException("The certificates cannot be used: " + e.getMessage(), e);
    }
  }

  private static SslContext context(SslContextBuilder builder, PemFiles files) throws SSLException {
    return builder
        .sslProvider(SslProvider.JDK)
        .trustManager(files.authorities())
        .clientAuth(ClientAuth.REQUIRE)
        .protocols("TLSv1.3")
        // If TLS resumes a session, it does not check the certificate again. So sessions expire
        // after 1 s, and each connection checks the certificates.
        .sessionTimeout(1)
        .build();
  }
}
