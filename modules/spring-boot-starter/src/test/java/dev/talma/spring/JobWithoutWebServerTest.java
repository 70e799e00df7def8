package dev.talma.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Supervision;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/// A job without a web server closes its application before the starter's listeners learn that the
/// application is ready.
class JobWithoutWebServerTest {
  /// Begins after Spring Boot has reset the logging library.
  private static LoggedErrors log;

  @ImportAutoConfiguration({
    TalmaAutoConfiguration.class,
    ApplicationAvailabilityAutoConfiguration.class
  })
  static class Job implements ApplicationListener<ApplicationReadyEvent>, Ordered {
    private final boolean endsSystem;

    Job(Environment environment) {
      endsSystem = environment.getRequiredProperty("job.ends-system", Boolean.class);
    }

    @Bean
    static ActorType<String> poller() {
      return ActorType.of(
              "poller", String.class, () -> Actor.handler(String.class, () -> (_, _) -> {}))
          .withAlwaysRunning("main");
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
      log = new LoggedErrors(Level.INFO);
      var context = event.getApplicationContext();
      if (endsSystem) {
        Actor<String> crashing =
            (_, _) -> {
              throw new IllegalStateException("on purpose");
            };
        context.getBean(ActorSystem.class).spawn(crashing.supervised(Supervision.escalate()));
        var availability = context.getBean(ApplicationAvailability.class);
        Await.until(
            "a broken liveness", () -> availability.getLivenessState() == LivenessState.BROKEN);
      }
      context.close();
    }
  }

  @AfterEach
  void closeLog() {
    if (log != null) {
      log.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true"})
  void runReturnsWithoutAHint(boolean isLazy, boolean endsSystem) {
    var context =
        SpringApplication.run(
            Job.class,
            "--spring.main.web-application-type=none",
            "--spring.main.register-shutdown-hook=false",
            "--spring.main.lazy-initialization=" + isLazy,
            "--talma.cluster.enabled=false",
            "--talma.store.enabled=false",
            "--job.ends-system=" + endsSystem);
    assertFalse(context.isActive());
    assertEquals(List.of(), log.all("spring.main.keep-alive"));
  }
}
