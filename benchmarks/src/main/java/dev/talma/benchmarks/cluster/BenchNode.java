package dev.talma.benchmarks.cluster;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Timing;
import dev.talma.store.Stores;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.postgresql.ds.PGSimpleDataSource;

/// A node in a process of its own, which answers lines on its standard input. It ends with that
/// input. The line `members N` is answered when the node is one of exactly N members, and reaches
/// them.
public final class BenchNode {
  static final Duration PATIENCE = Duration.ofMinutes(5);

  /// Changes the state of an actor, and asks for the name of its node.
  record Visit() implements Request<Visit, String> {}

  static final ActorType<Visit> COUNTER =
      ActorType.of(
              "counter",
              Visit.class,
              () ->
                  Actor.<Visit, Integer>stateful(
                      () -> 0,
                      (count, visit, ctx) -> {
                        ctx.reply(visit, ctx.system().name());
                        return count + 1;
                      }))
          .withState(Integer.class)
          .durable();

  /// How the nodes of one cluster are set up.
  ///
  /// @param database the URL of the store and perhaps of the engine; empty for nodes without actors
  /// @param seeds the addresses of the seeds; empty if the database keeps the view
  /// @param timing `lan` or `wan`
  record Setup(String database, List<String> seeds, boolean fastFailover, String timing) {
    ClusterSettings applyTo(ClusterSettings defaults, String name, int port) {
      ClusterSettings settings =
          defaults
              .withNode(name)
              .withBind("127.0.0.1", port)
              .withSeeds(seeds.toArray(String[]::new))
              .withFastFailover(fastFailover)
              .withTiming(timing.equals("wan") ? Timing.wan() : Timing.lan());
      if (database.isEmpty()) {
        return settings;
      }
      var source = new PGSimpleDataSource();
      source.setUrl(database);
      settings = settings.withTypes(COUNTER).withSystem(s -> s.withStore(Stores.postgres(source)));
      return seeds.isEmpty() ? settings.withPostgres(source) : settings;
    }

    List<String> arguments() {
      return List.of(database, String.join(",", seeds), String.valueOf(fastFailover), timing);
    }
  }

  private BenchNode() {}

  /// Runs the node.
  ///
  /// @param args the name, the port, and the [Setup]
  public static void main(String... args) throws IOException, InterruptedException {
    List<String> seeds = args[3].isEmpty() ? List.of() : List.of(args[3].split(",", -1));
    var setup = new Setup(args[2], seeds, Boolean.parseBoolean(args[4]), args[5]);
    var node = Cluster.join(s -> setup.applyTo(s, args[0], Integer.parseInt(args[1])));
    var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      System.out.println(awaitExactly(node, Integer.parseInt(line.split(" ", -1)[1])));
    }
    Runtime.getRuntime().halt(0);
  }

  /// {@return false if the number of members is still another one after a long time}
  static boolean awaitExactly(Cluster node, int members) throws InterruptedException {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (node.members().size() != members || !node.awaitMembers(members, Duration.ZERO)) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      Thread.sleep(Duration.ofMillis(50));
    }
    return true;
  }
}
