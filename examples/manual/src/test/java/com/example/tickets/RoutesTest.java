package com.example.tickets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

class RoutesTest {
  @Test
  void workflowWithAnotherInputGetsAFinalAnswer() throws Exception {
    var purchases = Purchase.type(new FakeBank());
    var store = new MemoryStore();
    var web = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    try (var cluster =
            DevelopmentCluster.start(
                1,
                c ->
                    c.withSystem(s -> s.withStore(store))
                        .withTypes(Show.TYPE, Points.TYPE, purchases.actors()));
        var http = HttpClient.newHttpClient()) {
      purchases.on(cluster.node(0), "hamlet/1").start(new Purchase("hamlet", "2"));
      web.createContext("/", new Routes(cluster.node(0), purchases));
      web.start();

      var uri = URI.create("http://127.0.0.1:" + web.getAddress().getPort() + "/buy/hamlet/1");
      var request = HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()).build();
      assertEquals(409, http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode());
    } finally {
      web.stop(0);
    }
  }
}
