package dev.talma.cluster.internal.transport;

import dev.talma.spi.PlainText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs errors of the network. Errors of the same kind and the same peer are logged at most once in
/// 10 s, with the number of omitted lines. If every error were logged, everybody who can reach the
/// port could fill the disk with log lines.
final class Complaints {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster.network");
  private static final long PAUSE = TimeUnit.SECONDS.toNanos(10);
  private static final int REMEMBERED = 1024;

  private record Line(long saidAt, long leftOut) {}

  private final Map<Object, Line> lines =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Object, Line> eldest) {
          return size() > REMEMBERED;
        }
      };
  private final LongSupplier clock;

  Complaints() {
    this(System::nanoTime);
  }

  Complaints(LongSupplier clock) {
    this.clock = clock;
  }

  /// Logs an error, unless an error of the same kind and the same peer was logged shortly before.
  ///
  /// @param whom the peer: a node, or an IP address if the node is not known
  /// @param kind the kind of error
  /// @param sentence the text of the line
  void about(Object whom, String kind, String sentence) {
    long leftOut = admit(List.of(whom, kind));
    if (leftOut == 0) {
      LOG.warn("{} [{}]", PlainText.of(sentence), whom);
    } else if (leftOut > 0) {
      LOG.warn(
          "{} [{}], and {} more like this since the last line",
          PlainText.of(sentence),
          whom,
          leftOut);
    }
  }

  /// {@return how many lines were omitted before this line; -1 if this line must be omitted, too}
  synchronized long admit(Object topic) {
    long now = clock.getAsLong();
    Line line = lines.getOrDefault(topic, new Line(now - PAUSE, 0));
    boolean omitted = now - line.saidAt() < PAUSE;
    lines.put(topic, omitted ? new Line(line.saidAt(), line.leftOut() + 1) : new Line(now, 0));
    return omitted ? -1 : line.leftOut();
  }

  /// Logs normal events at the level DEBUG.
  static void aside(String sentence, Object... arguments) {
    LOG.debug(sentence, arguments);
  }
}
