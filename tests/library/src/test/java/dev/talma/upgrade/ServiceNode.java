package dev.talma.upgrade;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.store.Stores;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import org.postgresql.ds.PGSimpleDataSource;

/// A node with durable meters, on PostgreSQL. Released code runs this class, too, so it must use only
/// released API.
final class ServiceNode {
  static final class NoFunds extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoFunds(String message) {
      super(message);
    }
  }

  sealed interface Meter {}

  /// The reply is the name of the meter's node.
  record Where() implements Meter, Request<Meter, String> {}

  record Add() implements Meter, Request<Meter, Done> {}

  record Pay() implements Meter, Request<Meter, Done> {}

  record Watch(ActorRef<Integer> to) implements Meter, Subscribe<Meter, Integer> {}

  /// The reply is the class of the cause with which another meter rejects a payment.
  record PayAt(ActorRef<Meter> other) implements Meter, Request<Meter, String> {}

  static final ActorType<Meter> METER =
      ActorType.of(
              "meter", Meter.class, () -> Actor.<Meter, Integer>stateful(() -> 0, ServiceNode::on))
          .withState(Integer.class)
          .durable();

  private ServiceNode() {}

  static int on(int count, Meter message, Context<Meter> ctx) {
    var watchers = Subscribers.of(ctx, Watch.class);
    switch (message) {
      case Where where -> ctx.reply(where, ctx.system().name());
      case Pay pay -> ctx.fail(pay, new NoFunds("planned"));
      case Watch watch -> watchers.add(watch, count);
      case PayAt at -> {
        try {
          at.other.ask(new Pay());
        } catch (RequestFailedException failed) {
          ctx.reply(at, failed.getCause().getClass().getSimpleName());
        }
      }
      case Add add -> {
        watchers.send(count + 1);
        ctx.reply(add);
        return count + 1;
      }
    }
    return count;
  }

  static ClusterSettings settings(ClusterSettings defaults, String name, String database) {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(database);
    source.setUser("postgres");
    return defaults
        .withNode(name)
        .withBind("127.0.0.1", 0)
        .withPostgres(source)
        .withTypes(METER)
        .withSystem(system -> system.withStore(Stores.postgres(source)));
  }

  /// Runs a node, which leaves when its input ends.
  ///
  /// @param args the name of the node, and the URL of the database
  public static void main(String[] args) {
    run(Cluster.join(defaults -> settings(defaults, args[0], args[1])));
  }

  static void run(Cluster node) {
    try (node) {
      var _ = IO.readln();
    }
    Runtime.getRuntime().halt(0);
  }
}
