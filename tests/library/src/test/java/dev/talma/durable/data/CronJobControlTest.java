package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.admin.JobMarks;
import dev.talma.admin.Operation;
import dev.talma.cron.Cron;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Retries;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoredTimer;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class CronJobControlTest extends DataTestBase {
  private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
  private static final Instant NIGHT = Instant.parse("2027-03-02T02:30:00Z");
  private static final Cron NIGHTLY = Cron.of("30 2 * * *", ZoneOffset.UTC);
  private static final ActorId JOB = new ActorId("report", "job");
  private static final Intervention PAUSE = Intervention.pauseJob("report", "ada");
  private static final Intervention RESUME = Intervention.resumeJob("report", "ada");
  private static final Intervention RUN = Intervention.runJob("report", "ada");

  private final List<Instant> runs = new CopyOnWriteArrayList<>();

  private Cron.Job recorded(Cron.Job code) {
    return (due, ctx) -> {
      runs.add(due);
      code.run(due, ctx);
    };
  }

  private void start(ActorType<?> job) {
    time = new VirtualTime(NOON);
    types = List.of(job, Order.TYPE);
    awaitOnlyReminder(NIGHT);
  }

  private Store store() {
    return system().settings().store().orElseThrow();
  }

  private void awaitOnlyReminder(Instant due) {
    eventually(() ->
        assertEquals(
            List.of(due),
            store().read(JOB).stream()
                .flatMap(it -> it.timers().stream())
                .map(StoredTimer::due)
                .toList()));
  }

  private void eventually(Runnable check) {
    clock().advanceUntil(Duration.ofMillis(200), check);
  }

  private void awaitPostponed() {
    eventually(
        () -> assertEquals(List.of(), store().due("report", time.now().plusSeconds(600), 1)));
  }

  private void make(Intervention change) {
    assertEquals(Optional.empty(), change.attempt(system()));
  }

  @Test
  @Tag("DA-28")
  void pauseSurvivesACrashAndTheResumeBringsTheFirstMissedRun() {
    start(NIGHTLY.job("report", recorded((_, _) -> {})));
    make(PAUSE.withReason("audit"));
    time.advance(Duration.ofDays(1));
    awaitPostponed();
    crash();
    time.advance(Duration.ofDays(2));
    awaitPostponed();
    assertTrue(Cron.isPaused(system(), "report"));
    assertEquals(List.of(), runs);
    assertEquals(
        0,
        store()
            .admin()
            .orElseThrow()
            .backlog(Set.of("report"), time.now())
            .overdue()
            .getOrDefault("report", 0L));

    make(RESUME);
    awaitOnlyReminder(NIGHT.plus(Duration.ofDays(3)));
    assertEquals(List.of(NIGHT), runs);
    assertEquals(List.of(), store().failures(List.of(JOB)));
    assertFalse(Cron.isPaused(system(), "report"));
    assertEquals(
        List.of("resume-job ", "pause-job audit"),
        store()
            .admin()
            .flatMap(StoreAdmin::actions)
            .orElseThrow()
            .last(Optional.of(JOB), 9)
            .stream()
            .map(it -> it.verb() + " " + it.reason())
            .toList());
  }

  @Test
  @Tag("DA-28")
  void requestedRunComesDuringAPauseAndIsRetriedWithItsDueTime() {
    start(
        NIGHTLY.job(
            "report",
            recorded((_, _) -> {
              if (runs.size() == 1) {
                throw new IOException("on purpose");
              }
            })));
    make(PAUSE);
    Instant requested = time.now();
    make(RUN);
    eventually(() -> assertEquals(2, runs.size()));
    make(RESUME);
    awaitOnlyReminder(NIGHT);
    assertEquals(List.of(requested, requested), runs);
  }

  @Test
  @Tag("DA-28")
  @Tag("long") // the other node of a cluster waits 2 s for a job that is running
  void pauseDuringARunStopsItsRetries() {
    var mayFail = new CountDownLatch(1);
    start(
        NIGHTLY.job(
            "report",
            recorded((_, _) -> {
              if (runs.size() == 1) {
                mayFail.await();
                throw new IOException("on purpose");
              }
            })));
    time.advance(Duration.ofDays(1));
    eventually(() -> assertEquals(List.of(NIGHT), runs));
    List<? extends ActorSystem> nodes = cluster == null ? List.of(system()) : cluster.nodes();
    nodes.forEach(node -> assertEquals(node.equals(nodes.getFirst()), PAUSE.carryOut(node)));
    mayFail.countDown();
    awaitPostponed();
    assertEquals(List.of(NIGHT), runs);
    make(RESUME);
    eventually(() -> assertEquals(List.of(NIGHT, NIGHT), runs));
  }

  @Test
  @Tag("DA-28")
  void jobFindsARequestThatNobodyHasToldItOf() {
    start(NIGHTLY.job("report", recorded((_, _) -> {})));
    JobMarks.write(store().crashMarks().orElseThrow(), "report", Operation.Verb.RUN_JOB, NOON);
    eventually(() -> assertEquals(List.of(NOON), runs));
  }

  /// The other jobs run nowhere, so their requests are still stored when this job reads its own.
  @Test
  @Tag("DA-28")
  void requestRunsOnlyTheJobThatItNames() {
    start(NIGHTLY.job("report", recorded((_, _) -> {})));
    for (String other : List.of("backup", "rep", "reports")) {
      JobMarks.write(
          store().crashMarks().orElseThrow(), other, Operation.Verb.RUN_JOB, NOON.minusSeconds(60));
    }
    Instant requested = time.now();
    make(RUN);
    eventually(() -> assertTrue(runs.contains(requested)));
    awaitOnlyReminder(NIGHT);
    assertEquals(List.of(requested), runs);
  }

  @Test
  @Tag("DA-29")
  void timeLimitFailsAnAttemptThatWaitsOrSwallowsTheInterrupt() {
    var asked = new CountDownLatch(1);
    Cron.Job hangs =
        (_, ctx) -> {
          if (runs.size() == 1) {
            ActorRef<Order> silent =
                ctx.system()
                    .spawn((mailbox, own) ->
                        mailbox.forEach(read -> {
                          var _ = own.deferReply((Order.Read) read);
                          asked.countDown();
                        }));
            silent.ask(new Order.Read());
          }
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        };
    start(
        NIGHTLY
            .job("report", Duration.ofHours(1), recorded(hangs))
            .withRetries(new Retries(2, Retries.standard().backoff())));
    time.advance(Duration.between(time.now(), NIGHT));
    // An ask that still waits for the store would cost no attempt.
    eventually(() -> assertEquals(0, asked.getCount()));
    time.advance(Duration.ofHours(1));
    eventually(() -> assertEquals(2, runs.size()));
    time.advance(Duration.ofHours(1));
    eventually(() -> assertEquals(1, system().parkedWork().count()));
    assertEquals(List.of(NIGHT, NIGHT), runs);
    assertContains("time limit of PT1H", system().parkedWork().list(1));
    awaitOnlyReminder(NIGHT.plus(Duration.ofDays(1)));
  }

  @Test
  @Tag("DA-29")
  void timeLimitEndsARetryThatRepeatsItsAsk() {
    var waiting =
        WorkflowType.resilient(
                "wait", String.class, String.class, (_, flow) -> flow.receive(String.class))
            .withMessages(String.class);
    Cron.Job waits = (_, ctx) -> waiting.on(ctx.system(), "1").result(Duration.ofDays(9));
    time = new VirtualTime(NOON);
    types =
        List.of(
            NIGHTLY
                .job("report", Duration.ofSeconds(10), recorded(waits))
                .withRetries(new Retries(2, Retries.standard().backoff())),
            waiting.actors());
    var _ = waiting.on(system(), "1").start("");
    make(RUN);
    eventually(() -> assertEquals(1, system().parkedWork().count()));
    assertContains("time limit", system().parkedWork().list(1));
  }

  @Test
  @Tag("DA-28")
  void storeWithoutMarksRunsItsJobsAndSaysWhyItCannotPause() {
    Supplier<Store> whole = stores;
    stores =
        () -> {
          Store store = whole.get();
          return (Store)
              Proxy.newProxyInstance(
                  Store.class.getClassLoader(),
                  new Class<?>[] {Store.class},
                  (_, method, args) -> {
                    try {
                      return method.getName().equals("crashMarks")
                          ? Optional.empty()
                          : method.invoke(store, args);
                    } catch (InvocationTargetException thrown) {
                      throw thrown.getCause();
                    }
                  });
        };
    start(NIGHTLY.job("report", recorded((_, _) -> {})));
    assertContains("Implement Store.crashMarks", PAUSE.attempt(system()));
    assertContains(
        "is no cron job",
        assertThrows(
            IllegalArgumentException.class,
            () -> Intervention.pauseJob(Order.TYPE.name(), "ada").attempt(system())));
    assertThrows(IllegalArgumentException.class, () -> Cron.isPaused(system(), "reprot"));
    time.advance(Duration.ofDays(1));
    eventually(() -> assertEquals(List.of(NIGHT), runs));
  }

  private void failTheFirstAttempt() throws IOException {
    if (runs.size() == 1) {
      throw new IOException("on purpose");
    }
  }

  /// The clock stands still, so that the request and a following pause have the same time.
  private void requestARunThatFails() {
    make(RUN);
    Await.untilPasses(
        Duration.ofSeconds(40), () -> assertEquals(1, store().failures(List.of(JOB)).size()));
  }

  @Test
  @Tag("DA-28")
  void pauseHoldsTheRetriesOfAnEarlierRequestAlsoAfterACrash() {
    start(NIGHTLY.job("report", recorded((_, _) -> failTheFirstAttempt())));
    Instant requested = time.now();
    requestARunThatFails();
    make(PAUSE);
    awaitPostponed();
    crash();
    time.advance(Duration.ofHours(2));
    awaitPostponed();
    assertEquals(List.of(requested), runs);
    make(RESUME);
    awaitOnlyReminder(NIGHT);
    assertEquals(List.of(requested, requested), runs);
  }

  @Test
  @Tag("DA-28")
  void repeatedPauseHoldsNoRunThatWasRequestedDuringThePause() {
    start(NIGHTLY.job("report", recorded((_, _) -> failTheFirstAttempt())));
    make(PAUSE);
    requestARunThatFails();
    assertContains("is already paused", PAUSE.attempt(system()));
    eventually(() -> assertEquals(2, runs.size()));
  }
}
