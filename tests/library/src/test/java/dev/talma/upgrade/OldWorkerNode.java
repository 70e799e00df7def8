package dev.talma.upgrade;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.cluster.Cluster;
import dev.talma.cron.Cron;
import dev.talma.store.Stores;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import org.postgresql.ds.PGSimpleDataSource;

/// A node of release 6 that has the only role for a workflow type and a cron job.
final class OldWorkerNode {
  static final Cron LEAP_DAY = Cron.of("0 0 29 2 *", ZoneOffset.UTC);

  record Stopped(int wattHours, Optional<String> remark) {}

  static final WorkflowType<String, Integer> BILLS =
      WorkflowType.of(
              "bill",
              String.class,
              Integer.class,
              (_, flow) -> flow.receive(Stopped.class).wattHours)
          .withMessages(Stopped.class)
          .withRole("worker")
          .strict();

  private OldWorkerNode() {}

  static Cluster join(String database, String role, ActorType<?>... types) {
    var source = new PGSimpleDataSource();
    source.setUrl(database);
    source.setUser("postgres");
    return Cluster.join(
        node ->
            node.withNode(role)
                .withBind("127.0.0.1", 0)
                .withPostgres(source)
                .withRoles(role)
                .withTypes(types)
                .withSystem(
                    it ->
                        it.withStore(Stores.postgres(source))
                            .withAskTimeout(Duration.ofSeconds(40))));
  }

  /// {@return the type that `Cron.job` has returned in release 6}
  private static ActorType<?> report() {
    Actor<Done> code =
        (mailbox, ctx) -> {
          ctx.remindOn("report", LEAP_DAY, Done.DONE);
          mailbox.forEach(_ -> {});
        };
    return ActorType.of("report", Done.class, () -> code)
        .withState(Done.class)
        .durable()
        .withConstantInitialState()
        .withAlwaysRunning("job")
        .withRole("worker");
  }

  /// Takes the URL of the database, and runs until its input ends.
  public static void main(String[] args) {
    try (var _ = join(args[0], "worker", BILLS.actors(), report())) {
      IO.println("joined");
      String _ = IO.readln();
    }
  }
}
