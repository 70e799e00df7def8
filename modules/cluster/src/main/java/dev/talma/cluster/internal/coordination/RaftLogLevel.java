package dev.talma.cluster.internal.coordination;

import java.lang.reflect.Method;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the routine lines of MicroRaft out of the log. It logs each election and each change of
/// the voters on many lines, some of them as warnings, although a normal deploy causes them.
///
/// SLF4J cannot set levels. So this class knows Logback and `slf4j-simple`; with another back end,
/// the program sets the level itself. A level that the program has set for `io.microraft` stays.
final class RaftLogLevel {
  private static final String NAME = "io.microraft";
  private static final String SIMPLE_PROPERTY = "org.slf4j.simpleLogger.log." + NAME;

  private RaftLogLevel() {}

  static void raiseToError() {
    Logger logger = LoggerFactory.getLogger(NAME);
    if (!logger.isWarnEnabled()) {
      return;
    }
    switch (logger.getClass().getName()) {
      case "ch.qos.logback.classic.Logger" -> raiseInLogback(logger);
      case "org.slf4j.simple.SimpleLogger" ->
          System.getProperties().putIfAbsent(SIMPLE_PROPERTY, "error");
      default -> {}
    }
  }

  private static void raiseInLogback(Logger logger) {
    try {
      Method present = logger.getClass().getMethod("getLevel");
      if (present.invoke(logger) == null) {
        Class<?> level = present.getReturnType();
        logger
            .getClass()
            .getMethod("setLevel", level)
            .invoke(logger, level.getField("ERROR").get(null));
      }
    } catch (ReflectiveOperationException e) {
      logger.debug("The level of this logger cannot be set", e);
    }
  }
}
