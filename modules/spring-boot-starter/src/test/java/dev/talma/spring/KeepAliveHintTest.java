package dev.talma.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.support.LoggedErrors;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class KeepAliveHintTest {
  @ParameterizedTest
  @CsvSource({
    "true, talma.name=worker, 1",
    "false, talma.name=worker, 0",
    "true, spring.main.keep-alive=true, 0",
    "true, spring.main.keep-alive=false, 0",
    "true, local.server.port=8080, 0"
  })
  void onlyAWorkerThatMayExitByMistakeGetsTheHint(boolean alwaysRuns, String property, int lines) {
    var type =
        ActorType.of("poller", String.class, () -> Actor.handler(String.class, () -> (_, _) -> {}));
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withPropertyValues("talma.cluster.enabled=false", property)
        .withBean(ActorType.class, () -> alwaysRuns ? type.withAlwaysRunning("main") : type)
        .run(context -> {
          try (var log = new LoggedErrors(Level.INFO)) {
            context.publishEvent(
                new ApplicationReadyEvent(
                    new SpringApplication(),
                    new String[0],
                    context.getSourceApplicationContext(),
                    Duration.ZERO));
            assertEquals(lines, log.all("spring.main.keep-alive").size());
          }
        });
  }
}
