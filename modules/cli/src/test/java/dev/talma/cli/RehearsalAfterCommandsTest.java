package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.cron.Cron;
import dev.talma.durable.Retries;
import dev.talma.durable.StoreAdmin;
import dev.talma.store.Projection;
import dev.talma.store.Rehearsal;
import dev.talma.store.RehearsalReport;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs each command that changes data, and rehearses the unchanged program after each.
@Tag("long")
class RehearsalAfterCommandsTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Retry ONCE = Retry.upTo(1).withTimeout(DAY);

  record Mail(boolean isDue) {}

  record Approved() {}

  private final ActorType<Mail> mails =
      ActorType.of("mail", Mail.class, RehearsalAfterCommandsTest::mail)
          .withState(Integer.class)
          .durable()
          .withEvents(String.class)
          .withSqlMessages(Mail.class)
          .withRetries(new Retries(1, Backoff.standard()));
  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, RehearsalAfterCommandsTest::order)
          .withKeepTrying(Duration.ZERO)
          .withMessages(Approved.class)
          .withOperatorMessages(Approved.class)
          .withSqlStart()
          .withSqlMessages(Approved.class);

  /// A rehearsal compares the ages of workflows with the real time.
  private final VirtualTime time = new VirtualTime(Instant.now());

  private final Set<String> tried = new TreeSet<>();
  private final DataSource source;
  private final String store;
  private final Projection sums;
  private final ActorType<?>[] types;
  private final ActorSystem shop;
  private final StoreAdmin admin;
  private boolean interrupts;

  RehearsalAfterCommandsTest() throws SQLException {
    var schema = TestPostgres.newSchema();
    source = schema;
    store = "--postgres=" + schema.getUrl() + "&user=postgres";
    sums = Projection.sql("sums", mails, String.class, source, (_, _) -> callService());
    types =
        new ActorType<?>[] {
          mails,
          orders.actors(),
          sums.actors(),
          Limit.of("depot").withMaxRunning(10).actors(),
          Cron.of("30 2 1 1 *", ZoneOffset.UTC).job("report", (_, _) -> {})
        };
    shop =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.postgres(source))
                    .withTimeSource(time)
                    .withAskTimeout(DAY)
                    .withTypes(types));
    admin = shop.settings().store().orElseThrow().admin().orElseThrow();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private static void callService() {
    throw new IllegalStateException("The service is down");
  }

  private static Actor<Mail> mail() {
    return Actor.stateful(
        () -> 0,
        (count, mail, ctx) -> {
          if (mail.isDue()) {
            callService();
          }
          ctx.emit("ordered");
          ctx.remind("send", Duration.ZERO, new Mail(true));
          return count + 1;
        });
  }

  private static String order(String item, Workflow flow) {
    if (item.equals("piano")) {
      flow.run(
          "reserve",
          _ -> {},
          StepOptions.retry(ONCE)
              .withUndo((_, _) -> {
                throw new StepRejectedException("The reservation is unknown");
              }));
    }
    flow.run("ship", ONCE, _ -> callService());
    return item;
  }

  @ParameterizedTest(name = "with an interrupt: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("CC-11")
  void noCommandCausesAFinding(boolean interrupts) throws InterruptedException {
    this.interrupts = interrupts;
    repairParkedWork(); // first, because a workflow parks its unread signal
    repairWorkflows();
    run("limits set", "depot --running 1");
    run("retries release", "order");
    run("jobs pause", "report");
    run("jobs run", "report");
    run("jobs resume", "report");
    run("state erase", "mail a");
    run("state erase", "order a");
    for (String call :
        List.of(
            "send mail d Mail {\"isDue\":false} --id 1",
            "start order x \"tea\"",
            "deliver order x 1 Approved")) {
      Run.of(arguments("messages", call)).prints("Stored");
      rehearse(call);
    }

    String withReason = ": takes --reason";
    assertEquals(
        CommandListing.lines().stream()
            .filter(line -> line.contains(withReason))
            .map(line -> line.substring("talma ".length(), line.indexOf(withReason)))
            .sorted()
            .toList(),
        List.copyOf(tried),
        "each command that leaves a request for the program");
  }

  private void repairWorkflows() throws InterruptedException {
    for (String name : List.of("a", "b", "c", "d", "e")) {
      startStuck(orders, name, name.equals("e") ? "piano" : "tea");
    }
    run("workflows signal", "order a Approved");
    run("workflows retry", "order a");
    run("workflows fork", "order b b2 ship --override");
    run("workflows abandon", "order d");
    run("workflows cancel", "order e");
    Await.until(
        "the undo is stuck",
        () -> {
          var status = orders.on(shop, "e").status();
          return status.phase() == Phase.STUCK && status.detail().contains("undo");
        });
    run("workflows skip-undo", "order e reserve");
    var _ = orders.on(shop, "c").cancel(DAY);
    run("workflows start-over", "order c c2 --confirm");
    run("workflows all", "cancel order --name a");
  }

  private void startStuck(WorkflowType<String, String> type, String name, String item) {
    var order = type.on(shop, name).start(item);
    Await.untilPasses(() -> assertEquals(Phase.STUCK, order.status().phase()));
  }

  private void repairParkedWork() throws InterruptedException {
    Stream.of("a", "b", "c").forEach(name -> shop.actor(mails, name).send(new Mail(false)));
    Await.until(
        "the mails are parked, and the projection fails",
        () -> {
          time.advance(Duration.ofMillis(100));
          return shop.parkedWork().count() == 3 && sums.status(shop).failure().isPresent();
        });
    var parked = admin.parkedAfter("", 3);
    run("parked discard", parked.get(0).id());
    run("parked retry", parked.get(1).id());
    run("parked retry-all", "mail");
    long position = sums.status(shop).failure().orElseThrow().position().orElseThrow();
    run("projections skip", "sums " + position);
  }

  private Object[] arguments(String command, String rest) {
    return Stream.of((command + " " + rest + " " + store).split(" ")).toArray();
  }

  /// Rehearses while the request waits, and after the program has answered.
  private void run(String command, String rest) throws InterruptedException {
    tried.add(command);
    String line = command + " " + rest;
    var ended = new CompletableFuture<Run>();
    Thread tool = Thread.startVirtualThread(() -> ended.complete(Run.of(arguments(command, rest))));
    Await.until(
        line + " has left its request", () -> !admin.requested().isEmpty() || ended.isDone());
    assertFalse(ended.isDone(), () -> ended.join().toString());
    if (interrupts) {
      tool.interrupt();
      tool.join();
    }
    rehearse(line);
    Await.until(
        line + " is carried out",
        () -> {
          boolean waits = !admin.requested().isEmpty();
          if (waits) {
            time.advance(Duration.ofSeconds(1));
          }
          return !waits;
        });
    tool.join();
    if (!interrupts) {
      ended.join().prints();
    }
    rehearse(line);
  }

  private void rehearse(String after) {
    RehearsalReport report = Rehearsal.of(source, types).run();
    assertEquals(List.of(), report.findings(), after);
  }
}
