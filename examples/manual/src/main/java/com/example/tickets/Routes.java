package com.example.tickets;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.talma.Done;
import dev.talma.RequestFailedException;
import dev.talma.TalmaException;
import dev.talma.cluster.Cluster;
import dev.talma.durable.ReusedIdException;
import dev.talma.streams.ActorStream;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.IntSupplier;
import org.slf4j.LoggerFactory;

record Routes(Cluster node, WorkflowType<Purchase, Done> purchases) implements HttpHandler {
  @Override
  public void handle(HttpExchange call) throws IOException {
    try (call) {
      String path = call.getRequestURI().getPath();
      String[] part = path.split("/");
      // Check names here: an empty or too long one would fail later, perhaps after the payment.
      String route =
          path.matches("(/[\\w-]{1,64}){1,4}")
              ? call.getRequestMethod() + " /" + part[1] + "/*".repeat(part.length - 2)
              : "";
      switch (route) {
        case "GET /ready" -> call.sendResponseHeaders(node.isReady() ? 200 : 503, -1);
        case "GET /live" -> call.sendResponseHeaders(node.isTerminated() ? 503 : 200, -1);
        case "POST /hold/*/*/*" -> answer(call, () -> hold(part[2], part[3], part[4]));
        case "POST /buy/*/*" -> answer(call, () -> buy(part[2], part[3]));
        case "GET /seats/*" ->
            push(call, ActorStream.of(node, Show.TYPE, part[2], Show.Watch::new));
        case "GET /lobby/*/*" -> push(call, lobby(part[2], part[3]));
        default -> call.sendResponseHeaders(404, -1);
      }
    }
  }

  private int hold(String show, String order, String customer) {
    Show.Hold hold = new Show.Hold(order, customer);
    return node.actor(Show.TYPE, show).askOnce("hold-" + order, hold) ? 200 : 409;
  }

  private int buy(String show, String order) {
    WorkflowHandle<Purchase, Done> purchase = purchases.on(node, show + "/" + order);
    purchase.start(new Purchase(show, order)).result(Duration.ofSeconds(3));
    return 200;
  }

  private ActorStream<Lobby.Online> lobby(String name, String user) { // the lambda needs this type
    return ActorStream.of(node, Lobby.TYPE, name, to -> new Lobby.Join(user, to));
  }

  private static void answer(HttpExchange call, IntSupplier work) throws IOException {
    try {
      call.sendResponseHeaders(work.getAsInt(), -1);
    } catch (RequestFailedException | WorkflowFailedException _) {
      call.sendResponseHeaders(409, -1); // final
    } catch (TalmaException _) {
      call.sendResponseHeaders(503, -1); // the outcome is open: the client repeats its request
    } catch (RuntimeException e) {
      if (e.getCause() instanceof ReusedIdException) { // the workflow has another input
        call.sendResponseHeaders(409, -1);
      } else {
        LoggerFactory.getLogger(Routes.class).error("{} has failed", call.getRequestURI(), e);
        call.sendResponseHeaders(500, -1);
      }
    }
  }

  private static void push(HttpExchange call, ActorStream<?> events) throws IOException {
    call.getResponseHeaders().set("Content-Type", "text/event-stream");
    call.getResponseHeaders().set("X-Accel-Buffering", "no");
    call.sendResponseHeaders(200, 0);
    call.getResponseBody().flush(); // or the headers wait for the first event
    events
        .latestOnly()
        .forEach(
            Duration.ofSeconds(5),
            event -> { // empty after 5 s of silence. A failed write ends the subscription
              String line = event.map(it -> "data: " + it).orElse(":");
              call.getResponseBody().write((line + "\n\n").getBytes(StandardCharsets.UTF_8));
              call.getResponseBody().flush();
            });
  }
}
