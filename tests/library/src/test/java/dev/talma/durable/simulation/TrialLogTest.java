package dev.talma.durable.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.Simulation;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class TrialLogTest {
  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final Logger talma = (Logger) LoggerFactory.getLogger("dev.talma");
  private final ListAppender<ILoggingEvent> console = new ListAppender<>();
  private final AtomicInteger trials = new AtomicInteger();

  @BeforeEach
  void listen() {
    console.start();
    root.addAppender(console);
    talma.setLevel(Level.WARN);
  }

  @AfterEach
  void restore() {
    talma.setLevel(null);
    root.detachAppender(console);
  }

  private void simulate(int failing) {
    Simulation.defaults()
        .withSeeds(3)
        .check(trial -> {
          int number = trials.incrementAndGet();
          trial.start(new MemoryStore());
          talma.error("trial {}", number);
          if (number == failing) {
            throw new AssertionError("on purpose");
          }
        });
  }

  private List<String> shown() {
    synchronized (console) {
      return console.list.stream()
          .map(ILoggingEvent::getFormattedMessage)
          .filter(line -> line.startsWith("trial "))
          .toList();
    }
  }

  @Test
  void passingSimulationLogsNothingAndGivesTheLogBack() {
    simulate(0);
    talma.error("trial over");
    assertEquals(List.of("trial over"), shown());
  }

  @Test
  void onlyTheFailingTrialShowsItsLog() {
    assertThrows(ExpectationError.class, () -> simulate(2));
    assertEquals(List.of("trial 2"), shown());
  }

  @Test
  void debugLevelShowsAllTrials() {
    talma.setLevel(Level.DEBUG);
    simulate(0);
    assertEquals(List.of("trial 1", "trial 2", "trial 3"), shown());
  }
}
