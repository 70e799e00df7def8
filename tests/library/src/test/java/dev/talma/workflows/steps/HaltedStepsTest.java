package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.TargetStoppedException;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.observation.Problem;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A step has had its effect, and Talma cannot store an outcome.
@ParameterizedClass
@MethodSource("setups")
class HaltedStepsTest extends WorkflowTestBase {
  /// The store of this test rejects each change with this text.
  private static final String REJECTED = "\u2192";

  enum Cause {
    NULL("has returned null"),
    UNSTORABLE("a workflow stores up to"),
    ERROR("NoClassDefFoundError"),
    REJECTED_RESULT("its outcome cannot be stored"),
    REJECTED_FAILURE("its outcome cannot be stored"),
    REJECTED_CHECKPOINT("its outcome cannot be stored");

    final String detail;

    Cause(String detail) {
      this.detail = detail;
    }
  }

  private volatile boolean isFixed;

  static Stream<Arguments> cases() {
    return Stream.of(Cause.values())
        .flatMap(cause -> Stream.of(Arguments.of(cause, false), Arguments.of(cause, true)));
  }

  private String send(Cause cause, Workflow flow) throws IOException {
    effect("send");
    if (isFixed) {
      return "sent";
    }
    return switch (cause) {
      case NULL -> null;
      case UNSTORABLE -> "x".repeat(9 << 20);
      case ERROR -> throw new NoClassDefFoundError("mail/Client");
      case REJECTED_RESULT -> REJECTED;
      case REJECTED_FAILURE -> throw new IOException(REJECTED);
      case REJECTED_CHECKPOINT -> {
        flow.attempt().checkpoint(String.class, REJECTED);
        yield "sent";
      }
    };
  }

  private void start(Cause cause, boolean isParallel, StepOptions<String> options) {
    Supplier<Store> real = stores;
    stores =
        () ->
            Spy.on(
                real.get(),
                (method, arguments, call) ->
                    method.equals("commit") && Arrays.toString(arguments).contains(REJECTED)
                        ? Collections.nCopies(
                            ((List<?>) arguments[0]).size(),
                            new Store.Outcome.Rejected(new IOException("no " + REJECTED)))
                        : call.run());
    start((_, flow) -> {
      flow.undo("refund", _ -> effect("refund"));
      return isParallel
          ? flow.async("send", String.class, _ -> send(cause, flow), options).get()
          : flow.step("send", String.class, _ -> send(cause, flow), options);
    });
    awaitHalt(cause, 1);
  }

  private void awaitHalt(Cause cause, int calls) {
    advanceUntil("the step has run", () -> effects.size() >= calls && isStuck(cause));
    for (int minute = 0; minute < 3; minute++) {
      time.advance(Duration.ofSeconds(61));
      assertEquals(Optional.empty(), await(Phase.STUCK, cause.detail).until());
    }
    assertEquals(Collections.nCopies(calls, "send"), effects);
  }

  /// A halted workflow wakes once a minute.
  private void restartAndPassAMinute() {
    crashAndRestart();
    time.advance(Duration.ofMinutes(1));
  }

  private boolean isStuck(Cause cause) {
    try {
      WorkflowStatus status = job().status();
      return status.phase() == Phase.STUCK && status.detail().contains(cause.detail);
    } catch (TargetStoppedException _) {
      return false; // the workflow's actor ends with the rejected commit
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  @Tag("long")
  @Tag("OV-9")
  void stepRunsAgainOnlyForARetryOrANewStart(Cause cause, boolean isParallel) {
    start(cause, isParallel, StepOptions.retry(Retry.upTo(1)));
    job().retry();
    awaitHalt(cause, 2);
    restartAndPassAMinute();
    awaitHalt(cause, 3);
    isFixed = true;
    restartAndPassAMinute();
    advanceUntil(
        "it continues without a caller", () -> !type.list(system(), Phase.DONE, "", 1).isEmpty());
    assertEquals(Collections.nCopies(4, "send"), effects);
  }

  @Test
  @Tag("OV-9")
  void newStartMakesNoAttemptAfterTheLifeOfTheKey() {
    start(
        Cause.NULL,
        false,
        StepOptions.<String>retry(Retry.upTo(1)).withKeyLife(Duration.ofHours(1)));
    time.advance(Duration.ofHours(2));
    crashAndRestart();
    await(Phase.STUCK, "Another attempt could have a second effect");
    assertEquals(List.of("send"), effects);
  }

  /// By its clock, the second instance has started before the halt, as in a rolling deploy.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("OV-9")
  void instanceThatRanBeforeTheHaltTriesTheStepToo(boolean isParallel) {
    Store shared = new MemoryStore();
    stores = () -> shared;
    var fixed =
        WorkflowType.resilient(
            "job",
            String.class,
            String.class,
            (String _, Workflow flow) -> {
              flow.undo("refund", _ -> effect("refund"));
              Workflow.Step<String> send = _ -> effect("fixed");
              return isParallel
                  ? flow.async("send", String.class, send).get()
                  : flow.step("send", String.class, send);
            });
    time.advance(Duration.ofMinutes(1));
    start(Cause.NULL, isParallel, StepOptions.retry(Retry.upTo(1)));
    close();
    var earlier = new VirtualTime();
    try (var other =
        ActorSystem.create(
            "jobs",
            s ->
                s.withStore(shared)
                    .withTimeSource(earlier)
                    .withAskTimeout(LONG)
                    .withTypes(fixed.actors()))) {
      earlier.advance(Duration.between(earlier.now(), time.now()));
      Await.until("it is repaired", () -> fixed.on(other, "1").status().phase() == Phase.DONE);
    }
    assertEquals(List.of("send", "fixed"), effects);
  }

  @Test
  void cancellationStillRunsTheUndos() {
    start(Cause.ERROR, false, StepOptions.retry(Retry.upTo(1)));
    job().cancel();
    await(Phase.CANCELLED, "");
    assertEquals(List.of("send", "refund"), effects);
  }

  @Test
  @Tag("OV-9")
  void rejectedCommitIsAProblemForFiveMinutes() {
    start(Cause.REJECTED_FAILURE, false, StepOptions.retry(Retry.upTo(2)));
    assertEquals(List.of("job"), rejectedTypes());
    time.advance(Duration.ofMinutes(2));
    Await.until("the problem is over", () -> rejectedTypes().isEmpty());
  }

  private List<String> rejectedTypes() {
    return system().problems().now().stream()
        .filter(it -> it.kind().equals(Problem.Kind.REJECTED_COMMIT))
        .map(Problem::subject)
        .toList();
  }
}
