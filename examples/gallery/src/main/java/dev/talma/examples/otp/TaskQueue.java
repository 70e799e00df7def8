package dev.talma.examples.otp;

import dev.talma.ActorSystem;
import dev.talma.TaskResult;
import dev.talma.otp.Agent;
import dev.talma.otp.Task;
import dev.talma.otp.TaskSupervisor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/// Runs a few jobs at the same time, each as a task. If a task fails, the job is tried again. The
/// results have the order of the jobs. An agent counts the attempts of each job.
///
/// In a cluster: no, tasks end with their node. The example `job-queue` stores its jobs.
final class TaskQueue {
  static final int AT_ONCE = 3;
  static final int TRIES = 3;
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// @param work may run several times, so it must be idempotent
  record Job(String name, Callable<String> work) {}

  /// A slow job occupies only one of the slots. An interrupt of the caller cancels all jobs.
  ///
  /// @param pause the wait between two attempts, in which an external service can recover
  static List<String> run(ActorSystem system, List<Job> jobs, Duration pause) {
    var workers = TaskSupervisor.of(system.spawn(TaskSupervisor.actor(Integer.MAX_VALUE)));
    try {
      return Task.parallelMap(system, jobs, AT_ONCE, job -> withRetries(workers, job, pause));
    } finally {
      workers.ref().stop(); // interrupts the remaining tasks
    }
  }

  private static String withRetries(TaskSupervisor workers, Job job, Duration pause)
      throws InterruptedException {
    for (int attempt = 1; attempt <= TRIES; attempt++) {
      if (attempt > 1) {
        Thread.sleep(pause);
      }
      Task<String> task = workers.asyncNolink(job.work());
      if (task.yield(TIMEOUT).orElse(null) instanceof TaskResult.Success<String>(String result)) {
        return result;
      }
      task.cancel(); // does not wait, because the work may ignore its interrupt
    }
    return job.name() + " failed " + TRIES + " times";
  }

  /// @param broken how often the job fails before it succeeds
  private static Job job(String name, int broken, Agent<Map<String, Integer>> tries) {
    return new Job(name, () -> work(name, broken, tries));
  }

  private static String work(String name, int broken, Agent<Map<String, Integer>> tries) {
    int attempt =
        tries.getAndUpdate(counts -> {
          Map<String, Integer> next = new TreeMap<>(counts);
          int now = next.merge(name, 1, Integer::sum);
          return new Agent.Next<>(now, next);
        });
    if (attempt <= broken) {
      throw new IllegalStateException(name + " is broken");
    }
    return name + " done";
  }

  static void main(String[] args) {
    try (var system = ActorSystem.create("queue")) {
      Agent<Map<String, Integer>> tries = Agent.start(system, "tries", TreeMap::new);
      List<Job> jobs =
          List.of(
              job("sweep", 0, tries),
              job("wash", 2, tries),
              job("iron", 0, tries),
              job("mend", 9, tries),
              job("fold", 1, tries));
      for (String line : run(system, jobs, Duration.ofMillis(100))) {
        IO.println(line);
      }
      IO.println("tries: " + tries.get(counts -> counts));
    }
  }

  private TaskQueue() {}
}
