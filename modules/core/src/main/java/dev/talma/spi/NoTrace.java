package dev.talma.spi;

import dev.talma.ActorRef;
import java.util.Map;

/// See [Tracing.Trace#NONE].
final class NoTrace implements Tracing.Trace {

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
    return Map.of();
  }
}
