package dev.talma.opentelemetry;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/// Makes and shows spans.
final class Spans {
  private Spans() {}

  /// Runs code within a new span.
  static <T> T within(OpenTelemetry openTelemetry, String name, Supplier<T> code) {
    Span span = openTelemetry.getTracer("test").spanBuilder(name).startSpan();
    try (Scope _ = span.makeCurrent()) {
      return code.get();
    } finally {
      span.end();
    }
  }

  /// {@return the spans as a tree, one span a line}
  static String tree(List<SpanData> spans) {
    StringBuilder lines = new StringBuilder();
    spans.stream()
        .filter(span -> !span.getParentSpanContext().isValid())
        .forEach(root -> append(lines, "", root, spans));
    return lines.toString();
  }

  private static void append(
      StringBuilder lines, String indent, SpanData span, List<SpanData> spans) {
    lines.append(indent).append(span.getName()).append(' ').append(span.getKind()).append('\n');
    spans.stream()
        .filter(child -> child.getParentSpanId().equals(span.getSpanId()))
        .filter(child -> child.getTraceId().equals(span.getTraceId()))
        .sorted(Comparator.comparingLong(SpanData::getStartEpochNanos))
        .forEach(child -> append(lines, indent + "  ", child, spans));
  }
}
