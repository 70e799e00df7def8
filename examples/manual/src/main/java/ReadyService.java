import com.sun.net.httpserver.HttpServer;
import dev.talma.cluster.Cluster;
import dev.talma.store.Stores;
import java.sql.SQLException;
import org.postgresql.ds.PGSimpleDataSource;

void main() throws Exception {
  var database = new PGSimpleDataSource();
  database.setUrl(System.getenv("DATABASE_URL")); // jdbc:postgresql://localhost/shop?user=shop

  // All that can fail comes before the join, because actors move to a joined node at once.
  checkThisVersion(database);
  // A free port, for this trial. In a container, listen on "0.0.0.0" and 8080.
  var web = HttpServer.create(new InetSocketAddress("localhost", 0), 0);

  Cluster node =
      Cluster.join(c ->
          c.withClusterName("shop-production")
              .withNode("shop-1") // register your types with withTypes(...)
              .withPostgres(database)
              .withSystem(s -> s.withStore(Stores.postgres(database))));
  addProbesAndShutdown(web, node);
  web.start(); // add your own routes before this call

  // A real service would keep running here. This one probes itself, and exits.
  node.awaitReady(Duration.ofSeconds(30));
  var probe = URI.create("http://localhost:" + web.getAddress().getPort() + "/ready").toURL();
  IO.println("GET /ready: " + ((HttpURLConnection) probe.openConnection()).getResponseCode());
  System.exit(0);
}

static void checkThisVersion(PGSimpleDataSource database) throws Exception {
  while (true) {
    try (var connection = database.getConnection();
        var statement = connection.createStatement()) {
      statement.execute("select 1"); // check your own tables, settings and secrets here
      return;
    } catch (SQLException e) {
      if (!String.valueOf(e.getSQLState()).matches("0800[136]|08P01|57P.*|53300|55000")) {
        throw e;
      }
      IO.println("Waiting for the database: " + e.getMessage()); // an outage is no bad version
      Thread.sleep(1_000);
    }
  }
}

static void addProbesAndShutdown(HttpServer web, Cluster node) {
  web.setExecutor(Executors.newVirtualThreadPerTaskExecutor()); // no request blocks the probes
  web.createContext(
      "/ready",
      call -> {
        call.sendResponseHeaders(node.isReady() ? 200 : 503, -1);
        call.close();
      });
  web.createContext(
      "/live",
      call -> {
        call.sendResponseHeaders(node.isTerminated() ? 503 : 200, -1); // needs no database
        call.close();
      });
  Runnable shutdown =
      () -> {
        web.stop(5); // open requests get 5 s, and still need the node
        node.close();
      };
  Runtime.getRuntime().addShutdownHook(new Thread(shutdown)); // runs on SIGTERM and Ctrl-C
}
