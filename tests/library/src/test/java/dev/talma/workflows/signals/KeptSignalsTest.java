package dev.talma.workflows.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.AskException;
import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Remarks;
import dev.talma.durable.ReusedIdException;
import dev.talma.durable.Store;
import dev.talma.durable.StoredMessage;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.Await;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.ActorCallsTestBase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@MethodSource("eachStore")
class KeptSignalsTest extends ActorCallsTestBase {
  private static final Instant FAR_FUTURE = Instant.parse("2200-01-01T00:00:00Z");

  sealed interface News {}

  record Paid(int cents, Instant at, Set<String> items) implements News {}

  record Viewed() implements News {}

  private volatile Workflow.Body<String, String> payment = (in, _) -> in;
  private final WorkflowType<String, String> payments =
      WorkflowType.resilient(
          "payment", String.class, String.class, (in, flow) -> payment.run(in, flow));

  @BeforeEach
  void addMessages() {
    type = type.withMessages(Note.class, News.class);
    otherTypes.add(payments.actors());
  }

  private static Paid paid(int cents) {
    return new Paid(cents, Instant.EPOCH, Set.of());
  }

  private void finish() {
    job().deliver("end", new Note("done"));
    assertEquals("done", job().result(LONG));
  }

  private static void assertReusedId(Runnable delivery) {
    var rejection = assertThrows(IllegalStateException.class, delivery::run);
    assertInstanceOf(ReusedIdException.class, rejection.getCause());
    assertContains("job:1 has another message with this id", rejection);
  }

  // --- unread signals

