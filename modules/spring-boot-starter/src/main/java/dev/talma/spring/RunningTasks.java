package dev.talma.spring;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.springframework.beans.BeansException;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.TaskExecutionOutcome;

/// Lets running `@Scheduled` and `@Async` methods finish before the actor system closes.
///
/// Spring waits for these tasks only after the system's phase. The system cannot close after that
/// wait, because actors may need the executors for their last messages. So this class only looks at
/// the executors, and stops none of them.
///
/// *Threading*: any thread.
final class RunningTasks implements ApplicationListener<ContextClosedEvent>, Ordered {
  /// Counts from the beginning of the close, so that it overlaps the wait for the web server.
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();

  private final ConfigurableApplicationContext context;
  private final LongSupplier nanoTime;

  /// In the past until the application closes, so a mere stop of the context does not wait.
  private volatile long deadline;

  RunningTasks(ConfigurableApplicationContext context, LongSupplier nanoTime) {
    this.context = context;
    this.nanoTime = nanoTime;
    this.deadline = nanoTime.getAsLong();
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext() == context) {
      deadline = nanoTime.getAsLong() + MAX_WAIT.toNanos();
    }
  }

  void await() {
    while (mustWait() && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(this, POLL_NANOS);
    }
  }

  /// Looks at the schedulers first, because a scheduled method may pass its work to an executor. A pool
  /// that Spring has paused, as in the cached context of a test, would never finish its tasks.
  boolean mustWait() {
    return nanoTime.getAsLong() - deadline < 0
        && (existing(ScheduledTaskHolder.class).anyMatch(RunningTasks::runsMethod)
            || existing(ThreadPoolTaskScheduler.class)
                .anyMatch(it -> it.isRunning() && it.getActiveCount() > 0)
            || existing(ThreadPoolTaskExecutor.class)
                .anyMatch(
                    it -> it.isRunning() && (it.getQueueSize() > 0 || it.getActiveCount() > 0))
            || existing(SimpleAsyncTaskExecutor.class).anyMatch(RunningTasks::hasAwaitedThread));
  }

  private static boolean runsMethod(ScheduledTaskHolder holder) {
    return holder.getScheduledTasks().stream()
        .map(it -> it.getTask().getLastExecutionOutcome().status())
        .anyMatch(TaskExecutionOutcome.Status.STARTED::equals);
  }

  /// The executor of virtual threads waits for its tasks only if it has a termination timeout. It has no
  /// accessor for the timeout or for the threads.
  private static boolean hasAwaitedThread(SimpleAsyncTaskExecutor executor) {
    var fields = new DirectFieldAccessor(executor);
    try {
      return fields.getPropertyValue("taskTerminationTimeout") instanceof Long millis
          && millis > 0
          && fields.getPropertyValue("activeThreads") instanceof Collection<?> threads
          && !threads.isEmpty();
    } catch (BeansException _) {
      return false; // another version of Spring must not break the close
    }
  }

  /// The close must not create a lazy bean.
  private <T> Stream<T> existing(Class<T> type) {
    var beans = context.getBeanFactory();
    return Stream.of(beans.getBeanNamesForType(type, false, false))
        .flatMap(name -> Stream.ofNullable(beans.getSingleton(name)))
        .filter(type::isInstance)
        .map(type::cast);
  }
}
