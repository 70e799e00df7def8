package dev.talma.cluster.internal.transport;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Certificates;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Tls;
import dev.talma.observation.Problem;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateExpiryTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Certificates.Node NODE = Certificates.Node.parse("shop");

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "P365D, P14D, false",
    "P365D, P13DT23H, true",
    "P90D, P9D, false",
    "P90D, P8DT23H, true",
    "PT1H, PT20M, false",
    "PT1H, PT6M, false",
    "PT1H, PT5M59S, true",
    "PT1H, -PT1S, true"
  })
  void expiryIsNearBelowBothLimits(Duration lifetime, Duration left, boolean isNear) {
    Instant end = Instant.parse("2030-01-01T00:00:00Z");
    var expiry = new CertificateExpiry("CN=shop", folder, end.minus(lifetime), end);
    assertEquals(isNear, expiry.isNear(end.minus(left)));
  }

  @Test
  @Tag("long")
  void onlyTheAuthorityThatHasSignedCounts() throws IOException {
    Tls tls = DevelopmentAuthority.in(folder.resolve("new")).sign(NODE);
    CertificateExpiry signer = CertificateExpiry.of(tls, PemFiles.read(tls)).getLast();
    Path both = DevelopmentAuthority.in(folder.resolve("former")).certificate("authority");
    Files.write(both, Files.readAllBytes(tls.authority()), APPEND);
    Tls during = Tls.pem(tls.certificate(), tls.key(), both);

    List<CertificateExpiry> path = CertificateExpiry.of(during, PemFiles.read(during));

    assertEquals(
        List.of(tls.certificate(), both), path.stream().map(CertificateExpiry::file).toList());
    assertEquals(signer.notAfter(), path.getLast().notAfter());
  }

  @Test
  @Tag("long")
  void renewalEndsTheProblemOfANodeWithoutConnections() throws IOException {
    var authority = DevelopmentAuthority.in(folder);
    Tls renewed = authority.sign(Certificates.Node.parse("renewed"));
    authority.sign(NODE, "-99d", 100);
    Tls tls = Tls.pem(authority.certificate("shop"), authority.key("shop"), renewed.authority());

    try (Cluster node = Cluster.join(c -> c.withNode("shop").withTls(tls))) {
      Problem problem =
          Await.value("the problem", PATIENCE, () -> expiries(node), it -> !it.isEmpty())
              .getFirst();
      assertTrue(problem.detail().contains("CN=shop in " + tls.certificate()), problem.detail());

      Files.copy(renewed.key(), tls.key(), REPLACE_EXISTING);
      Files.copy(renewed.certificate(), tls.certificate(), REPLACE_EXISTING);
      Await.until("the problem has ended", PATIENCE, () -> expiries(node).isEmpty());
    }
  }

  private static List<Problem> expiries(Cluster node) {
    return node.problems().now().stream()
        .filter(it -> it.kind().equals(Problem.Kind.EXPIRING_CERTIFICATE))
        .toList();
  }
}
