package dev.talma.cluster.internal.transport;

import dev.talma.jdbc.WarmUp;
import dev.talma.plumbing.LogThrottle;
import dev.talma.spi.PlainText;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs errors of the network. Errors of the same kind and the same peer are logged at most once in
/// 10 s, with the number of omitted lines. If every error were logged, everybody who can reach the
/// port could fill the disk with log lines.
final class ThrottledErrorLog {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster.network");

  private final Logger log = WarmUp.logger(LOG.getName());
  private final LogThrottle throttle = new LogThrottle(TimeSource.system(), Duration.ofSeconds(10));

  /// Logs an error, unless an error of the same kind and the same peer was logged shortly before.
  ///
  /// @param whom the peer: a node, or an IP address if the node is not known
  /// @param kind the kind of error
  /// @param sentence the text of the line
  void about(Object whom, String kind, String sentence) {
    long leftOut = throttle.admit(List.of(whom, kind));
    if (leftOut == 0) {
      log.warn("{} [{}]", PlainText.of(sentence), whom);
    } else if (leftOut > 0) {
      log.warn(
          "{} [{}], and {} more like this since the last line",
          PlainText.of(sentence),
          whom,
          leftOut);
    }
  }

  /// Logs normal events at the level DEBUG.
  static void aside(String sentence, Object... arguments) {
    LOG.debug(sentence, arguments);
  }
}
