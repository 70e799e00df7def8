package dev.talma.opentelemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.talma.ActorSystem;
import dev.talma.Done;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Sends spans over HTTP, as to a real server for traces.
class OtlpTest {
  private final Queue<Span> received = new ConcurrentLinkedQueue<>();
  private HttpServer server;

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/v1/traces", this::receive);
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      ExportTraceServiceRequest.parseFrom(exchange.getRequestBody()).getResourceSpansList().stream()
          .flatMap(resource -> resource.getScopeSpansList().stream())
          .flatMap(scope -> scope.getSpansList().stream())
          .forEach(received::add);
      exchange.sendResponseHeaders(200, -1);
    }
  }

  private OpenTelemetrySdk openTelemetry() {
    Map<String, String> settings =
        Map.of(
            "otel.exporter.otlp.endpoint",
            "http://127.0.0.1:" + server.getAddress().getPort(),
            "otel.exporter.otlp.protocol",
            "http/protobuf",
            "otel.metrics.exporter",
            "none",
            "otel.logs.exporter",
            "none");
    return AutoConfiguredOpenTelemetrySdk.builder()
        .addPropertiesSupplier(() -> settings)
        .build()
        .getOpenTelemetrySdk();
  }

  @Test
  void serverGetsSpansOfActors() {
    try (var openTelemetry = openTelemetry();
        var system =
            ActorSystem.create("shop", s -> s.withTracing(TalmaTracing.of(openTelemetry)))) {
      Done _ =
          Spans.within(
              openTelemetry,
              "POST /orders",
              () -> system.actor(Shop.ORDER, "4711").ask(new Shop.Order.Place("hat")));
    }
    assertEquals(
        List.of(
            "POST /orders",
            "mail/Confirm",
            "order/Place",
            "order/Place",
            "stock/Reserve",
            "stock/Reserve"),
        received.stream().map(Span::getName).sorted().toList());
    assertEquals(1, received.stream().map(Span::getTraceId).distinct().count());
  }
}
