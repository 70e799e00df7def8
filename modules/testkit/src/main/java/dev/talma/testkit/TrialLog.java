package dev.talma.testkit;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/// Holds Talma's log back during a [Trial], because injected faults are logged as real ones. SLF4J
/// has no call for this, so this class knows two backends: Logback and `slf4j-simple`.
///
/// *Threading*: any thread. The log belongs to the process, so trials that run at the same time all
/// get each line.
final class TrialLog implements AutoCloseable {
  private static final String NAME = "dev.talma";
  private static final int MOST_LINES = 10_000;
  private static final List<TrialLog> OPEN = new CopyOnWriteArrayList<>();

  /// Gives the log back to its backend. Guarded by the class.
  private static Runnable release = () -> {};

  /// Each element writes one of the last lines. Guarded by this object.
  private final Deque<Runnable> lines = new ArrayDeque<>();

  private TrialLog() {}

  static synchronized TrialLog hold() {
    if (OPEN.isEmpty()) {
      release = divert(LoggerFactory.getLogger(NAME));
    }
    var log = new TrialLog();
    OPEN.add(log);
    return log;
  }

  private static Runnable divert(org.slf4j.Logger logger) {
    return switch (logger.isDebugEnabled() ? "" : logger.getClass().getName()) {
      case "ch.qos.logback.classic.Logger" -> OfLogback.divert(logger);
      case "org.slf4j.simple.SimpleLogger" -> divertStandardError();
      default -> () -> {};
    };
  }

  /// This class is loaded only if the program has Logback.
  private static final class OfLogback extends AppenderBase<ILoggingEvent> {
    static Runnable divert(org.slf4j.Logger facade) {
      Logger logger = (Logger) facade;
      if (!logger.isAdditive()) {
        return () -> {}; // the program sends these lines to a place of its own
      }
      var appender = new OfLogback();
      appender.setContext(logger.getLoggerContext());
      appender.start();
      logger.addAppender(appender);
      logger.setAdditive(false);
      return () -> {
        logger.setAdditive(true);
        logger.detachAppender(appender);
      };
    }

    @Override
    protected void append(ILoggingEvent event) {
      event.prepareForDeferredProcessing();
      keep(() -> ((Logger) LoggerFactory.getLogger("dev")).callAppenders(event));
    }
  }

  private static Runnable divertStandardError() {
    PrintStream original = System.err;
    OutputStream held =
        new OutputStream() {
          @Override
          public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int from, int length) {
            byte[] copy = Arrays.copyOfRange(bytes, from, from + length);
            keep(() -> original.write(copy, 0, copy.length));
          }
        };
    System.setErr(new PrintStream(held, true, original.charset()));
    return () -> System.setErr(original);
  }

  private static void keep(Runnable line) {
    OPEN.forEach(log -> log.add(line));
  }

  private synchronized void add(Runnable line) {
    if (lines.size() == MOST_LINES) {
      lines.removeFirst();
    }
    lines.add(line);
  }

  /// Writes the lines that were held back.
  synchronized void show() {
    lines.forEach(Runnable::run);
  }

  @Override
  public void close() {
    synchronized (TrialLog.class) {
      if (OPEN.remove(this) && OPEN.isEmpty()) {
        release.run();
      }
    }
  }
}
