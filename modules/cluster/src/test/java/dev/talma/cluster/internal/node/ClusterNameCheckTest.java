package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Certificates;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Tls;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No node of these tests opens a port.
class ClusterNameCheckTest {
  private static final ClusterSettings NAMELESS =
      ClusterSettings.defaults()
          .withNode("staging-1")
          .withBind("0.0.0.0", 0)
          .withSeeds("127.0.0.1:1")
          .withInsecure();

  @Test
  @Tag("C-77")
  void reachableMemberWithSeedsNeedsANameOrTls() {
    String text =
        assertThrows(IllegalArgumentException.class, () -> Cluster.join(_ -> NAMELESS)).toString();
    for (String part : List.of("staging-1", "withClusterName", "set the name \"talma\"")) {
      assertTrue(text.contains(part), text);
    }
  }

  @Test
  @Tag("C-77")
  void nodeThatCannotMergeByAccidentIsAccepted(@TempDir Path folder) throws Exception {
    Tls tls = Certificates.create(folder, List.of(Certificates.Node.parse("nodes"))).getFirst();
    var database =
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (_, _, _) -> null);
    for (ClusterSettings each :
        List.of(
            NAMELESS.withClusterName("shop-staging"),
            NAMELESS.withClusterName("talma"),
            NAMELESS.withTls(tls),
            NAMELESS.withBind("127.0.0.1", 0),
            NAMELESS.withBind("localhost", 0),
            NAMELESS.withPostgres(database),
            NAMELESS.withSeeds(),
            NAMELESS.withClient())) {
      assertDoesNotThrow(() -> ClusterNameCheck.require(each));
    }
  }
}
