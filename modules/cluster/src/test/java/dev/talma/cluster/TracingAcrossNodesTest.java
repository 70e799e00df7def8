package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.spi.Metrics;
import dev.talma.spi.Tracing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the trace of a message reaches actors on other nodes.
class TracingAcrossNodesTest {
  private static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

  private sealed interface Place {
    record Trace() implements Place, Request<Place, String> {}
  }

  private static final ActorType<Place> PLACE =
      ActorType.of(
          "place",
          Place.class,
          () ->
              Actor.handler(() ->
                  (message, ctx) -> {
                    switch (message) {
                      case Place.Trace request -> ctx.reply(request, "" + CURRENT.get());
                    }
                  }));

  /// A trace that is a text.
  private static final class Texts implements Tracing {
    @Override
    public Trace current() {
      return of(CURRENT.get());
    }

    @Override
    public Trace ask(String type, ActorRef<?> target, Object request) {
      return of(CURRENT.get());
    }

    @Override
    public Trace read(Map<String, String> fields) {
      return of(fields.get("text"));
    }

    private static Trace of(String text) {
      return text == null ? Trace.NONE : new TextTrace(text);
    }
  }

  private record TextTrace(String text) implements Tracing.Trace {
    @Override
    public Tracing.Span handle(String type, ActorRef<?> actor, Object message) {
      return resume();
    }

    @Override
    public Tracing.Span resume() {
      CURRENT.set(text);
      return _ -> CURRENT.remove();
    }

    @Override
    public void end(Metrics.AskOutcome outcome) {}

    @Override
    public Map<String, String> fields() {
      return Map.of("text", text);
    }
  }

  /// A trace that goes wrong when a message to another node needs its fields.
  private record BadTrace(Supplier<Map<String, String>> text) implements Tracing.Trace {
    @Override
    public Tracing.Span handle(String type, ActorRef<?> actor, Object message) {
      return Tracing.Span.NONE;
    }

    @Override
    public Tracing.Span resume() {
      return Tracing.Span.NONE;
    }

    @Override
    public void end(Metrics.AskOutcome outcome) {}

    @Override
    public Map<String, String> fields() {
      return text.get();
    }
  }

  private record BadTracing(BadTrace trace) implements Tracing {
    @Override
    public Trace current() {
      return trace;
    }

    @Override
    public Trace ask(String type, ActorRef<?> target, Object request) {
      return trace;
    }

    @Override
    public Trace read(Map<String, String> fields) {
      throw new IllegalStateException("on purpose");
    }
  }

  @Test
  void requestReachesOtherNodeAlthoughItsTraceCannot() {
    Map<String, String> withNull = new HashMap<>();
    withNull.put("text", null);
    Map<String, String> many =
        IntStream.range(0, 1000).boxed().collect(Collectors.toMap(i -> "field " + i, i -> ""));
    List<Supplier<Map<String, String>>> bad =
        List.of(
            () -> {
              throw new IllegalStateException("on purpose");
            },
            () -> withNull,
            () -> many);
    var present = new AtomicReference<>(bad.getFirst());
    var tracing = new BadTracing(new BadTrace(() -> present.get().get()));
    try (var cluster =
        DevelopmentCluster.start(
            2, c -> c.withTypes(PLACE).withSystem(s -> s.withTracing(tracing)))) {
      for (Supplier<Map<String, String>> each : bad) {
        present.set(each);
        for (int i = 0; i < 10; i++) { // some of these actors are on the other node
          assertEquals("null", cluster.actor(PLACE, "a" + i).ask(new Place.Trace()));
        }
      }
    }
  }

  @Test
  @Tag("C-49")
  void traceOfRequestReachesOtherNode() {
    try (var cluster =
        DevelopmentCluster.start(
            2, c -> c.withTypes(PLACE).withSystem(s -> s.withTracing(new Texts())))) {
      for (int i = 0; i < 10; i++) { // some of these actors are on the other node
        ActorRef<Place> actor = cluster.actor(PLACE, "a" + i);
        assertEquals("null", actor.ask(new Place.Trace()));
        CURRENT.set("web");
        try {
          assertEquals("web", actor.ask(new Place.Trace()));
        } finally {
          CURRENT.remove();
        }
      }
    }
  }
}
