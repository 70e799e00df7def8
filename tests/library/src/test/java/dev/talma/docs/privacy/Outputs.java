package dev.talma.docs.privacy;

import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.SystemSettings;
import dev.talma.spi.Metrics;
import dev.talma.spi.Tracing;
import dev.talma.support.LoggedErrors;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.function.Executable;

/// Collects each text that leaves a system: its log at all levels, its exceptions and problems, the
/// tags of its metrics, and the exceptions of its spans.
final class Outputs implements AutoCloseable {
  final LoggedErrors log = new LoggedErrors(Level.TRACE);
  private final Queue<String> texts = new ConcurrentLinkedQueue<>();

  SystemSettings watch(SystemSettings settings) {
    var recorder =
        (Metrics.Recorder)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Metrics.Recorder.class},
                (_, _, arguments) -> {
                  texts.add(Arrays.toString(arguments));
                  return null;
                });
    return settings
        .withMetrics(_ -> recorder)
        .withTracing(new Spans())
        .withLogContext(true)
        .withAskTimeout(Duration.ofSeconds(30));
  }

  /// {@return the exception of a call, with its causes}
  String failure(Executable call) {
    return add(assertThrows(RuntimeException.class, call));
  }

  void addProblems(ActorSystem system) {
    texts.add(system.problems().now().toString());
  }

  private String add(Throwable thrown) {
    var text = new StringWriter();
    thrown.printStackTrace(new PrintWriter(text));
    texts.add(text.toString());
    return text.toString();
  }

  List<String> containing(String part) {
    List<String> all = new ArrayList<>(texts);
    for (ILoggingEvent event : log.events()) {
      all.add(event.getFormattedMessage() + event.getMDCPropertyMap());
      all.add(ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }
    return all.stream().filter(it -> it.contains(part)).toList();
  }

  @Override
  public void close() {
    log.close();
  }

  /// One trace for all work.
  private final class Spans implements Tracing, Tracing.Trace {
    @Override
    public Trace current() {
      return this;
    }

    @Override
    public Trace ask(String type, ActorRef<?> target, Object request) {
      return this;
    }

    @Override
    public Trace read(Map<String, String> fields) {
      return this;
    }

    @Override
    public Span handle(String type, ActorRef<?> actor, Object message) {
      return resume();
    }

    @Override
    public Span resume() {
      return thrown -> thrown.ifPresent(Outputs.this::add);
    }

    @Override
    public void end(Metrics.AskOutcome outcome) {}

    @Override
    public Map<String, String> fields() {
      return Map.of("trace", "1");
    }
  }
}
