package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.MixedProbe.PATIENCE;
import static dev.talma.benchmarks.durable.MixedProbe.TIMER;
import static dev.talma.benchmarks.durable.MixedProbe.timed;

import com.sun.net.httpserver.HttpServer;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/// Talma's side of the [MixedProbe]. All systems of a JVM share their threads.
final class MixedTalma implements MixedProbe.Service {
  private sealed interface Message {}

  private record Ping() implements Message, Request<Message, Done> {}

  private record SetTimer(CompletableFuture<Long> lateness) implements Message {}

  private record Due(long time, CompletableFuture<Long> lateness) implements Message {}

  private final ActorSystem system = ActorSystem.create("mixed");
  private final TalmaWorkflows engine;
  private final NewWorkflows workflows;
  private final TalmaAccounts accounts;
  private final HttpServer server;
  private final List<ActorRef<Done>> busy;
  private final ActorRef<Message> idle;

  MixedTalma(Database database, boolean areLoops) throws IOException, InterruptedException {
    engine = new TalmaWorkflows(database.store());
    workflows = new NewWorkflows(engine);
    accounts = new TalmaAccounts(database.store());
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
    server.start();
    Handler<Done> worker =
        (next, ctx) -> {
          if (MixedProbe.piece()) {
            ctx.self().send(next);
          }
        };
    busy = Stream.generate(() -> spawn(worker, areLoops)).limit(MixedProbe.ACTORS).toList();
    idle =
        spawn(
            (message, ctx) -> {
              switch (message) {
                case Ping ping -> ctx.reply(ping);
                case SetTimer(var lateness) ->
                    ctx.timers()
                        .start(
                            "due", new Due(System.nanoTime() + TIMER.toNanos(), lateness), TIMER);
                case Due(long time, var lateness) -> lateness.complete(System.nanoTime() - time);
              }
            },
            areLoops);
    var _ = Callers.run(workflows, 20, Duration.ofSeconds(10)); // the warm-up
    engine.rest();
  }

  private <M> ActorRef<M> spawn(Handler<M> handler, boolean isLoop) {
    Actor<M> loop =
        (mailbox, ctx) -> {
          for (M message : mailbox) {
            handler.handle(message, ctx);
          }
        };
    return system.spawn(isLoop ? loop : Actor.handler(() -> handler));
  }

  @Override
  public void beginWork() {
    busy.forEach(it -> it.send(Done.DONE));
  }

  @Override
  public Map<String, Callable<Long>> calls() {
    Map<String, Callable<Long>> calls = new TreeMap<>();
    calls.put("ask", timed(() -> idle.ask(new Ping(), PATIENCE)));
    calls.put("timer", this::lateness);
    calls.put("request", timed(this::request));
    calls.put("durable", timed(() -> accounts.change(0)));
    calls.put("workflow", timed(() -> workflows.change(0)));
    return calls;
  }

  private long lateness() {
    var lateness = new CompletableFuture<Long>();
    idle.send(new SetTimer(lateness));
    return lateness.join();
  }

  private byte[] request() throws IOException {
    try (var body =
        URI.create("http://127.0.0.1:" + server.getAddress().getPort()).toURL().openStream()) {
      return body.readAllBytes();
    }
  }

  @Override
  public void close() {
    server.stop(0);
    system.close();
    accounts.close();
    engine.close();
  }
}
