package dev.talma.support;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.slf4j.LoggerFactory;

/// Records the errors that the runtime logs, until [#close()]. By default, the log is switched off
/// in the tests. A *line* begins with its level, as in `WARN text`.
public final class LoggedErrors implements AutoCloseable {
  private final Logger logger;
  private final boolean wasAdditive;
  private final List<ILoggingEvent> events = new ArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          event.prepareForDeferredProcessing();
          add(event);
        }
      };

  /// Begins to record.
  public LoggedErrors() {
    this(Level.ERROR);
  }

  /// Begins to record lines of a lower level, too.
  public LoggedErrors(Level lowest) {
    this("dev.talma", lowest);
  }

  /// Begins to record the lines of one logger.
  public LoggedErrors(String name, Level lowest) {
    logger = (Logger) LoggerFactory.getLogger(name);
    wasAdditive = logger.isAdditive();
    appender.setContext(logger.getLoggerContext());
    appender.start();
    logger.setAdditive(false);
    logger.setLevel(lowest);
    logger.addAppender(appender);
  }

  private synchronized void add(ILoggingEvent event) {
    events.add(event);
    notifyAll();
  }

  /// {@return the events so far}
  public synchronized List<ILoggingEvent> events() {
    return List.copyOf(events);
  }

  /// {@return the texts of the events}
  public List<String> messages() {
    return events().stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  /// {@return the lines that begin with a text}
  public List<String> lines(String beginning) {
    return all("").stream().filter(it -> it.startsWith(beginning)).toList();
  }

  /// {@return the lines that contain a text}
  public List<String> all(String part) {
    return events().stream().map(LoggedErrors::line).filter(it -> it.contains(part)).toList();
  }

  /// Waits for a line that begins with a text.
  public void awaitLine(String beginning) {
    int _ = await(beginning, String::startsWith);
  }

  /// {@return the next line that contains a text} Waits for it, and forgets it and all earlier lines.
  public synchronized String next(String part) {
    int place = await(part, String::contains);
    String line = line(events.get(place));
    events.subList(0, place + 1).clear();
    return line;
  }

  private synchronized int await(String text, BiPredicate<String, String> matches) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    try {
      for (int place = 0; end - System.nanoTime() > 0; ) {
        if (place == events.size()) {
          TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        } else if (matches.test(line(events.get(place)), text)) {
          return place;
        } else {
          place++;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw new AssertionError(text + " is not in " + all(""));
  }

  private static String line(ILoggingEvent event) {
    return event.getLevel() + " " + event.getFormattedMessage();
  }

  @Override
  public void close() {
    logger.detachAppender(appender);
    logger.setLevel(null);
    logger.setAdditive(wasAdditive);
  }
}
