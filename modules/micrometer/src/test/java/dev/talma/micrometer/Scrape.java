package dev.talma.micrometer;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hawkular.agent.prometheus.text.TextPrometheusMetricDataParser;
import org.hawkular.agent.prometheus.types.Counter;
import org.hawkular.agent.prometheus.types.Gauge;
import org.hawkular.agent.prometheus.types.Histogram;
import org.hawkular.agent.prometheus.types.Metric;
import org.hawkular.agent.prometheus.types.MetricFamily;
import org.hawkular.agent.prometheus.types.Summary;

/// The metrics that a monitoring server gets when it reads a registry over HTTP.
record Scrape(List<MetricFamily> families) {

  static Scrape of(PrometheusMeterRegistry registry) {
    List<MetricFamily> families = new ArrayList<>();
    try (HTTPServer server = serve(registry, 0)) {
      URI page = URI.create("http://127.0.0.1:" + server.getPort() + "/metrics");
      try (InputStream text = page.toURL().openStream()) {
        var parser = new TextPrometheusMetricDataParser(text);
        for (var family = parser.parse(); family != null; family = parser.parse()) {
          families.add(family);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Scrape(families);
  }

  private static HTTPServer serve(PrometheusMeterRegistry registry, int port) throws IOException {
    return HTTPServer.builder()
        .hostname("127.0.0.1")
        .port(port)
        .registry(registry.getPrometheusRegistry())
        .buildAndStart();
  }

  /// {@return the names of all metrics}
  Set<String> names() {
    return families.stream()
        .map(MetricFamily::getName)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// {@return the values of a label}
  Set<String> labels(String name, String label) {
    return metrics(name, Map.of())
        .map(metric -> metric.getLabels().get(label))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// {@return the value of a metric, which is a whole number; for a timer or a summary, the number
  /// of its events}
  ///
  /// @param labels names and values; the metric can have further labels
  long value(String name, String... labels) {
    Map<String, String> wanted = new HashMap<>();
    for (int i = 0; i < labels.length; i += 2) {
      wanted.put(labels[i], labels[i + 1]);
    }
    List<Metric> found = metrics(name, wanted).toList();
    if (found.size() != 1) {
      throw new AssertionError(
          found.size() + " metrics " + name + wanted + ", but there are " + names());
    }
    return switch (found.getFirst()) {
      case Counter counter -> (long) counter.getValue();
      case Gauge gauge -> (long) gauge.getValue();
      case Summary summary -> summary.getSampleCount();
      case Histogram histogram -> histogram.getSampleCount();
      case Metric other -> throw new AssertionError("an unknown kind of metric: " + other);
    };
  }

  private Stream<Metric> metrics(String name, Map<String, String> labels) {
    return families.stream()
        .filter(family -> family.getName().equals(name))
        .flatMap(family -> family.getMetrics().stream())
        .filter(metric -> metric.getLabels().entrySet().containsAll(labels.entrySet()));
  }
}
