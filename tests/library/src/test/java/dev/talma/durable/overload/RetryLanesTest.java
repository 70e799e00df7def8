package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.SystemSettings;
import dev.talma.admin.Bound;
import dev.talma.durable.Intervention;
import dev.talma.durable.Retries;
import dev.talma.durable.RetryLanes;
import dev.talma.durable.overload.Jobs.Source;
import dev.talma.testkit.Await;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.Remedy;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The first attempt of each job fails at once, and its retry takes a while.
class RetryLanesTest {
  private static final String PROPERTY = "talma.default-retry-lanes";
  private static final Backoff DELAY = Backoff.fixed(Duration.ofSeconds(1));

  private final Processes processes = new Processes();
  private final BusyClock clock = processes.clock;
  private final Set<String> failed = ConcurrentHashMap.newKeySet();
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger peak = new AtomicInteger();
  private volatile Duration length = Duration.ofHours(1);
  private int attempts = 2;
  private Optional<RetryLanes> lanes = Optional.empty();
  private UnaryOperator<SystemSettings> settings = UnaryOperator.identity();
  private UnaryOperator<WorkflowType<String, dev.talma.Done>> options = UnaryOperator.identity();
  private Jobs jobs;
  private ActorSystem system;

  private void work(String name) throws Exception {
    if (name.equals("healthy")) {
      return;
    }
    if (failed.add(name)) {
      throw new IOException("busy");
    }
    peak.accumulateAndGet(running.incrementAndGet(), Math::max);
    try {
      clock.pass(length);
      if (name.equals("broken")) {
        throw new IOException("still busy");
      }
    } finally {
      running.decrementAndGet();
    }
  }

  private void boot() {
    system =
        processes.start(
            settings,
            lanes
                .map(jobs.actors::withRetryLanes)
                .orElse(jobs.actors)
                .withRetries(new Retries(attempts, DELAY)),
            options
                .apply(lanes.map(jobs.workflows::withRetryLanes).orElse(jobs.workflows))
                .actors());
  }