  @Test
  @Tag("WF-8")
  void unreadSignalStaysParkedThroughARetryUntilItsWorkflowIsErased() {
    job().start("in").deliver("payment-7", paid(80));
    finish();
    crashAndRestart();
    ParkedWork.Item parked = awaitOneParked();
    assertContains("80", parked.message());
    assertContains(
        "job:1 has ended after it had confirmed the message \"payment-7\"", parked.error());
    job().deliver("payment-7", paid(80)); // the webhook comes again
    inActor(ctx -> type.deliver(ctx, "1", "payment-7", paid(80)));
    assertTrue(system().parkedWork().retry(parked.id()));
    awaitDelivery("1");
    assertContains("withExpendableMessages", awaitOneParked().error());
    assertTrue(system().erase(type.actors(), "1"));
    assertNothingParked();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WF-8")
  void unreadSignalOutlivesItsWorkflowAndReachesNoLaterOne(boolean isNameReused) {
    job().start("in").deliver("payment-7", paid(80));
    finish();
    ParkedWork.Item parked = awaitOneParked();
    crashAndRestart();
    var _ = system().settings().store().orElseThrow().ended().deleteUntil("job", FAR_FUTURE);
    assertEquals(Phase.NOT_STARTED, job().status().phase());
    if (isNameReused) {
      job().start("next year");
    }
    assertTrue(system().parkedWork().retry(parked.id()));
    awaitDelivery("1");
    ParkedWork.Item again = awaitOneParked();
    assertContains("whose retention is over", again.error());
    assertTrue(system().parkedWork().discard(again.id()));
    assertNothingParked();
  }

  @Test
  @Tag("WF-8")
  void cancelledWorkflowParksItsUnreadSignal() {
    job().start("in").deliver("payment-7", paid(80));
    job().cancel(LONG);
    assertContains("payment-7", awaitOneParked().message());
  }

  @Test
  @Tag("WF-8")
  void onlyTheExpendablePartOfASealedInterfaceIsDropped() {
    type = type.withExpendableMessages(Viewed.class);
    List<Object> letters = new CopyOnWriteArrayList<>();
    var _ =
        system().onEvent(SystemEvent.DeadLettered.class, it -> letters.add(it.letter().message()));
    job().start("in").deliver("view-1", new Viewed());
    job().deliver("payment-7", paid(80));
    finish();
    inActor(ctx -> type.deliver(ctx, "1", "view-2", new Viewed()));
    awaitDelivery();
    assertContains("payment-7", awaitOneParked().message());
    Await.untilPasses(() -> assertEquals(List.of(new Viewed(), new Viewed()), letters));
  }

  @Test
  @Tag("WF-8")
  void expendableClassHasToBeAMessageOfTheType() {
    assertContains(
        "First name the class in withMessages",
        assertThrows(
            IllegalArgumentException.class, () -> type.withExpendableMessages(Approved.class)));
  }

  @Test
  @Tag("WF-40")
  void storedStartWithAnotherInputIsParkedUntilItsWorkflowIsErased() {
    job().start("tea");
    inActor(ctx -> type.start(ctx, "1", "coffee"));
    assertContains("was started with another input", awaitOneParked().error());
    finish();
    assertTrue(system().erase(type.actors(), "1"));
    assertNothingParked();
  }

  // --- used ids

  @Test
  @Tag("WF-46")
  void secondInstalmentWithTheSameIdIsRejectedAlsoAfterTheEnd() {
    job().start("in").deliver("4711", paid(80));
    assertReusedId(() -> job().deliver("4711", paid(20)));
    assertReusedId(() -> job().deliver("4711", new Viewed()));
    assertReusedId(() -> job().deliver("4711", new Note("")));
    finish();
    crashAndRestart();
    assertReusedId(() -> job().deliver("4711", paid(20)));
  }

  @Test
  @Tag("WF-46")
  void repetitionMayHaveAnotherTimeAndAnotherOrderOfASet() {
    var items = new LinkedHashSet<>(List.of("tea", "jam"));
    job().start("in").deliver("event-1", new Paid(80, Instant.EPOCH, items));
    job().deliver("event-1", new Paid(80, Instant.ofEpochMilli(1_234), items.reversed()));
    assertReusedId(() -> job().deliver("event-1", new Paid(81, Instant.EPOCH, items)));
  }

  @Test
  @Tag("WF-46")
  void retriedStepRepeatsItsSignalWithAValueThatItHasFetchedAnew() {
    WorkflowHandle<String, String> order = job().start("in");
    var rate = new AtomicInteger();
    payment =
        (in, flow) -> {
          flow.run(
              "tell",
              key -> {
                order.deliver(key, paid(rate.incrementAndGet()));
                if (rate.get() == 1) {
                  throw new IOException("the mail server is down");
                }
              });
          return in;
        };
    var teller = payments.on(system(), "a").start("told");
    advanceUntil("the payment has ended", () -> teller.status().phase().isEnded());
    assertEquals("told", teller.result(LONG));
    assertEquals(2, rate.get());
  }

  @Test
  @Tag("WF-46")
  void stepRepeatsNeitherItsOwnAttemptNorAnotherCaller() {
    WorkflowHandle<String, String> order = job().start("in");
    order.deliver("of a webhook", paid(1));
    payment =
        (in, flow) -> {
          flow.run("first", _ -> order.deliver("of a step", paid(1)));
          return flow.step(
              "second",
              String.class,
              key -> {
                order.deliver(key, paid(1));
                for (String id : List.of("of a webhook", "of a step", key)) {
                  try {
                    order.deliver(id, paid(2));
                  } catch (IllegalStateException rejected) {
                    effect(rejected.getCause().getClass().getSimpleName());
                  }
                }
                return in;
              });
        };
    assertEquals("in", payments.on(system(), "a").start("in").result(LONG));
    assertEquals(Collections.nCopies(3, "ReusedIdException"), effects);
  }

  @Test
  @Tag("WF-46")
  void actorsSecondSignalIsParkedAtOnceAndHoldsUpNoLaterSignal() {
    code = (_, flow) -> flow.receive(News.class) + flow.receive(Note.class).text();
    inActor(ctx -> {
      type.start(ctx, "1", "in");
      type.deliver(ctx, "1", "stopped", paid(1_200));
      type.deliver(ctx, "1", "stopped", paid(1_200));
      type.deliver(ctx, "1", "stopped", paid(1_240));
      type.deliver(ctx, "1", "end", new Note("!"));
    });
    advanceUntil("the bill has ended", () -> job().status().phase().isEnded());
    assertEquals(paid(1_200) + "!", job().result(LONG));
    ParkedWork.Item parked = awaitOneParked();
    assertContains("1240", parked.message());
    assertEquals(1, parked.attempts());
  }

  // --- timeouts

  /// Leaves a payment in the actor's outbox, as a crash just after the actor's commit does.
  ///
  /// @param delay when the payment is sent, after the begin of a wait of one hour
  /// @param wakesActor whether the actor delivers it, too, while the workflow gets its reminder
  private String payBeforeADowntime(Duration delay, boolean wakesActor) {
    job().start("in");
    await(Phase.WAITING, "");
    inActor(ctx -> type.deliver(ctx, "2", "payment", paid(80)));
    var sender = new ActorId("rider", "ada");
    String text =
        system()
            .settings()
            .store()
            .orElseThrow()
            .read(sender)
            .orElseThrow()
            .outbox()
            .getFirst()
            .message();
    crash();
    var other = new ActorId("rider", "bob");
    var payment =
        new StoredMessage(1L << 60, new ActorId("job", "1"), time.now().plus(delay), text);
    Store store = stores.get();
    store.serves("rider");
    long epoch = store.load(List.of(other), time.now(), 1).getFirst().epoch();
    var change =
        new Change(
            other,
            epoch,
            1,
            new Change.StateChange.Kept(),
            Optional.of(time.now()).filter(_ -> wakesActor),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(payment),
            List.of(),
            List.of(),
            List.of());
    store.commit(List.of(change), List.of(Remarks.none()), List.of(Attachments.none()));
    store.close();
    time.advance(Duration.ofHours(5));
    advanceUntil("the order has ended", () -> job().status().phase().isEnded());
    return job().result(LONG);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WF-8")
  void actorsSignalThatWasStoredInTimeBeatsAnOverdueTimeout(boolean wakesActor) {
    code =
        (_, flow) ->
            flow.receive(News.class, Duration.ofHours(1)).map(_ -> "paid").orElse("unpaid");
    assertEquals("paid", payBeforeADowntime(Duration.ofMinutes(59), wakesActor));
  }

  @ParameterizedTest
  @CsvSource({"59, false, paid", "59, true, paid", "61, false, unpaid"})
  @Tag("WF-8")
  void actorsSignalRacesATimerWithTheTimeOfItsCommit(
      int minutes, boolean wakesActor, String result) {
    code =
        (_, flow) -> {
          Promise<News> news = flow.message(News.class);
          Promise<?> first = flow.any(news, flow.timer("too late", Duration.ofHours(1)));
          return first.equals(news) ? "paid" : "unpaid";
        };
    assertEquals(result, payBeforeADowntime(Duration.ofMinutes(minutes), wakesActor));
  }

  // --- handles in a durable handler

  @Test
  @Tag("WF-40")
  void handlerThatHasSavedCannotUseAHandle() {
    job().start("in");
    List<Runnable> calls =
        List.of(() -> job("2").start("in"), () -> job().deliver("id", new Note("dropped")));
    for (Runnable call : calls) {
      assertThrows(
          AskException.class,
          () ->
              inActor(ctx -> {
                ctx.deleteState();
                call.run();
              }));
    }
    assertEquals(Phase.NOT_STARTED, job("2").status().phase());
    finish();
  }

  @Test
  @Tag("WF-8")
  void forkGetsAParkedSignalOnlyIfTheOperatorRetriesIt() {
    start((_, flow) -> {
      flow.sleep("packing", Duration.ofMinutes(1));
      if (!flow.step("in stock", Boolean.class, _ -> !effects.isEmpty())) {
        throw new WorkflowFailedException("sold out");
      }
      return flow.receive(Note.class).text();
    });
    job().deliver("payment", new Note("paid"));
    pass(await(Phase.WAITING, "packing"));
    String parked = awaitOneParked().id();
    effect("restock");
    var fork = job().withOverride().fork("2", "in stock");
    await(fork, Phase.WAITING, "Note");
    assertTrue(system().parkedWork().retry(parked));
    assertEquals("paid", fork.result(LONG));
    Await.untilPasses(PATIENCE, this::assertNothingParked);
  }

  @Test
  @Tag("WF-8")
  void forkKeepsAnExpendableSignalThatItsOriginHasNotRead() {
    type = type.withExpendableMessages(Note.class);
    start((_, flow) -> {
      flow.sleep("packing", Duration.ofMinutes(1));
      if (!flow.step("in stock", Boolean.class, _ -> !effects.isEmpty())) {
        throw new WorkflowFailedException("sold out");
      }
      return flow.receive(Note.class).text();
    });
    job().deliver("approval", new Note("approved"));
    pass(await(Phase.WAITING, "packing"));
    await(Phase.FAILED, "sold out");
    effect("restock");
    assertEquals("approved", job().withOverride().fork("2", "in stock").result(LONG));
    assertNothingParked();
  }
}
