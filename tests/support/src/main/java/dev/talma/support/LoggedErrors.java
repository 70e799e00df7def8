package dev.talma.support;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/// Records the errors that the runtime logs, until [#close()]. By default, the log is switched off
/// in the tests.
public final class LoggedErrors implements AutoCloseable {
  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.talma");
  private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

  /// Begins to record.
  public LoggedErrors() {
    this(Level.ERROR);
  }

  /// Begins to record lines of a lower level, too.
  ///
  /// @param lowest the lowest level
  public LoggedErrors(Level lowest) {
    appender.start();
    logger.setAdditive(false);
    logger.setLevel(lowest);
    logger.addAppender(appender);
  }

  /// {@return the logged errors}
  public List<String> messages() {
    return List.copyOf(appender.list).stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Override
  public void close() {
    logger.detachAppender(appender);
    logger.setLevel(null);
    logger.setAdditive(true);
  }
}
