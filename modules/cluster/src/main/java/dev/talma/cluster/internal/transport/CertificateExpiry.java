package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Tls;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The lifetime of one certificate on which the connections of a node depend.
///
/// @param subject the name in the certificate
/// @param file the file that contains the certificate
public record CertificateExpiry(String subject, Path file, Instant notBefore, Instant notAfter) {
  private static final Duration MAX_NOTICE = Duration.ofDays(14);
  private static final int PARTS_OF_LIFETIME = 10;

  /// {@return the node's certificate, and each certificate above it, up to its authority} An authority
  /// that has signed none of them is left out, such as the former one during a replacement.
  static List<CertificateExpiry> of(Tls tls, PemFiles files) {
    List<CertificateExpiry> path = new ArrayList<>();
    List<X509Certificate> intermediates = new ArrayList<>(files.chain());
    Optional<X509Certificate> next = Optional.of(intermediates.removeFirst());
    while (next.isPresent()) {
      X509Certificate current = next.get();
      path.add(of(current, tls.certificate()));
      Optional<X509Certificate> authority = signer(current, files.authorities());
      if (authority.isPresent()) {
        path.add(of(authority.get(), tls.authority()));
        break;
      }
      next = signer(current, intermediates);
      next.ifPresent(intermediates::remove);
    }
    return path;
  }

  private static CertificateExpiry of(X509Certificate certificate, Path file) {
    return new CertificateExpiry(
        certificate.getSubjectX500Principal().getName(),
        file,
        certificate.getNotBefore().toInstant(),
        certificate.getNotAfter().toInstant());
  }

  /// An authority can be renewed with its former key. Its newest certificate counts in that case.
  private static Optional<X509Certificate> signer(
      X509Certificate signed, List<X509Certificate> candidates) {
    return candidates.stream()
        .filter(candidate -> hasSigned(candidate, signed))
        .max(Comparator.comparing(X509Certificate::getNotAfter));
  }

  private static boolean hasSigned(X509Certificate signer, X509Certificate signed) {
    try {
      signed.verify(signer.getPublicKey());
      return signed.getIssuerX500Principal().equals(signer.getSubjectX500Principal());
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  /// {@return whether less than 14 days, and less than a tenth of the lifetime, are left} For example,
  /// a certificate of 90 days is due in its last 9 days, and one of an hour in its last 6 minutes.
  public boolean isNear(Instant now) {
    Duration left = Duration.between(now, notAfter);
    Duration share = Duration.between(notBefore, notAfter).dividedBy(PARTS_OF_LIFETIME);
    return left.compareTo(MAX_NOTICE) < 0 && left.compareTo(share) < 0;
  }
}
