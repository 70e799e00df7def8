package dev.talma.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.Supervision;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

class LivenessTest {
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  TalmaAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class))
          .withPropertyValues("talma.cluster.enabled=false");

  private static LivenessState liveness(ApplicationContext context) {
    return context
        .getBean(ApplicationAvailability.class)
        .getState(LivenessState.class, LivenessState.CORRECT);
  }

  private static void endByItself(ApplicationContext context) {
    Actor<String> crashing =
        (_, _) -> {
          throw new IllegalStateException("on purpose");
        };
    context.getBean(ActorSystem.class).spawn(crashing.supervised(Supervision.escalate()));
    Await.until("a broken liveness", () -> liveness(context) == LivenessState.BROKEN);
  }

  @Test
  void systemThatEndsDuringTheStartStillFailsTheLivenessAfterwards() {
    runner.run(context -> {
      endByItself(context);

      AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
      context.publishEvent(
          new ApplicationReadyEvent(
              new SpringApplication(), new String[0], context, Duration.ZERO));

      assertEquals(LivenessState.BROKEN, liveness(context));
    });
  }

  @Test
  void onlyAnUnexpectedEndCountsAndANewSystemIsLive() {
    runner.run(context -> {
      try (var log = new LoggedErrors()) {
        context.getBean(ActorSystem.class).close();
        context.start();
        context.stop();
        context.start();
        endByItself(context);
        context.start();

        assertEquals(LivenessState.CORRECT, liveness(context));
        assertEquals(1, log.all("has ended by itself").size());
      }
    });
  }
}