  private void start(Source source, int count) {
    Retry retry = Retry.upTo(attempts).withDelays(DELAY).withTimeout(Duration.ofDays(1));
    jobs = new Jobs(source, count % 2 == 1, retry, (name, _) -> work(name));
    boot();
    jobs.submit(system, Jobs.names(count));
    processes.advanceUntil("all have failed once", () -> failed.size() == count);
    pass(3);
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      clock.step(Duration.ofSeconds(1));
    }
  }

  private void awaitRunning(int count) {
    Await.untilPasses(() -> assertEquals(count, running.get()));
    clock.awaitRest();
    assertEquals(count, running.get());
  }

  private String waitingForLane() {
    return Jobs.names(failed.size()).stream()
        .filter(it -> jobs.workflows.on(system, it).status().detail().startsWith("a retry lane"))
        .findFirst()
        .orElseThrow();
  }

  @AfterEach
  void close() {
    System.clearProperty(PROPERTY);
    if (system != null) {
      processes.kill(system);
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("OV-7")
  void fourLastAttemptsRunAndTheOthersFollowAfterAMinute(Source source) {
    start(source, 10);
    pass(50);
    awaitRunning(4);
    pass(15);
    awaitRunning(10);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("OV-7")
  @Tag("long")
  void waitStartsAgainWhileRetriesThatHaveWaitedSucceed(Source source) {
    length = Duration.ofSeconds(20);
    start(source, 21);
    processes.advanceUntil("all are done", () -> jobs.done.size() == 21);
    assertEquals(4, peak.get());
    assertTrue(clock.seconds() < 6 * 20 + 15, "a free lane is taken at once: " + clock.seconds());
  }

  @ParameterizedTest
  @EnumSource(names = {"REMINDER", "MESSAGE", "STEP", "PARALLEL_STEP"})
  @Tag("OV-7")
  void successBesideAFullLaneDoesNotProlongTheWaitOfOthers(Source source) {
    start(source, 4);
    awaitRunning(4);
    length = Duration.ofSeconds(1);
    for (String name : List.of("early", "middle", "late")) {
      jobs.submit(system, List.of(name));
      processes.advanceUntil("it has failed once", () -> failed.contains(name));
      pass(10);
    }
    assertEquals(Set.of(), jobs.done);
    pass(60);
    Await.untilPasses(() -> assertEquals(Set.of("early", "middle", "late"), jobs.done));
  }

  @ParameterizedTest
  @EnumSource(names = {"REMINDER", "MESSAGE", "STEP"})
  @Tag("OV-7")
  void attemptBeforeTheLastHasFourTimesTheWidthThatTheTypeSets(Source source) {
    attempts = 3;
    lanes = Optional.of(new RetryLanes(2, Duration.ofSeconds(20)));
    start(source, 12);
    awaitRunning(8);
    pass(21);
    awaitRunning(12);
  }

  @ParameterizedTest
  @EnumSource(names = {"REMINDER", "MESSAGE", "STEP"})
  void lanesCanBeSwitchedOff(Source source) {
    lanes = Optional.of(RetryLanes.off());
    start(source, 10);
    awaitRunning(10);
  }

  @Test
  @Tag("OV-7")
  void waitingRetryHoldsNoSlotOfMaxRunning() {
    options = type -> type.withMaxRunning(5);
    start(Source.STEP, 10);
    awaitRunning(4);
    assertEquals(Phase.WAITING, jobs.workflows.on(system, waitingForLane()).status().phase());
    jobs.submit(system, List.of("healthy"));
    Await.until("it is done while the clock stands still", () -> jobs.done.contains("healthy"));
  }

  @Test
  void waitingReminderKeepsNoOtherMessageOfItsActorWaiting() {
    start(Source.REMINDER, 10);
    awaitRunning(4);
    var answered = new AtomicInteger();
    for (String name : Jobs.names(10)) {
      var _ =
          system
              .actor(jobs.actors, name)
              .askAsync(new Jobs.SendTo(List.of()))
              .thenRun(answered::incrementAndGet);
    }
    Await.until("six actors answer", () -> answered.get() == 6);
    awaitRunning(4);
  }

  @ParameterizedTest
  @EnumSource(names = {"STEP", "PARALLEL_STEP"})
  void cancellationAndRetryOfAnOperatorEndTheWait(Source source) {
    start(source, 10);
    awaitRunning(4);
    String cancelled = waitingForLane();
    jobs.workflows.on(system, cancelled).cancel();
    Await.until("it is undone while the clock stands still", () -> jobs.undone.contains(cancelled));
    jobs.workflows.on(system, waitingForLane()).retry();
    awaitRunning(5);
  }

  @ParameterizedTest
  @EnumSource(names = {"REMINDER", "MESSAGE", "STEP", "PARALLEL_STEP"})
  void waitingRetriesSurviveACrash(Source source) {
    start(source, 10);
    awaitRunning(4);
    processes.kill(system);
    length = Duration.ofSeconds(1);
    boot();
    processes.advanceUntil("all are done", () -> jobs.done.size() == 10);
    assertEquals(List.of(Set.of(), 0L), List.of(jobs.undone, processes.store.countParked()));
  }

  @Test
  @Tag("OV-5")
  void overloadProblemNamesTheLane() {
    start(Source.STEP, 10);
    awaitProblem("a retry lane bounds it at 4 (4 running, 6 waiting)");
  }

  @Test
  @Tag("OV-5")
  void shortQueuesDoNotAddUpToAnOverload() {
    length = Duration.ofSeconds(1);
    start(Source.STEP, 0);
    for (String burst : List.of("a", "b", "c")) {
      jobs.submit(system, Jobs.names(5).stream().map(burst::concat).toList());
      processes.advanceUntil(
          "a retry waits", () -> Bound.in(system).stream().anyMatch(it -> it.waiting() > 0));
      for (int i = 0; i < 40; i++) {
        clock.step();
      }
      assertEquals(List.of(), system.problems().now());
    }
    assertEquals(15, jobs.done.size());
  }

  @Test
  void retriesWithALimitPassBothTheirLaneAndTheLimit() {
    length = Duration.ofSeconds(2);
    Limit limit = Limit.of("supplier").withMaxRunning(2);
    var type =
        WorkflowType.resilient(
                "limited",
                String.class,
                String.class,
                (name, flow) -> {
                  flow.run(
                      "call",
                      _ -> work(name),
                      StepOptions.retry(Retry.upTo(2).withDelays(DELAY)).withLimit(limit));
                  return name;
                })
            .withKeepTrying(Duration.ZERO);
    system = processes.start(type.actors(), limit.actors());
    Jobs.names(12).forEach(name -> type.on(system, name).start(name));
    processes.advanceUntil(
        "all are done", () -> type.list(system, Phase.DONE, "", 99).size() == 12);
    assertEquals(2, peak.get());
    assertTrue(clock.seconds() < 60, "no retry has waited for the end of its minute");
  }

  @ParameterizedTest
  @EnumSource(names = {"REMINDER", "MESSAGE", "STEP"})
  @Tag("OV-7")
  void systemTurnsTheDefaultLanesOff(Source source) {
    settings = s -> s.withDefaultRetryLanes(false);
    start(source, 10);
    awaitRunning(10);
  }

  @Test
  @Tag("OV-7")
  void systemPropertyTurnsTheDefaultLanesOffUnlessTheCodeSetsThem() {
    System.setProperty(PROPERTY, "false");
    start(Source.STEP, 10);
    awaitRunning(10);
    assertTrue(SystemSettings.defaults().withDefaultRetryLanes(true).defaultRetryLanes());
  }

  @Test
  void mistypedSystemPropertyFailsTheStart() {
    System.setProperty(PROPERTY, "flase");
    var thrown = assertThrows(IllegalStateException.class, () -> start(Source.STEP, 0));
    assertTrue(thrown.getMessage().contains(PROPERTY), thrown::getMessage);
  }

  @ParameterizedTest
  @EnumSource(names = {"REMINDER", "STEP"})
  @Tag("OV-7")
  void ownLanesOfATypeWinOverTheSystem(Source source) {
    settings = s -> s.withDefaultRetryLanes(false);
    lanes = Optional.of(RetryLanes.standard());
    start(source, 10);
    awaitRunning(4);
    awaitProblem("No retry has ended yet. To turn the lanes off, give the type withRetryLanes");
  }

  @Test
  @Tag("OV-5")
  void overloadProblemCountsTheLastSuccessesAndNamesTheRemedies() {
    length = Duration.ofSeconds(10);
    start(Source.STEP, 0);
    jobs.submit(system, List.of("broken"));
    pass(15);
    jobs.submit(system, Jobs.names(40));
    awaitProblem("4 of the last 5 retries have succeeded");
    awaitProblem("20 of the last 20 retries have succeeded");
    awaitProblem("set talma.default-retry-lanes=false");
    awaitProblem("use a Limit");
  }

  private void awaitProblem(String text) {
    processes.advanceUntil(
        "a problem says: " + text, () -> system.problems().now().toString().contains(text));
  }

  /// The observer and `workflows all retry` select and change workflows in this way.
  @ParameterizedTest
  @EnumSource(names = {"STEP", "PARALLEL_STEP"})
  @Tag("OV-7")
  void bulkRetryReleasesAllWaitingRetriesOfAType(Source source) {
    start(source, 30);
    awaitRunning(4);
    var waiting =
        new WorkflowFilter(
            Optional.of("order"),
            Optional.empty(),
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.of("retry lane"));
    for (var row :
        waiting.page(processes.store.admin().orElseThrow(), WorkflowFilter.START, 50).rows()) {
      assertTrue(new Remedy("retry", "", "").of(row.actor(), "ada").carryOut(system));
    }
    awaitRunning(30);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("OV-7")
  void releaseStartsTheWaitingRetriesAndNoLaterOnes(Source source) {
    start(source, 10);
    awaitRunning(4);
    String type = source == Source.STEP || source == Source.PARALLEL_STEP ? "order" : "job";
    assertTrue(Intervention.releaseRetries(type, "ada").carryOut(system));
    awaitRunning(10);
    jobs.submit(system, List.of("later"));
    processes.advanceUntil("it has failed once", () -> failed.contains("later"));
    pass(12);
    awaitRunning(10);
  }

  @Test
  @Tag("OV-7")
  void releaseInAnotherProcessArrivesThroughTheStore() {
    start(Source.REMINDER, 10);
    awaitRunning(4);
    processes
        .store
        .crashMarks()
        .orElseThrow()
        .write("job/queues", Map.of("released", clock.now().toEpochMilli()));
    pass(10);
    awaitRunning(10);
  }

  @Test
  @Tag("OV-5")
  void oneJumpOfTheClockIsNoOverload() {
    start(Source.STEP, 0);
    jobs.submit(system, Jobs.names(10));
    processes.advanceUntil(
        "a retry waits", () -> Bound.in(system).stream().anyMatch(it -> it.waiting() > 0));
    clock.step();
    clock.step(Duration.ofSeconds(20));
    assertFalse(Jobs.isOverloaded(system));
    awaitProblem("has been behind");
  }

  @Test
  void badSettingsAreRejected() {
    assertThrows(IllegalArgumentException.class, () -> new RetryLanes(0, Duration.ofSeconds(1)));
    assertThrows(IllegalArgumentException.class, () -> new RetryLanes(1, Duration.ZERO));
    ActorType<?> type = new Jobs(Source.STEP, false, (_, _) -> {}).actors;
    assertThrows(IllegalArgumentException.class, () -> type.withMaxRunning(0));
  }
}
