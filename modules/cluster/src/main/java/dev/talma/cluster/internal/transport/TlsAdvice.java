package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Tls;
import dev.talma.plumbing.Causes;
import java.util.stream.Collectors;

/// Finds out what to do when TLS has failed. The exception of the JDK only says what is wrong with
/// a certificate. This class adds which file contains the certificate, and on which node the file
/// is.
final class TlsAdvice {
  private static final int DEEPEST = 20;

  private static final String SAME =
      "Both sides need a certificate that one authority has signed, and the certificate of that"
          + " authority as their authority file; `./talma cert DIR NAME NAME` makes all for"
          + " development";

  private TlsAdvice() {}

  /// {@return a sentence that says what to do}
  ///
  /// @param failure the exception of TLS
  /// @param tls the files of this node
  static String of(Throwable failure, Tls tls) {
    String said =
        Causes.of(failure)
            .limit(DEEPEST)
            .map(Throwable::toString)
            .collect(Collectors.joining("; "));
    if (said.contains("CertificateExpiredException")) {
      return "The certificate of the other side, or of its authority, has expired: renew it there;"
          + " a node reads its files again when they change";
    }
    if (said.contains("CertificateNotYetValidException")) {
      return "The certificate of the other side is not valid yet: compare the clocks of the two"
          + " machines";
    }
    if (said.contains("subject alternative") || said.contains("No name matching")) {
      return "The certificate of the other side does not name the host that was connected to. Have"
          + " it signed for that host (`./talma cert DIR NAME=HOST,HOST` for development), or do"
          + " without verifyingHostNames()";
    }
    if (said.contains("usage")) {
      return "The certificate of the other side restricts its use: it has to allow both a server"
          + " and a client";
    }
    if (said.contains("Empty client certificate chain")) {
      return "The other side has shown no certificate. " + SAME;
    }
    boolean alert = said.contains("fatal alert");
    if (alert && (said.contains("certificate") || said.contains("unknown_ca"))) {
      return "The other side does not accept the certificate in "
          + tls.certificate()
          + ": it trusts another authority, or the certificate has expired; its log says which. "
          + SAME;
    }
    if (!alert && said.contains("ertPath")) {
      return "The certificate of the other side was not signed by the authority in "
          + tls.authority()
          + ". "
          + SAME;
    }
    return SAME;
  }
}
