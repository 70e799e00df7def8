package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.Tls;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import javax.net.ssl.SSLException;

/// Creates the TLS handlers of new connections. If the certificate files have changed, this class
/// reads them again. The handlers use only TLS 1.3, and require a certificate from both nodes.
final class TlsSource {
  private final Tls tls;
  private final NetworkSettings settings;
  private final Complaints complaints = new Complaints();
  private Contexts contexts;

  /// @param files the contents of the files from which the contexts were made
  private record Contexts(SslContext server, SslContext client, PemFiles files) {}

  TlsSource(Tls tls, NetworkSettings settings) {
    this.tls = tls;
    this.settings = settings;
    this.contexts = contexts(tls, PemFiles.read(tls));
  }

  SslHandler server() {
    return handler(current().server().newHandler(ByteBufAllocator.DEFAULT));
  }

  SslHandler client(Address to) {
    SslContext context = current().client();
    return handler(context.newHandler(ByteBufAllocator.DEFAULT, to.host(), to.port()));
  }

  private SslHandler handler(SslHandler handler) {
    handler.setHandshakeTimeoutMillis(settings.times().handshake().toMillis());
    handler.setWrapDataSize(0); // Sender has combined small frames already
    return handler;
  }

  private synchronized Contexts current() {
    try {
      PemFiles now = PemFiles.read(tls);
      if (!now.equals(contexts.files())) {
        now.check(tls);
        contexts = contexts(tls, now);
      }
    } catch (IllegalArgumentException e) {
      // The files may be incomplete because they are being replaced. The next connection reads them
      // again.
      complaints.about(
          tls.certificate(),
          "renewal",
          "The certificate files have changed, but cannot be used, so this node still uses the"
              + " former certificates: "
              + e.getMessage());
    }
    return contexts;
  }

  private static Contexts contexts(Tls tls, PemFiles files) {
    var server = SslContextBuilder.forServer(files.key(), files.chain());
    var client = SslContextBuilder.forClient().keyManager(files.key(), files.chain());
    client.endpointIdentificationAlgorithm(tls.verifiesHostNames() ? "HTTPS" : null);
    try {
      return new Contexts(context(server, files), context(client, files), files);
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
