package dev.talma.benchmarks.cluster;

import dev.talma.Done;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.store.Stores;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import org.postgresql.ds.PGSimpleDataSource;

/// A replica of the service that [DeployProbe] replaces. It prints `ready` once, and `ran KEY` for each
/// attempt of a step. It closes in order at the end of its standard input.
public final class DeployReplica {
  static final Duration LONG_STEP = Duration.ofSeconds(60);
  private static final Duration COVERS_LONG_STEP = LONG_STEP.plusSeconds(30);

  static final WorkflowType<String, Done> ORDER =
      WorkflowType.resilient(
          "order",
          String.class,
          Done.class,
          (_, flow) -> {
            flow.run("reserve", DeployReplica::note);
            flow.run("charge", DeployReplica::note);
            flow.run("ship", DeployReplica::note);
            return Done.DONE;
          });

  static final WorkflowType<String, Done> EXPORT =
      WorkflowType.resilient(
              "export",
              String.class,
              Done.class,
              (_, flow) -> {
                flow.run(
                    "export",
                    Retry.standard().withTimeout(COVERS_LONG_STEP),
                    key -> {
                      note(key);
                      Thread.sleep(LONG_STEP);
                    });
                return Done.DONE;
              })
          .withStopTimeout(COVERS_LONG_STEP);

  private DeployReplica() {}

  private static void note(String key) {
    System.out.println("ran " + key);
  }

  static ClusterSettings settings(ClusterSettings defaults, String name, String database) {
    var source = new PGSimpleDataSource();
    source.setUrl(database);
    ClusterSettings settings =
        defaults
            .withNode(name)
            .withBind("127.0.0.1", 0)
            .withPostgres(source)
            .withTypes(ORDER.actors(), EXPORT.actors(), BenchNode.COUNTER);
    return settings.withSystem(s -> s.withStore(Stores.postgres(source)));
  }

  /// Runs the replica.
  ///
  /// @param args its name, and the URL of the database
  public static void main(String... args) throws IOException, InterruptedException {
    try (Cluster node = Cluster.join(s -> settings(s, args[0], args[1]))) {
      if (node.awaitReady(BenchNode.PATIENCE)) {
        System.out.println("ready");
        byte[] _ = System.in.readAllBytes();
      }
    }
  }
}
