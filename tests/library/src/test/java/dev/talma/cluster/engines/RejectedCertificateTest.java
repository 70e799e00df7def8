package dev.talma.cluster.engines;

import static dev.talma.cluster.engines.Nodes.LONG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import dev.talma.cluster.Certificates;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Timing;
import dev.talma.cluster.Tls;
import dev.talma.postgres.FreePort;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A new node has certificates of another authority than the running node.
@Tag("long")
class RejectedCertificateTest {
  @TempDir Path folder;

  private Tls certificates(String authority) throws IOException {
    return Certificates.create(folder.resolve(authority), List.of(Certificates.Node.parse("shop")))
        .getFirst();
  }

  @ParameterizedTest
  @EnumSource
  void newNodeNamesItsAuthorityFileOnce(Nodes.Engine engine) throws Exception {
    Tls former = certificates("former");
    Tls renewed = certificates("renewed");
    int port = FreePort.find();
    ClusterSettings common = ClusterSettings.defaults().withTiming(Timing.local());
    ClusterSettings settings =
        engine == Nodes.Engine.SEEDS
            ? common.withSeeds("127.0.0.1:" + port)
            : common.withPostgres(TestPostgres.newSchema());
    try (var log = new LoggedErrors("dev.talma.cluster", Level.WARN);
        Cluster old =
            Cluster.join(
                _ -> settings.withNode("old").withBind("127.0.0.1", port).withTls(former))) {
      Await.until("the old node is ready", LONG, old::isReady);
      try (Cluster _ = Cluster.join(_ -> settings.withNode("new").withTls(renewed))) {
        // The new node has tried many times when it writes this line.
        Await.until(
            "the new node complains", LONG, () -> !log.all("has not joined a cluster").isEmpty());
        List<String> lines = log.all(renewed.authority().toString());
        assertEquals(1, lines.size(), lines::toString);
      }
    }
  }
}
