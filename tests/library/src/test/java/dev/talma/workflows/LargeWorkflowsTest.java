package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Backoff;
import dev.talma.durable.ActorId;
import dev.talma.testkit.Await;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.Step;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// The journals with children are short, so each wake-up of a function is a replay that a test can count.
@ParameterizedClass
@MethodSource("setups")
@Tag("WF-28")
class LargeWorkflowsTest extends WorkflowTestBase {
  private static final int CHILDREN = 5;
  private static final int STEPS = 60;

  private final AtomicInteger replays = new AtomicInteger();
  private volatile boolean isDown = true;

  /// The undo makes each end two entries in the journal of the parent.
  private WorkflowType<String, String> invoice =
      WorkflowType.resilient(
              "invoice",
              String.class,
              String.class,
              (_, flow) -> {
                String _ =
                    flow.step("book", String.class, _ -> "booked", StepOptions.undo((_, _) -> {}));
                String payment = flow.receive(String.class);
                if (payment.equals("declined")) {
                  throw new WorkflowFailedException(payment);
                }
                return payment;
              })
          .withMessages(String.class);

  @BeforeEach
  void registerChildren() {
    invoice = invoice.withKeepTrying(Duration.ZERO);
    otherTypes.add(invoice.actors());
  }

  private List<Promise<String>> children(Workflow flow) {
    replays.incrementAndGet();
    return IntStream.range(0, CHILDREN).mapToObj(i -> child(flow, invoice, "" + i, "")).toList();
  }

  /// Returns when the parent has stored the end of the child, and waits again.
  private void pay(int child) {
    var store = system().settings().store().orElseThrow();
    invoice.on(system(), "" + child).deliver("payment", "paid" + child);
    Await.until(
        "the parent has the result",
        PATIENCE,
        () ->
            store.entries(new ActorId("job", "1"), 0, 100).stream()
                .anyMatch(it -> it.json().contains("paid" + child)));
    await(Phase.WAITING, "");
  }

  @Test
  void onlyTheLastChildWakesItsParent() {
    start((_, flow) -> String.join(" ", flow.all(children(flow))));
    await(Phase.WAITING, "wait for");
    replays.set(0);
    pay(3);
    pay(0);
    crashAndRestart();
    pay(4);
    pay(1);
    assertEquals(0, replays.get());
    invoice.on(system(), "2").deliver("payment", "last");
    assertEquals("paid0 paid1 last paid3 paid4", job().result(LONG));
  }

  @Test
  void failedChildEndsTheWaitAtOnce() {
    start((_, flow) -> String.join(" ", flow.all(children(flow))));
    await(Phase.WAITING, "wait for");
    invoice.on(system(), "2").deliver("payment", "declined");
    await(Phase.FAILED, "declined");
  }

  @Test
  void waitForOneChildIgnoresOtherArrivals() {
    start((_, flow) -> step(flow, children(flow).getFirst().get()));
    await(Phase.WAITING, "wait for");
    replays.set(0);
    job().deliver("note", new Note("unread"));
    pay(1);
    assertEquals(0, replays.get());
    invoice.on(system(), "0").deliver("payment", "first");
    awaitEffects("first");
    // such a parent ends only after its children
    List.of("2", "3", "4").forEach(it -> invoice.on(system(), it).deliver("payment", "paid"));
    assertEquals("first", job().result(LONG));
  }

  @Test
  void allWithSignalAndTimerEndsInEachOrder() {
    code =
        (_, flow) ->
            flow.<Object>all(
                    List.of(
                        child(flow, invoice, flow.name(), ""),
                        flow.message(Note.class),
                        flow.timer("rest", Duration.ofSeconds(1))))
                .getFirst()
                .toString();
    for (String order : List.of("cst", "cts", "sct", "stc", "tcs", "tsc")) {
      var job = job(order).start("");
      for (int event : order.chars().toArray()) {
        await(job, Phase.WAITING, "wait for");
        switch (event) {
          case 'c' -> invoice.on(system(), order).deliver("payment", "paid");
          case 's' -> job.deliver("note", new Note(""));
          default -> time.advance(Duration.ofSeconds(1));
        }
      }
      advanceUntil(order + " ends", () -> job.status().phase().isEnded());
      assertEquals("paid", job.result(LONG));
    }
  }

