package dev.talma.spring;

import dev.talma.plumbing.LogOnce;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;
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
  static final String PROPERTY = "talma.spring-tasks-timeout";

  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.spring");
  private static final long REPORT_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();

  private final ConfigurableApplicationContext context;

  /// Counts from the beginning of the close, so that it overlaps the wait for the web server.
  private final long timeoutNanos;

  private final LongSupplier nanoTime;
  private final LogOnce waitLog = new LogOnce();

  /// Null until the application closes, so a mere stop of the context does not wait.
  private volatile @Nullable Long closeBeganAt;

  RunningTasks(ConfigurableApplicationContext context, Duration timeout, LongSupplier nanoTime) {
    this.context = context;
    this.timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
    this.nanoTime = nanoTime;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext() == context) {
      closeBeganAt = nanoTime.getAsLong();
    }
  }

  void await() {
    while (mustWait() && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(this, POLL_NANOS);
    }
  }

  /// Also logs once what a long wait is for, because the process may be killed before the wait ends.
  boolean mustWait() {
    Long beganAt = closeBeganAt;
    if (beganAt == null) {
      return false;
    }
    long elapsed = nanoTime.getAsLong() - beganAt;
    List<String> running = elapsed < timeoutNanos ? running() : List.of();
    if (!running.isEmpty() && elapsed >= REPORT_NANOS && waitLog.isFirst()) {
      LOG.info(
          "The shutdown of the actor system waits for {}, until {} ms after the application began to close. To shorten this wait, set {}; 0s turns it off",
          String.join(", ", running),
          TimeUnit.NANOSECONDS.toMillis(timeoutNanos),
          PROPERTY);
    }
    return !running.isEmpty();
  }

  /// Looks at the schedulers first, because a scheduled method may pass its work to an executor. A pool
  /// that Spring has paused, as in the cached context of a test, would never finish its tasks.
  private List<String> running() {
    List<String> found = new ArrayList<>();
    existing(ScheduledTaskHolder.class).values().stream()
        .flatMap(holder -> holder.getScheduledTasks().stream())
        .map(ScheduledTask::getTask)
        .filter(it -> it.getLastExecutionOutcome().status() == TaskExecutionOutcome.Status.STARTED)
        .forEach(it -> found.add("the @Scheduled method " + it));
    found.addAll(
        busy(ThreadPoolTaskScheduler.class, it -> it.isRunning() && it.getActiveCount() > 0));
    found.addAll(
        busy(
            ThreadPoolTaskExecutor.class,
            it -> it.isRunning() && (it.getQueueSize() > 0 || it.getActiveCount() > 0)));
    found.addAll(busy(SimpleAsyncTaskExecutor.class, RunningTasks::hasAwaitedThread));
    return found;
  }

  private <T> List<String> busy(Class<T> type, Predicate<T> hasTask) {
    return existing(type).entrySet().stream()
        .filter(it -> hasTask.test(it.getValue()))
        .map(it -> "the executor " + it.getKey())
        .toList();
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

  /// {@return the beans by their names} The close must not create a lazy bean.
  private <T> Map<String, T> existing(Class<T> type) {
    var beans = context.getBeanFactory();
    Map<String, T> found = new LinkedHashMap<>();
    for (String name : beans.getBeanNamesForType(type, false, false)) {
      Object bean = beans.getSingleton(name);
      if (type.isInstance(bean)) {
        found.put(name, type.cast(bean));
      }
    }
    return found;
  }
}
