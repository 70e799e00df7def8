package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.cluster.Tls;
import dev.talma.observer.tables.ActorTables;
import dev.talma.observer.tables.NodeTables;
import dev.talma.support.TestPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        Cluster.join(c ->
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
  @Tag("long")
  void actorsOfARunningNodeAreListed() throws Exception {
    try (Cluster node = Cluster.join(c -> c.withNode("north").withTiming(Timing.local()))) {
      assertTrue(node.awaitReady(Duration.ofSeconds(30)));
      Actor<String> room =
          Actor.stateful(() -> List.of("one", "two", "three"), (lines, _, _) -> lines);
      node.spawn("room", room);
      Run.of("actors", "--seed", node.address(), "--seconds", 2)
          .prints("types:", "ClusterCommandsTest", "largest:", "/room  north  state  3");
      Run.of("actors", "--seed", node.address(), "--seconds", 2, "--json")
          .prints("{\"actor\":\"/room\",\"node\":\"north\",\"field\":\"state\",\"elements\":3,");
    }
  }

  @Test
  void tablesOfActorsHaveTheGrowthAndSayWhichNodeHasNoData() {
    ResultFields tables = ActorsCommand.tables(nodesWithRooms(10), nodesWithRooms(25));
    assertEquals(
        """
        {"types":[{"type":"room","node":"new","actors":25,"growth":15.0,"rate":2.5,"handlers":{"Room":1}}],\
        "busiest":[{"actor":"/room:a","node":"new","busy":0.9,"computing":0.5,"rate":2.5,"handler":"Room"}],\
        "largest":[],"unknown":[{"node":"silent","reason":"no data: No answer"}]}\
        """,
        JsonOutput.of(tables));
  }

  private static Map<String, NodeTables> nodesWithRooms(int rooms) {
    var tables =
        new ActorTables(
            List.of(new ActorTables.OfType("room", rooms, Map.of("Room", 1), Optional.of(2.5))),
            false,
            Optional.of(List.of(new ActorTables.Busy("/room:a", "Room", 2.5, 0.9, 0.5))),
            List.of());
    return Map.of(
        "new", new NodeTables(Optional.of(tables), ""),
        "silent", new NodeTables(Optional.empty(), "No answer"));
  }

  @Test
  void wrongOptionsAreRefusedBeforeAnyConnection() {
    Run.of("members", "--seed", "no address").fails(2, "--seed: ");
    Run.of("members", "--seed", "127.0.0.1:1", "--tls", folder).fails(1, "no certificate in");
    Run.of("members", "--seed", "127.0.0.1:1", "--ca", folder).fails(2, "--cert with --ca");
    Run.of("observe", "--seed", "127.0.0.1:1", "--page", 70_000).fails(2, "--page: ");
    Run.of("actors", "--seed", "127.0.0.1:1", "--seconds", 1).fails(2, "--seconds: ");
    Run.of("cert", folder).fails(2, "Missing required parameter");
  }
}
