package dev.talma.testkit;

import dev.talma.ActorType;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.StepInterceptor;
import dev.talma.workflow.inspect.StoredWork;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// Runs workflows on virtual time, and crashes them. Needs the artifact `talma-workflow`, and a
/// [TestSystem] with a store.
@SuppressWarnings("exports") // only a program with workflows uses this class
public final class TestWorkflows {
  /// How often [#finish] moves the clock before it gives up.
  private static final int MOST_WAITS = 10_000;

  private TestWorkflows() {}

  /// {@return a copy of a type whose workflows are killed twice at each step, ask, start and undo}
  /// The first kill comes before the code of the step. The second comes after the code, before its
  /// result is stored. So the function is replayed at each step, and each step runs twice with the
  /// same key. Code that makes other calls in a replay gets stuck, which fails the test. A step that
  /// changes a variable of the function only gives a wrong result, so assert the result, too.
  ///
  /// In a Spring test, the property `talma.test.crashing=true` applies this method to each workflow type bean.
  ///
  /// @param type the type; use only the copy in the test, also in `withTypes`
  /// @param <I> the type of the input
  /// @param <R> the type of the result
  public static <I, R> WorkflowType<I, R> crashing(WorkflowType<I, R> type) {
    var kills = new Kills();
    WorkflowType<I, R> copy = kills.addTo(type);
    kills.type.set(copy);
    return copy;
  }

  private static final class Kills implements StepInterceptor {
    private final AtomicReference<WorkflowType<?, ?>> type = new AtomicReference<>();
    private final Map<String, Integer> attempts = new ConcurrentHashMap<>();

    @Override
    public <T> T around(Workflow flow, String step, String key, Callable<T> attempt)
        throws Exception {
      int number = attempts.merge(key, 1, Integer::sum);
      if (number == 1) {
        kill(flow);
      }
      try {
        return attempt.call();
      } finally {
        if (number == 2) {
          kill(flow);
        }
      }
    }

    private void kill(Workflow flow) throws InterruptedException {
      ActorType<?> copy = Objects.requireNonNull(type.get()).actors();
      if (flow.system().settings().types().stream()
          .anyMatch(known -> known != copy && known.name().equals(copy.name()))) {
        throw new ExpectationError(
            "withTypes has another type named \"%s\", which would take over after the first kill, so the workflow would crash only once. Give the result of crashing to withTypes. In a Spring test, set talma.test.crashing=true instead"
                .formatted(copy.name()));
      }
      flow.system().actor(copy, flow.attempt().workflow()).kill();
      new CountDownLatch(1).await(); // until the kill interrupts this thread
    }
  }

  /// Waits until a workflow has ended, or cannot continue yet, for example because it sleeps or
  /// waits for a message. Does not move the clock.
  ///
  /// @param system the system
  /// @param workflow the workflow
  /// @return its status
  /// @throws ExpectationError if the workflow is stuck, or still runs after the patience of the
  ///   system
  public static WorkflowStatus settle(TestSystem system, WorkflowHandle<?, ?> workflow) {
    List<WorkflowStatus> seen = new ArrayList<>();
    system.await(
        "the workflow " + workflow + " waits or has ended",
        () -> {
          seen.addFirst(workflow.status());
          Instant now = system.settings().timeSource().now();
          return seen.getFirst().phase() != Phase.RUNNING
              && seen.getFirst().until().map(now::isBefore).orElse(true);
        });
    WorkflowStatus status = seen.getFirst();
    if (status.phase() == Phase.STUCK) {
      throw new ExpectationError("The workflow " + workflow + " is " + status);
    }
    return status;
  }

  /// Moves the virtual clock from one deadline of a workflow to the next, until the workflow ends.
  /// While the clock moves, the timers and reminders of all actors fire at their due times. If more
  /// than 500 timers fire during one wait of the workflow, the later timers may be late by up to
  /// 0.2% of that wait.
  ///
  /// @param system a system on virtual time
  /// @param workflow the workflow
  /// @param awaited other workflows that this workflow awaits, if the clock must also move to their
  ///   deadlines
  /// @param <R> the type of the result
  /// @return the result, as from [WorkflowHandle#result]
  /// @throws ExpectationError if one of the workflows is stuck, or waits for something that does
  ///   not come
  public static <R> R finish(
      TestSystem system, WorkflowHandle<?, R> workflow, WorkflowHandle<?, ?>... awaited) {
    for (int waits = 0; waits < MOST_WAITS; waits++) {
      WorkflowStatus status = settle(system, workflow);
      if (status.phase() != Phase.WAITING) {
        return workflow.result(system.settings().askTimeout());
      }
      system.await(
          "the workflow %s gets what it waits for: %s".formatted(workflow, status.detail()),
          () -> {
            Optional<Instant> next = nextDeadline(system, status, awaited);
            if (!workflow.status().equals(status)) {
              return true;
            }
            List<WorkflowStatus> before = statuses(workflow, awaited);
            next.ifPresent(time ->
                system.advanceUntil(time, () -> !statuses(workflow, awaited).equals(before)));
            return next.isPresent();
          });
    }
    throw new ExpectationError(
        "The workflow %s has not ended after %d waits: %s. Does it loop, or give a step another name in each replay?"
            .formatted(workflow, MOST_WAITS, workflow.status()));
  }

  private static List<WorkflowStatus> statuses(
      WorkflowHandle<?, ?> own, WorkflowHandle<?, ?>... awaited) {
    return Stream.concat(Stream.of(own), Stream.of(awaited)).map(WorkflowHandle::status).toList();
  }

  private static Optional<Instant> nextDeadline(
      TestSystem system, WorkflowStatus own, WorkflowHandle<?, ?>... awaited) {
    List<Instant> deadlines = new ArrayList<>();
    own.until().ifPresent(deadlines::add);
    if (StoredWork.awaitsPermit(own)) { // a rate needs the clock
      deadlines.add(system.time().now().plusSeconds(1));
    }
    for (WorkflowHandle<?, ?> other : awaited) {
      settle(system, other).until().ifPresent(deadlines::add);
    }
    system.settle();
    return deadlines.stream().min(Comparator.naturalOrder());
  }
}
