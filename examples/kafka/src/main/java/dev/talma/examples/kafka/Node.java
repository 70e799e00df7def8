package dev.talma.examples.kafka;

import com.zaxxer.hikari.HikariDataSource;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;

/// One node of a service on one machine. It reads the topic `deposits`, and writes `balances`.
final class Node {
  private Node() {}

  /// Runs until the standard input ends. The variable `DATABASE_URL` has the JDBC URL of PostgreSQL.
  ///
  /// @param args the name of the node, and the address of Kafka
  static void main(String[] args) throws IOException {
    String url = System.getenv("DATABASE_URL");
    if (args.length != 2 || url == null) {
      System.err.println(
          "usage: DATABASE_URL=jdbc:postgresql://HOST/DATABASE Node NAME KAFKA_HOST:PORT");
      System.exit(2);
    }
    Map<String, Object> kafka =
        Map.of(
            "bootstrap.servers",
            args[1],
            "group.id",
            "accounts",
            // A restarted node takes the partitions of its former process over at once.
            "group.instance.id",
            args[0],
            "max.poll.records",
            500);
    try (var database = new HikariDataSource();
        var producer = new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
      database.setJdbcUrl(url);
      Projection balances = Accounts.publisher(database, producer, "balances");
      try (Cluster node =
              Cluster.join(settings ->
                  settings
                      .withNode(args[0])
                      .withBind("127.0.0.1", 0)
                      .withTiming(Timing.local())
                      .withPostgres(database)
                      .withSystem(s -> s.withStore(Stores.postgres(database)))
                      .withTypes(Accounts.ACCOUNT, Feed.POSITIONS, balances.actors()));
          var _ = Accounts.feed(node, kafka, "deposits")) {
        byte[] _ = System.in.readAllBytes();
      }
    }
  }
}
