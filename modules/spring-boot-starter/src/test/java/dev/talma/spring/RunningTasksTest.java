package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

class RunningTasksTest {
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  TalmaAutoConfiguration.class,
                  TaskExecutionAutoConfiguration.class,
                  TaskSchedulingAutoConfiguration.class))
          .withPropertyValues("talma.cluster.enabled=false");

  private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
  private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();

  @EnableScheduling
  static class Nightly {
    private final Runnable work;

    Nightly(Runnable work) {
      this.work = work;
    }

    @Scheduled(fixedDelay = 86_400_000)
    void run() {
      work.run();
    }
  }

  private static Duration timeoutOf(ApplicationContext context) {
    return context.getBean(TalmaProperties.class).springTasksTimeout();
  }

  private void work() {
    begun.complete(true);
    mayEnd.join();
  }

  /// Uses the executor of `@Async` methods.
  private void beginAsync(ApplicationContext context) {
    context.getBean("applicationTaskExecutor", Executor.class).execute(this::work);
    begun.join();
  }

  private void assertCloseWaits(ConfigurableApplicationContext context)
      throws InterruptedException {
    ActorSystem system = context.getBean(ActorSystem.class);
    begun.join();
    Thread closer = Thread.ofPlatform().start(context::close);
    try {
      Await.until("the close waits", () -> LockSupport.getBlocker(closer) instanceof RunningTasks);
      assertTrue(system.spawn(Actor.parent(_ -> {})).isAlive());
    } finally {
      mayEnd.complete(true);
      closer.join();
    }
    assertTrue(system.isTerminated());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void systemOutlivesAScheduledMethod(boolean isVirtual) {
    runner
        .withPropertyValues("spring.threads.virtual.enabled=" + isVirtual)
        .withBean(Nightly.class, () -> new Nightly(this::work))
        .run(context -> assertCloseWaits(context.getSourceApplicationContext()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void systemOutlivesAnAsyncMethod(boolean isVirtual) {
    runner
        .withPropertyValues(
            "spring.threads.virtual.enabled=" + isVirtual,
            "spring.task.execution.shutdown.await-termination=" + isVirtual,
            "spring.task.execution.shutdown.await-termination-period=1m")
        .run(context -> {
          beginAsync(context);
          assertCloseWaits(context.getSourceApplicationContext());
        });
  }

  @Test
  void waitEndsTenSecondsAfterTheCloseBeganOrWithTheTask() {
    runner.run(context -> {
      var now = new AtomicLong();
      var tasks = new RunningTasks(context, timeoutOf(context), now::get);
      beginAsync(context);
      try {
        assertFalse(tasks.mustWait(), "before the close");
        tasks.onApplicationEvent(new ContextClosedEvent(context));
        now.set(Duration.ofSeconds(10).toNanos());
        assertFalse(tasks.mustWait());
        now.decrementAndGet();
        assertTrue(tasks.mustWait());
      } finally {
        mayEnd.complete(true);
      }
      Await.until("the wait ends with the task", () -> !tasks.mustWait());
    });
  }

  @ParameterizedTest
  @CsvSource({"0s, false", "0, false", "1h, true", "999999d, true"})
  void propertyDecidesWhetherTheCloseWaits(String timeout, boolean waits) {
    runner
        .withPropertyValues("talma.spring-tasks-timeout=" + timeout)
        .run(context -> {
          beginAsync(context);
          try {
            var tasks = context.getBean(RunningTasks.class);
            tasks.onApplicationEvent(new ContextClosedEvent(context.getSourceApplicationContext()));
            assertEquals(waits, tasks.mustWait());
          } finally {
            mayEnd.complete(true);
          }
        });
  }

  @ParameterizedTest
  @CsvSource({
    "false, the executor applicationTaskExecutor",
    "true, the @Scheduled method dev.talma.spring.RunningTasksTest$Nightly.run"
  })
  void waitOfTwoSecondsLogsItsCauseOnce(boolean isScheduled, String cause) {
    (isScheduled ? runner.withBean(Nightly.class, () -> new Nightly(this::work)) : runner)
        .run(context -> {
          if (!isScheduled) {
            beginAsync(context);
          }
          begun.join();
          var now = new AtomicLong();
          var tasks = new RunningTasks(context, Duration.ofSeconds(3), now::get);
          try (var log = new LoggedErrors(Level.INFO)) {
            tasks.onApplicationEvent(new ContextClosedEvent(context));
            now.set(Duration.ofSeconds(2).toNanos() - 1);
            assertTrue(tasks.mustWait());
            assertThat(log.all("talma.spring-tasks-timeout")).isEmpty();

            now.incrementAndGet();
            assertTrue(tasks.mustWait());
            assertThat(log.all("talma.spring-tasks-timeout"))
                .singleElement()
                .asString()
                .contains(cause, "3000 ms");

            now.set(Duration.ofSeconds(3).toNanos() - 1);
            assertTrue(tasks.mustWait());
            now.incrementAndGet();
            assertFalse(tasks.mustWait());
            assertThat(log.all("talma.spring-tasks-timeout")).hasSize(1);
          } finally {
            mayEnd.complete(true);
          }
        });
  }

  @Test
  void closeDoesNotWaitForAPausedPool() {
    runner.run(context -> {
      var pool = context.getBean(ThreadPoolTaskExecutor.class);
      pool.stop();
      pool.execute(() -> {});
      Await.until("a thread has the task", () -> pool.getActiveCount() == 1);
      var tasks = new RunningTasks(context, timeoutOf(context), () -> 0);
      tasks.onApplicationEvent(new ContextClosedEvent(context));
      assertFalse(tasks.mustWait());
    });
  }
}
