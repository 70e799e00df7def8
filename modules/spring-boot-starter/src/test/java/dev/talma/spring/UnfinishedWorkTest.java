package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class UnfinishedWorkTest {
  @Test
  @Tag("CL-8")
  void lifeCycleDoesNotThrowBesideAHungActor() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withPropertyValues("talma.cluster.enabled=false", "talma.stop-timeout=200ms")
        .run(context -> {
          ActorSystem system = context.getBean(ActorSystem.class);
          system
              .spawn(Actor.<String>handler(() -> (_, _) -> new CountDownLatch(1).await()))
              .send("hang");

          context.getBean(SystemLifecycle.class).stop();

          assertThat(system.isTerminated()).isTrue();
        });
  }
}
