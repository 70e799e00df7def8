package dev.talma.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
        .run(
            context -> {
              beginAsync(context);
              assertCloseWaits(context.getSourceApplicationContext());
            });
  }

  @Test
  void waitEndsTenSecondsAfterTheCloseBeganOrWithTheTask() {
    runner.run(
        context -> {
          var now = new AtomicLong();
          var tasks = new RunningTasks(context, now::get);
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

  @Test
  void closeDoesNotWaitForAPausedPool() {
    runner.run(
        context -> {
          var pool = context.getBean(ThreadPoolTaskExecutor.class);
          pool.stop();
          pool.execute(() -> {});
          Await.until("a thread has the task", () -> pool.getActiveCount() == 1);
          var tasks = new RunningTasks(context, () -> 0);
          tasks.onApplicationEvent(new ContextClosedEvent(context));
          assertFalse(tasks.mustWait());
        });
  }
}
