package dev.talma.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.postgres.FreePort;
import dev.talma.store.Stores;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import org.postgresql.ds.PGSimpleDataSource;

/// The manual's skeleton `ReadyService`, with routes that a user would add. It prints its port.
final class Shop {
  record Add() implements Request<Add, Integer> {}

  private Shop() {}

  private static ActorType<Add> counters(String name) {
    return ActorType.of(
            name,
            Add.class,
            () ->
                Actor.<Add, Integer>stateful(
                    () -> 0,
                    (count, add, ctx) -> {
                      ctx.reply(add, count + 1);
                      return count + 1;
                    }))
        .withState(Integer.class);
  }

  /// @param args the name of the node, and the URL of the database
  static void main(String[] args) throws ReflectiveOperationException, IOException {
    var database = new PGSimpleDataSource();
    database.setUrl(args[1]);
    database.setUser("postgres");
    var carts = counters("cart");
    var wallets = counters("wallet").durable();
    HttpServer web = HttpServer.create(new InetSocketAddress("localhost", FreePort.find()), 0);
    Cluster node =
        Cluster.join(c ->
            c.withNode(args[0])
                .withTiming(Timing.wan()) // the manual's advice for small pods
                .withPostgres(database)
                .withSystem(s -> s.withStore(Stores.postgres(database)))
                .withTypes(carts, wallets));
    applySkeleton(web, node);
    for (var type : List.of(carts, wallets)) {
      web.createContext(
          "/" + type.name(),
          call -> reply(call, node.actor(type, call.getRequestURI().getQuery()).ask(new Add())));
    }
    web.createContext(
        "/slow",
        call -> {
          IO.println("waiting");
          reply(call, node.actor(wallets, IO.readln()).ask(new Add()));
        });
    web.start();
    IO.println(web.getAddress().getPort());
  }

  /// Only reflection can name the class of a compact source file.
  private static void applySkeleton(HttpServer web, Cluster node)
      throws ReflectiveOperationException {
    var method =
        Class.forName("ReadyService")
            .getDeclaredMethod("addProbesAndShutdown", HttpServer.class, Cluster.class);
    method.setAccessible(true);
    method.invoke(null, web, node);
  }

  private static void reply(HttpExchange call, int count) throws IOException {
    try (call) {
      byte[] body = Integer.toString(count).getBytes(UTF_8);
      call.sendResponseHeaders(200, body.length);
      call.getResponseBody().write(body);
    }
  }
}
