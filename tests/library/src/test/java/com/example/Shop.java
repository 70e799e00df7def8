package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import dev.talma.cluster.Cluster;
import dev.talma.store.Stores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import org.postgresql.ds.PGSimpleDataSource;

/// One replica of the tutorial's service.
class Shop {
  static void main(String[] args) throws IOException {
    int port = Integer.parseInt(args[0]);
    var database = new PGSimpleDataSource();
    database.setUrl(System.getenv("TALMA_DATABASE_URL"));
    var orders = new Orders(Path.of("warehouse")).type();

    Cluster system =
        Cluster.join(c ->
            c.withNode("shop-" + port)
                .withPostgres(database) // keeps the members
                .withSystem(s -> s.withStore(Stores.postgres(database))) // keeps the states
                .withTypes(Stock.TYPE, orders.actors()));
    Runtime.getRuntime().addShutdownHook(new Thread(system::close));

    var web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    route(
        web,
        "/stock/",
        (item, body) -> system.actor(Stock.TYPE, item).ask(new Stock.Add(Integer.parseInt(body))));
    route(web, "/order/", (id, item) -> orders.on(system, id).start(item).name());
    route(web, "/status/", (id, _) -> orders.on(system, id).status().phase());
    web.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    web.start();
    IO.println("Listening on " + port);
  }

  static void route(HttpServer web, String path, BiFunction<String, String, Object> answer) {
    web.createContext(
        path,
        call -> {
          String name = call.getRequestURI().getPath().substring(path.length());
          String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
          try {
            HttpHandlers.of(200, new Headers(), answer.apply(name, body) + "\n").handle(call);
          } catch (RuntimeException e) {
            HttpHandlers.of(500, new Headers(), e + "\n").handle(call);
          }
        });
  }
}
