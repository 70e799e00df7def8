package com.example.tickets;

import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.talma.Done;
import dev.talma.cluster.Cluster;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import dev.talma.workflow.WorkflowType;
import java.net.InetAddress;
import java.net.InetSocketAddress;

final class Main {
  static void main(String[] args) throws Exception { // the node's name, and an HTTP port
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(System.getenv("DATABASE_URL")); // a JDBC URL, with the password
    pool.setMaximumPoolSize(16); // six for Talma, and ten for projections and your queries
    pool.setInitializationFailTimeout(120_000); // a start during an outage waits for the database
    WorkflowType<Purchase, Done> purchases =
        Purchase.type(new FakeBank()); // pass your bank's client
    Projection sales = Sales.projection(pool);
    HttpServer web =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1])), 0);

    // Check this version before the join: actors move here at once, whatever /ready says.
    pool.getConnection().close(); // add the checks of your own tables and settings
    Cluster node =
        Cluster.join(c ->
            c.withClusterName("tickets-dev")
                .withNode(args[0])
                .withPostgres(pool) // keeps the members
                .withSystem(s -> s.withStore(Stores.postgres(pool))) // keeps the states
                .withTypes(Show.TYPE, Points.TYPE, Lobby.TYPE, purchases.actors(), sales.actors()));
    Runnable shutdown =
        () -> {
          web.stop(5); // takes no more requests, and gives the open ones 5 s
          node.close(); // lets steps finish, and moves the actors away
          pool.close();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(shutdown));

    web.createContext("/", new Routes(node, purchases));
    web.setExecutor(Thread::startVirtualThread); // or one slow request blocks the probes
    web.start();
  }

  private Main() {}
}
