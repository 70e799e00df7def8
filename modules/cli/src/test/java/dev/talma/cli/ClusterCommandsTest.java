package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.cluster.Tls;
import dev.talma.support.TestPostgres;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

class ClusterCommandsTest {
  @TempDir Path folder;

  @Test
  @Tag("long")
  void membersOfNamedClusterAreListedOverTls() throws Exception {
    Run.of("cert", folder, "north", "--json").prints("\"name\":\"north\"", "north-key.pem");
    Path certificate = folder.resolve("north.pem");
    Path key = folder.resolve("north-key.pem");
    Path authority = folder.resolve("authority.pem");
    PGSimpleDataSource source = TestPostgres.newSchema();
    String database = "--postgres=" + source.getUrl() + "&user=postgres";
    try (Cluster node =
        Cluster.join(
            c ->
                c.withNode("north")
                    .withClusterName("shop")
                    .withRoles("web")
                    .withPostgres(source)
                    .withTiming(Timing.local())
                    .withTls(Tls.pem(certificate, key, authority)))) {
      assertTrue(node.awaitReady(Duration.ofSeconds(30)));
      Run.of("members", "--seed", node.address(), "--cluster", "shop", "--tls", folder)
          .prints("NAME   ADDRESS", "north  " + node.address() + "  up      100 %  web");
      Run.of(
              "members",
              database,
              "--cluster=shop",
              "--json",
              "--cert",
              certificate,
              "--key",
              key,
              "--ca",
              authority)
          .prints("[{\"name\":\"north\"", "\"status\":\"up\",\"share\":1.0,\"roles\":[\"web\"]}]");
      Run.of("members", database, "--tls", folder).fails(1, "It has [shop]");
    }
  }

  @Test
  void wrongOptionsAreRefusedBeforeAnyConnection() {
    Run.of("members", "--seed", "no address").fails(2, "--seed: ");
    Run.of("members", "--seed", "127.0.0.1:1", "--tls", folder).fails(1, "no certificate in");
    Run.of("members", "--seed", "127.0.0.1:1", "--ca", folder).fails(2, "--cert with --ca");
    Run.of("observe", "--seed", "127.0.0.1:1", "--page", 70_000).fails(2, "--page: ");
    Run.of("cert", folder).fails(2, "Missing required parameter");
  }
}