  @Test
  void pollInOneStepDoesNotLengthenTheJournal() {
    start(this::pollReport);
    for (int poll = 0; poll < 8; poll++) {
      pass(await(Phase.WAITING, "report"));
    }
    WorkflowStatus last = await(Phase.WAITING, "report");
    isDown = false;
    pass(last);
    assertEquals("in", job().result(LONG));
    var store = system().settings().store().orElseThrow();
    assertEquals(3, store.entries(new ActorId("job", "1"), 0, 100).size());
  }

  private String pollReport(String id, Workflow flow) {
    var eachMinute = Retry.forever().withDelays(Backoff.fixed(Duration.ofMinutes(1)));
    return flow.step("report", String.class, eachMinute, _ -> findReport(id).orElseThrow());
  }

  private Optional<String> findReport(String id) {
    return Optional.of(id).filter(_ -> !isDown);
  }

  // --- failed parallel steps

  private void failAll(int steps, StepOptions<Integer> retry, IntFunction<String> message) {
    start((_, flow) ->
        ""
            + flow.all(
                    IntStream.range(0, steps)
                        .mapToObj(i ->
                            flow.async("price", Integer.class, _ -> price(message.apply(i)), retry))
                        .toList())
                .size());
    Await.until("all steps have failed", PATIENCE, () -> failing().size() == steps);
  }

  private int price(String message) throws IOException {
    if (isDown) {
      throw new IOException(message, new ConnectException("Connection refused"));
    }
    return 1;
  }

  private List<Step> failing() {
    var store = system().settings().store().orElseThrow().admin().orElseThrow();
    return Inspection.read(store, new ActorId("job", "1")).orElseThrow().timeline().open().stream()
        .filter(it -> it.trace().isPresent())
        .toList();
  }

  private String stored() {
    var store = system().settings().store().orElseThrow();
    return store.read(new ActorId("job", "1")).orElseThrow().state().orElseThrow();
  }

  private void assertRecovery(int steps) {
    isDown = false;
    job().retry();
    assertEquals("" + steps, job().result(LONG));
  }

  @Test
  void equalFailuresAreStoredOnceAndShownWhole() {
    String message = "GET /price " + "x".repeat(500);
    failAll(STEPS, Retry.upTo(1).thenWaitForHelp(), _ -> message);
    crashAndRestart();
    await(Phase.STUCK, message);
    assertEquals(
        2,
        stored().split("LargeWorkflowsTest.price", -1).length - 1,
        "in one exception and its cause");
    for (Step each : failing()) {
      assertContains(message, each.value());
      assertContains("LargeWorkflowsTest.price", each.trace());
    }
    assertRecovery(STEPS);
  }

  @Test
  void manyLongFailuresAreShortenedAndKeepTheirCauses() {
    failAll(
        STEPS,
        StepOptions.retry(Retry.upTo(2).withDelays(Backoff.fixed(Duration.ofHours(1)))),
        i -> "GET /price/" + i + "?" + "x".repeat(1_500) + ": 503");
    crashAndRestart();
    await(Phase.WAITING, "503");
    int ofWholeFailure = 12_000;
    assertTrue(
        stored().length() < STEPS * 800 + ofWholeFailure, () -> stored().length() + " characters");
    assertEquals(STEPS, failing().stream().map(Step::value).distinct().count());
    for (Step each : failing()) {
      assertContains(": 503", each.value());
      assertContains("Connection refused", each.trace());
    }
    assertRecovery(STEPS);
  }

  @Test
  void shortMessagesOfManyStepsStayWhole() {
    String path = "/customers".repeat(20);
    failAll(12, Retry.upTo(1).thenWaitForHelp(), i -> path + i);
    crashAndRestart();
    assertContains("LargeWorkflowsTest.price", job().cause().orElseThrow().trace());
    failing().forEach(it -> assertContains(path, it.value()));
  }

  @Test
  void fewDifferentFailuresStayWhole() {
    failAll(10, Retry.upTo(1).thenWaitForHelp(), i -> "item " + i);
    failing().forEach(it -> assertContains("LargeWorkflowsTest.price", it.trace()));
  }
}
