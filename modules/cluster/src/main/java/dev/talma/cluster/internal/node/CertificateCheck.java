package dev.talma.cluster.internal.node;

import dev.talma.cluster.internal.transport.CertificateExpiry;
import dev.talma.cluster.internal.transport.NettyNetwork;
import dev.talma.observation.Problem.Kind;
import dev.talma.observation.Problems;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/// Reports the problem [Kind#EXPIRING_CERTIFICATE]. Open connections outlive their certificates, so
/// nothing else would show the expiry before the next node fails to start.
///
/// *Threading*: the thread of the node's checks calls [#run()].
record CertificateCheck(NettyNetwork network, Problems problems) {
  static final long PERIOD_SECONDS = 5;

  /// A node without new connections has not seen renewed files yet, so it reads them before it reports.
  void run() {
    if (firstToExpire(Instant.now()).isPresent()) {
      var _ = network.reloadCertificates().thenRun(this::report);
    } else {
      problems.clear(Kind.EXPIRING_CERTIFICATE, "");
    }
  }

  private void report() {
    Instant now = Instant.now();
    firstToExpire(now)
        .ifPresentOrElse(
            first -> problems.report(Kind.EXPIRING_CERTIFICATE, "", detail(first, now)),
            () -> problems.clear(Kind.EXPIRING_CERTIFICATE, ""));
  }

  private Optional<CertificateExpiry> firstToExpire(Instant now) {
    return network.certificates().stream()
        .filter(each -> each.isNear(now))
        .min(Comparator.comparing(CertificateExpiry::notAfter));
  }

  private static String detail(CertificateExpiry first, Instant now) {
    return ("The certificate of %s in %s %s at %s. After that time, nodes that depend on it may fail"
            + " to start or to connect")
        .formatted(
            first.subject(),
            first.file(),
            now.isAfter(first.notAfter()) ? "has expired" : "expires",
            first.notAfter());
  }
}
