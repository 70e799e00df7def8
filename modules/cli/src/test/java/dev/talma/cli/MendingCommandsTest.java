package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.durable.Retries;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Mends a shop on PostgreSQL. Its clock is virtual, so no command waits 5 s for the program.
@Tag("long")
class MendingCommandsTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Limit DEPOT = Limit.of("depot").withMaxRunning(10);

  sealed interface Mail {
    record Order() implements Mail {}

    record Send() implements Mail {}
  }

  private final AtomicInteger sent = new AtomicInteger();
  private volatile boolean isDown = true;

  private final ActorType<Mail> mails =
      ActorType.of("mail", Mail.class, this::mail)
          .withState(Integer.class)
          .durable()
          .withEvents(String.class)
          .withRetries(new Retries(1, Backoff.standard()));

  private Actor<Mail> mail() {
    return Actor.stateful(
        () -> 0,
        (count, message, ctx) -> {
          if (message instanceof Mail.Order) {
            ctx.emit("ordered");
            ctx.remind("send", Duration.ZERO, new Mail.Send());
          } else {
            String _ = callSupplier();
            sent.incrementAndGet();
          }
          return count + 1;
        });
  }

  private String callSupplier() {
    if (isDown) {
      throw new IllegalStateException("down ".repeat(500));
    }
    return "parcel";
  }

  private static void count(String name) {
    if (name.equals("bad")) {
      throw new IllegalArgumentException("unknown customer");
    }
  }

  private final VirtualTime time = new VirtualTime();
  private final AtomicInteger charges = new AtomicInteger();
  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order)
          .withProgress(String.class)
          .withKeepTrying(Duration.ZERO);
  private final WorkflowType<String, String> paid =
      WorkflowType.resilient(
          "paid",
          String.class,
          String.class,
          (_, flow) -> {
            return flow.step(
                "capture",
                String.class,
                _ -> {
                  throw new IllegalStateException("no answer");
                },
                Retry.upTo(1).<String>thenFail().withUndoneBy("authorize"));
          });
  private final String store;
  private final Projection sums;
  private final ActorSystem shop;

  MendingCommandsTest() throws SQLException {
    var source = TestPostgres.newSchema();
    store = "--postgres=" + source.getUrl() + "&user=postgres";
    sums = Projection.sql("sums", mails, String.class, source, (event, _) -> count(event.name()));
    shop =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.postgres(source))
                    .withTimeSource(time)
                    .withAskTimeout(DAY)
                    .withTypes(
                        mails, orders.actors(), paid.actors(), DEPOT.actors(), sums.actors()));
    // The system creates its tables in the background, and a query waits for them.
    assertEquals(List.of(), shop.names(mails, "", 1));
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private String order(String item, Workflow flow) {
    Retry once = Retry.upTo(1).withTimeout(DAY);
    if (item.equals("piano")) {
      flow.run("authorize", _ -> {}, StepOptions.retry(once).withUndo((_, _) -> {}));
    }
    int _ = flow.step("charge", Integer.class, once, _ -> charges.incrementAndGet());
    flow.progress(item + " is paid");
    return flow.step("ship", String.class, once, _ -> callSupplier());
  }

  private Run run(String line) {
    Object[] arguments = Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(store)).toArray();
    return Run.servedBy(shop, time, arguments);
  }

  private void startStuck(String... names) {
    for (String name : names) {
      var _ = orders.on(shop, name).start("tea");
    }
    await(Phase.STUCK, names);
    isDown = false;
  }

  private void await(Phase phase, String... names) {
    for (String name : names) {
      Await.untilPasses(() -> assertEquals(phase, orders.on(shop, name).status().phase(), name));
    }
  }

  @Test
  void operatorMendsSingleWorkflowsAndReadsRefusals() {
    startStuck("a/ü%", "b", "c");
    run("workflows list --name *ü --since 1h").prints("a/ü%", "waits for help");
    run("workflows list --before 1h").prints("no such workflow");
    run("workflows list --since soon").fails(2, "A time is like");
    run("workflows show order b")
        .prints("tea is paid", "ATTEMPTS", "trace of ship:", "callSupplier(");
    run("workflows retry order x").fails(3, "no workflow order:x");
    run("workflows fork order b b2 $hip").fails(1, "it has no step \"$hip\"");
    run("workflows fork order b c ship --override").fails(1, "is taken");
    run("workflows fork order b b2 ship").fails(1, "with an override");
    await(Phase.STUCK, "b", "c");
    run("workflows fork order b b2 #4 --override")
        .prints("Done: fork the workflow order:b as \"b2\"", "with an override");
    run("workflows retry order a/ü%").prints("Done: retry");
    run("workflows fork order c c2 charge --override").prints("Done: fork");
    await(Phase.DONE, "a/ü%", "b2", "c2");
    assertEquals(4, charges.get());
    run("workflows show order b2 --json").prints("\"origin\":\"b\"", "\"attempts\":1");
  }

  @Test
  void operatorLetsCancelledWorkflowsStartOver() {
    for (String name : List.of("a", "b", "c")) {
      var order = orders.on(shop, name).start("tea");
      Await.until(name + " is stuck", () -> order.status().phase() == Phase.STUCK);
      assertEquals(Cancellation.CANCELLED, order.cancel(DAY));
    }
    isDown = false;
    run("workflows start-over order a a2").fails(1, "the step \"charge\", the step \"ship\"");
    run("workflows start-over order a a2 --confirm")
        .prints("Done: let the workflow order:a start over as \"a2\"");
    run("workflows start-over order a a3 --confirm").fails(1, "has taken its place");
    run("workflows all start-over order --name b --suffix +").fails(1, "with a confirmation");
    run("workflows all start-over order --name b --suffix + --confirm").prints("Done: 1.");
    run("workflows all retry order --name b --confirm").fails(2, "only for start-over");
    run("workflows fork order c c2 ship --override").fails(1, "let it start over");
    for (String name : List.of("a2", "b+")) {
      Await.until(name + " is done", () -> orders.on(shop, name).status().phase() == Phase.DONE);
    }
    assertEquals(5, charges.get());
  }

  @Test
  void overrideTakesNoForkBackOverAnUndo() {
    var _ = orders.on(shop, "a").start("piano");
    await(Phase.STUCK, "a");
    run("workflows fork order a a2 authorize --override").fails(1, "which has an undo");
    run("workflows all retry order --name a --override").fails(2, "only for fork");
  }

  @Test
  void operatorHearsTheOutcomeOfCancellationAndFindsItsRecord() {
    startStuck("a", "b");
    run("workflows list --cause DOWN").prints("waits for help");
    run("workflows all cancel order --cause declined").fails(3, "Nothing matches");
    run("workflows cancel order a --reason ticket-815 --json").prints("\"cancellation\":\"");
    await(Phase.CANCELLED, "a");
    run("workflows show order a")
        .prints("actions:", "talma-cli, ", "ticket-815", "STUCK: the step \"ship\" waits for help");
    run("actions show order b").fails(3, "No action");
    run("state erase order a").prints("Done");
    assertFalse(
        run("actions show order a --json").prints("\"verb\":\"cancel\"").contains("ticket"));
  }

  @Test
  void operatorMendsAllThatMatch() {
    startStuck("a", "a1-2", "b1", "b2", "c", "d");
    run("workflows all abandon order").fails(2, "Select workflows");
    run("workflows all mend order --name a").fails(2, "and not mend");
    run("workflows all fork order --name a --step ship").fails(2, "needs a suffix");
    run("workflows all retry order --name x").fails(3, "Nothing matches");
    run("workflows all skip-undo order --name b --step charge").fails(1, "order:b2");
    run("workflows all abandon order --name * --dry-run").prints("order to abandon: 6.");
    run("workflows all skip-undo order --name b --step charge").fails(1, "to skip-undo: 2.");
    String fork = "workflows all fork order --name a --step ship --suffix=-2 --override";
    run(fork).prints("Done: 2. Not done: 0.");
    await(Phase.DONE, "a-2", "a1-2-2");
    run(fork).fails(3, "Nothing matches"); // a repeat forks no fork
    run("workflows all cancel order --name c").prints("Done: 1.");
    await(Phase.CANCELLED, "c");
    run("workflows all start-over order --name * --suffix + --dry-run")
        .prints("Cancelled among them: 1.");
    run("workflows all abandon order --name d").prints("Done: 1.");
    run("workflows all retry order --phase stuck --json").prints("{\"done\":2,\"notDone\":0}");
    await(Phase.DONE, "b1", "b2");
  }

  @Test
  void releaseOfRetriesIsCarriedOutAndRecorded() {
    Run release = run("retries release order");
    release.prints("Done: release the waiting retries of the type order");
    assertTrue(release.err().contains("unknown whether any retry was waiting"), release.err());
    run("actions list").prints("release-retries");
  }

  @Test
  void operatorChangesOnlyTheNamedBounds() {
    assertEquals("10 at once", DEPOT.status(shop).bounds());
    run("limits set depto --running 1").fails(3, "Its limits are [depot]");
    run("limits set depot --running=-1").fails(2, "a number from 0");
    run("limits set depot --running 1 --rate 5/0s").fails(2, "A rate is like");
    run("limits set depot --rate 5/99999d").fails(1, "these bounds");
    run("limits set depot --rate 5/90s").prints("Done: change the limit depot");
    run("limits set depot --rate 5/1m30s").fails(1, "already has these bounds");
    run("limits list --json").prints("\"running\":\"10\"", "5/1m30s", "\"asInCode\":false");
    run("limits set depot --running none --running-per-key 2").prints("Done");
    assertEquals("2 at once for each key, 5 in PT1M30S", DEPOT.status(shop).bounds());
  }

  @Test
  void operatorSkipsEventAndRetriesAllParkedWork() {
    Stream.of("bad", "good").forEach(name -> shop.actor(mails, name).send(new Mail.Order()));
    Await.until(
        "the mails are parked",
        () -> {
          time.advance(Duration.ofMillis(100));
          return shop.parkedWork().count() == 2;
        });
    Await.until("the projection fails", () -> failingPosition().isPresent());
    long position = failingPosition().orElseThrow();
    run("projections skip sums 99").fails(1, "at position " + position);
    run("projections skip sums " + position).prints("Done: skip the event");
    sums.awaitCurrent(shop, Duration.ofSeconds(30));
    isDown = false;
    run("parked retry-all --error declined").fails(3, "Nothing matches");
    run("parked retry-all mail --error down").prints("Done: 2.");
    run("actions list --json").prints("mail:good", "down down", "skip-event", "unknown customer");
    Await.until(
        "the mails are sent",
        () -> {
          time.advance(Duration.ofMillis(100));
          return sent.get() == 2;
        });
  }

  private Optional<Long> failingPosition() {
    return sums.status(shop).failure().flatMap(Projection.Failure::position);
  }

  @Test
  @Tag("WF-43")
  void operatorSeesWhatWasNotCompensated() {
    var order = paid.on(shop, "a").start("tea");
    Await.until("the order has failed", () -> order.status().phase() == Phase.FAILED);
    run("workflows show paid a").prints("uncompensated:", "has not run: the step \"capture\"");
  }
}
