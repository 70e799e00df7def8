package dev.talma.examples.practical.devices;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.postgresql.Driver;
import org.postgresql.ds.PGSimpleDataSource;

/// Devices connect over TCP to any of three nodes, report readings, and get commands.
///
/// In a cluster: [Device] and [Group] are named actors. The actors of a [Gateway] own sockets, so
/// they stay on their node.
final class Devices {
  private static final String USAGE =
      """
      usage: ./talma run devices                a demonstration with three nodes, in memory
             ./talma run devices postgres       the same on PostgreSQL
             ./talma run devices postgres PORT  one node, which serves clients at PORT until Ctrl-C
      Set the variable DATABASE_URL to a URL like jdbc:postgresql://HOST/DATABASE?user=NAME\
      """;

  static void main(String[] args) throws IOException, InterruptedException {
    if (args.length == 0) {
      var store = new MemoryStore();
      Sink slow = _ -> Thread.sleep(Duration.ofMillis(100));
      show(c -> c.withTypes(Device.TYPE, Group.TYPE).withSystem(s -> s.withStore(store)), slow);
      return;
    }
    String url = System.getenv().getOrDefault("DATABASE_URL", "").strip();
    if (args.length > 2
        || !args[0].equals("postgres")
        || !new Driver().acceptsURL(url)
        || (args.length == 2 && !isPort(args[1]))) {
      System.err.println(USAGE);
      System.exit(2);
    }
    var database = new PGSimpleDataSource();
    database.setUrl(url);
    if (args.length == 1) {
      show(c -> onPostgres(c, database), new ReadingsTable(database));
    } else {
      serve(database, Integer.parseInt(args[1]));
    }
  }

  private static boolean isPort(String text) {
    return text.matches("\\d{1,5}") && Integer.parseInt(text) <= 65_535;
  }

  private static ClusterSettings onPostgres(ClusterSettings settings, DataSource database) {
    return settings
        .withClusterName("devices-dev")
        .withPostgres(database)
        .withSystem(s -> s.withStore(Stores.postgres(database)))
        .withTypes(Device.TYPE, Group.TYPE);
  }

  @SuppressWarnings("try") // the hook closes the node, unless the start fails
  private static void serve(DataSource database, int port)
      throws IOException, InterruptedException {
    String name = "gateway-" + UUID.randomUUID();
    try (Cluster node = Cluster.join(c -> onPostgres(c, database).withNode(name))) {
      while (!node.awaitReady(Duration.ofSeconds(10))) {
        IO.println("Waiting for the database");
      }
      Gateway gateway = Gateway.start(node, port, new ReadingsTable(database));
      Runnable shutDown =
          () -> {
            gateway.close();
            node.close();
          };
      Runtime.getRuntime().addShutdownHook(new Thread(shutDown));
      IO.println("Listening at port " + gateway.port());
      while (!node.awaitTermination(Duration.ofDays(1))) {} // until SIGTERM or Ctrl-C
    }
  }

  @SuppressWarnings("try") // the third gateway closes early
  private static void show(UnaryOperator<ClusterSettings> settings, Sink sink) throws IOException {
    long now = System.currentTimeMillis();
    try (var cluster = DevelopmentCluster.start(3, settings);
        var first = Gateway.start(cluster.node(0), 0, sink);
        var second = Gateway.start(cluster.node(1), 0, sink);
        var third = Gateway.start(cluster.node(2), 0, sink);
        var operator = new Client(first.port());
        var fridge = new Client(second.port());
        var oven = new Client(third.port())) {
      say("fridge", fridge, "HELLO kitchen/fridge", "READING " + now + " 4.5", "READING cold");
      say("oven", oven, "HELLO kitchen/oven", "READING " + now + " 180");
      say("operator", operator, "SEND kitchen/oven c" + now + " switch off");
      IO.println("oven gets: " + oven.awaitCommand());

      IO.println("The oven's node shuts down before the oven has confirmed the command");
      third.close(); // its wait for the next client would never end
      cluster.leave(cluster.node(2));
      IO.println("oven gets: " + oven.answer());
      try (var again = new Client(second.port())) {
        say("oven", again, "HELLO kitchen/oven");
        IO.println("oven gets again: " + again.awaitCommand());
        say("oven", again, "DONE c" + now);
      }
      say("operator", operator, "QUERY kitchen");
    }
  }

  private static void say(String who, Client client, String... lines) throws IOException {
    for (String line : lines) {
      IO.println(who + ": " + line + " -> " + client.ask(line));
    }
  }

  private Devices() {}
}
