package dev.talma.cluster;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.observation.SystemEvent;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import javax.sql.DataSource;

/// The code examples of the guide and the javadoc. The examples are in this file so that they are
/// compiled.
@SuppressWarnings("unused")
final class GuideSnippets {
  sealed interface Counter {
    record Increment(int amount) implements Counter {}

    record Get() implements Counter, Request<Counter, Integer> {}
  }

  sealed interface Account {
    record Deposit(long amount, String currency) implements Account {
      Deposit(long amount) {
        this(amount, "EUR"); // older nodes send no currency, and mean EUR
      }
    }
  }

  static final class Counters {
    static Actor<Counter> counter() {
      return (mailbox, ctx) -> {
        int count = ctx.saved(Integer.class).orElse(0);
        for (var msg : mailbox) {
          switch (msg) {
            case Counter.Increment(int amount) -> count += amount;
            case Counter.Get get -> ctx.reply(get, count);
          }
        }
        ctx.save(count); // has no effect if the actor does not move
      };
    }
  }

  static final class WithState {
    static final ActorType<Counter> COUNTER =
        ActorType.of("counter", Counter.class, Counters::counter).withState(Integer.class);
  }

  static final ActorType<Counter> COUNTER =
      ActorType.of("counter", Counter.class, Counters::counter);

  void inOneJvm() {
    try (var cluster = DevelopmentCluster.start(3, COUNTER)) {
      ActorRef<Counter> ref = cluster.actor(COUNTER, "visits");
      ref.send(new Counter.Increment(100));
      int visits = ref.ask(new Counter.Get());
    }
  }

  void inTheJavadoc() {
    try (var cluster = DevelopmentCluster.start(3, COUNTER)) {
      ActorRef<Counter> ref = cluster.actor(COUNTER, "visits");
      ref.send(new Counter.Increment(100));
    }
  }

  void onRealMachines(Path certificate, Path key, Path authority) {
    var system =
        Cluster.join(c ->
            c.withClusterName("shop-production")
                .withNode("node-1")
                .withBind("0.0.0.0", 8001)
                .withAdvertised("node-1.example.com", 8001)
                .withSeeds(
                    "node-1.example.com:8001", "node-2.example.com:8001", "node-3.example.com:8001")
                .withTls(Tls.pem(certificate, key, authority))
                .withTypes(COUNTER));
    system.close();
  }

  void replica(
      String name, String host, Path certificate, Path key, Path authority, DataSource dataSource) {
    var system =
        Cluster.join(c ->
            c.withClusterName("shop-production")
                .withNode(name)
                .withBind("0.0.0.0", 8001)
                .withAdvertised(host, 8001)
                .withTls(Tls.pem(certificate, key, authority))
                .withPostgres(dataSource) // keeps the members and the locks
                .withSystem(s -> s.withStore(Stores.postgres(dataSource))) // keeps the states
                .withTypes(COUNTER.durable()));
    system.close();
  }

  void client(String seed) {
    try (var client =
        Cluster.join(c ->
            c.withClusterName("visits-dev")
                .withNode("report-job")
                .withClient()
                .withSeeds(seed)
                .withTypes(COUNTER))) {
      int visits = client.actor(COUNTER, "visits").ask(new Counter.Get());
    }
  }

  void joining(Path cert, Path key, Path ca, DataSource dataSource) {
    try (var system =
        Cluster.join(c ->
            c.withClusterName("shop-production")
                .withNode("node-1")
                .withBind("0.0.0.0", 8001)
                .withAdvertised("node-1.example.com", 8001)
                .withPostgres(dataSource)
                .withTls(Tls.pem(cert, key, ca))
                .withTypes(COUNTER))) {
      ActorRef<Counter> ref = system.actor(COUNTER, "visits"); // on whichever node it lives
      ref.send(new Counter.Increment(1));
      int n = ref.ask(new Counter.Get());
    }
  }

  ClusterSettings secured(ClusterSettings c) {
    return c.withTls(
        Tls.pem(Path.of("node-1.pem"), Path.of("node-1-key.pem"), Path.of("authority.pem")));
  }

  static final class Program {
    static void main() throws InterruptedException {
      var system = Cluster.join(c -> c.withNode("node-1").withTypes(COUNTER));
      Runtime.getRuntime().addShutdownHook(new Thread(system::close));
      while (!system.awaitTermination(Duration.ofDays(1))) {} // until SIGTERM or Ctrl-C
    }
  }

  void members(Cluster system) {
    system.onMember(
        MemberEvent.class,
        event -> {
          switch (event) {
            case MemberEvent.Joined(Member member) -> log(member.name() + " has joined");
            case MemberEvent.Removed(Member member, boolean orderly) ->
                log(member.name() + (orderly ? " has left" : " is lost"));
            default -> {}
          }
        });
  }

  static final ActorType<Counter> AUDIT =
      ActorType.of("audit", Counter.class, Counters::counter).withRole("back");

  void nodesThatDiffer() {
    var cluster =
        DevelopmentCluster.start(
            3,
            s ->
                s.withTypes(COUNTER, AUDIT)
                    .withRoles(s.node().equals("node-1") ? "front" : "back"));
    Cluster older = cluster.add(s -> s.withNode("older").withTypes(COUNTER));
  }

  void watching(Cluster system) {
    system.onEvent(SystemEvent.DeadLettered.class, event -> log("dropped: " + event.letter()));
    system.onEvent(SystemEvent.Crashed.class, event -> log(event.ref() + ": " + event.cause()));
  }

  interface Invoices {
    void write(long token);

    void sendAll(Lease lease);
  }

  void lock(Cluster cluster, Invoices invoices) throws InterruptedException {
    try (Lease lease = cluster.lock("invoices", Duration.ofSeconds(10)).orElseThrow()) {
      invoices.write(lease.token());
    }
  }

  void leader(Cluster cluster, Invoices invoices) {
    cluster.lead("invoices", lease -> invoices.sendAll(lease));
  }

  private static void log(String line) {}
}
