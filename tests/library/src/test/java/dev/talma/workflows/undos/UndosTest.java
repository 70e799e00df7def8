package dev.talma.workflows.undos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.observation.Problem;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.SQLiteDataSource;

/// Undos that are tied to their steps, undos that keep failing, and the point of no return.
@ParameterizedClass
@MethodSource("setups")
class UndosTest extends WorkflowTestBase {
  /// Replies with the new balance.
  record Add(int cents) implements Request<Add, Integer> {}

  private final Gate gate = Gate.closed("step", PATIENCE);
  private final Gate bank = Gate.closed("bank", PATIENCE);
  private final SQLiteDataSource shop = new SQLiteDataSource();

  private final ActorType<Add> accounts =
      ActorType.of("account", Add.class, () -> Actor.<Add, Integer>stateful(() -> 100, this::add))
          .withState(Integer.class)
          .durable();

  private Integer add(Integer balance, Add add, Context<Add> ctx) throws InterruptedException {
    bank.pass();
    if (add.cents() == -13) {
      throw new IllegalStateException("an unlucky amount");
    }
    if (balance + add.cents() < 0) {
      ctx.fail(add, new IllegalArgumentException("too little money"));
      return balance;
    }
    ctx.reply(add, balance + add.cents());
    return balance + add.cents();
  }

  @BeforeEach
  void openBank() throws SQLException {
    otherTypes.add(accounts);
    bank.open();
    shop.setUrl("jdbc:sqlite:" + folder.resolve("shop.db") + "?busy_timeout=30000");
    try (Connection connection = shop.getConnection()) {
      sql(connection, "create table stock as select 10 as items");
    }
  }

  private static Integer sql(Connection connection, String text) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(text);
      try (ResultSet row = statement.executeQuery("select items from stock")) {
        assertTrue(row.next());
        return row.getInt(1);
      }
    }
  }

  private int balance() {
    return system().actor(accounts, "ada").ask(new Add(0));
  }

  private String withdraw(Workflow flow, int cents) {
    int left =
        flow.ask(
            "pay",
            accounts,
            "ada",
            new Add(-cents),
            Retry.standard()
                .thenFail()
                .withUndo((_, reply) -> {
                  effect("undo after " + reply.orElseThrow());
                  flow.ask("refund", accounts, "ada", new Add(cents));
                }));
    return "left " + left;
  }

  private <T> StepOptions<T> noted(String name) {
    return StepOptions.undo((_, result) -> effect("undo " + name + " " + result));
  }

  // --- tied undos

  @Test
  @Tag("WF-22")
  void undoOfAskThatHasNotBegunDoesNotRun() {
    start((_, flow) -> {
      flow.run("slow", _ -> gate.pass(), noted("slow"));
      return withdraw(flow, 30);
    });
    gate.awaitArrival();
    job().cancel();
    gate.open();
    await(Phase.CANCELLED, "the ask \"pay\"");
    assertEquals(List.of("undo slow Optional[DONE]"), effects);
    assertEquals(100, balance());
  }

  @Test
  @Tag("WF-22")
  void undoAsksOnceThroughCrashesAndNotForRefusedAsk() {
    type = TestWorkflows.crashing(type);
    start((_, flow) -> withdraw(flow, 30) + withdraw(flow, 20) + withdraw(flow, 500));
    await(Phase.FAILED, "too little money");
    assertEquals(100, balance());
    assertEquals(List.of("undo after 50", "undo after 70"), effects.stream().distinct().toList());
  }

  @Test
  @Tag("WF-22")
  void cancellationWaitsForReplyOfAskThatMayHaveBegun() {
    bank.shut();
    start((_, flow) -> withdraw(flow, 30) + step(flow, "next"));
    bank.awaitArrival();
    job().cancel();
    crash();
    bank.open();
    await(Phase.CANCELLED, "the step \"next\"");
    assertEquals(List.of("undo after 70"), effects);
    assertEquals(100, balance());
  }

  @Test
  @Tag("WF-22")
  void undoOfStepThatWasCutOffOrHasFailedGetsNoResult() {
    start((input, flow) -> {
      flow.step("a", String.class, _ -> "room", noted("a"));
      flow.run(
          "b",
          _ -> {
            if (input.equals("fail")) {
              throw new IOException("no answer");
            }
            gate.pass();
          },
          Retry.upTo(1).thenFail().withUndo((_, done) -> effect("undo b " + done)));
      return input;
    });
    gate.awaitArrival();
    job().cancel();
    crashAndRestart();
    await(Phase.CANCELLED, "the step \"b\"");
    List<String> undos = List.of("undo b Optional.empty", "undo a Optional[room]");
    assertEquals(undos, effects);
    effects.clear();
    await(job("2").start("fail"), Phase.FAILED, "no answer");
    assertEquals(undos, effects);
  }

  @Test
  @Tag("WF-22")
  void undoOfTransactionRunsOnceAndOnlyAfterItsCommit() throws SQLException {
    type = TestWorkflows.crashing(type);
    start((_, flow) -> {
      for (String change : List.of("items - 1", "no_column")) {
        flow.transaction(
            "take",
            Integer.class,
            shop,
            connection -> sql(connection, "update stock set items = " + change),
            Retry.upTo(1)
                .thenFail()
                .withUndo((_, left) ->
                    effect(
                        left.orElseThrow()
                            + " to "
                            + flow.transaction(
                                "put back",
                                Integer.class,
                                shop,
                                it -> sql(it, "update stock set items = items + 1")))));
      }
      return "taken";
    });
    await(Phase.FAILED, "no_column");
    assertEquals(Set.of("9 to 10"), Set.copyOf(effects));
    try (Connection connection = shop.getConnection()) {
      assertEquals(10, sql(connection, "select 1"));
    }
  }

  @Test
  @Tag("WF-22")
  void registeredUndoOfOpenWorkflowCanBeTied() {
    start((_, flow) -> {
      flow.undo("a", _ -> effect("old undo"));
      return step(flow, "a") + flow.receive(Note.class);
    });
    await(Phase.WAITING, "Note");
    code =
        (_, flow) -> flow.step("a", String.class, _ -> "", noted("a")) + flow.receive(Note.class);
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    assertEquals(List.of("a", "undo a Optional[a]"), effects);
  }

  @Test
  @Tag("WF-22")
  void undoOfAskAtWhichTheActorCrashesDoesNotRun() {
    start((_, flow) -> withdraw(flow, 13));
    advanceUntil("the workflow has ended", () -> job().status().phase().isEnded());
    await(Phase.FAILED, "an unlucky amount");
    assertEquals(List.of(), effects);
    assertEquals(100, balance());
  }

  @Test
  @Tag("WF-22")
  void refusedAskOfUndoSucceedsWhenItsCauseIsRepaired() {
    start((_, flow) -> {
      flow.undo(
          "loan",
          _ -> {
            flow.ask("fee", accounts, "ada", new Add(-1));
            flow.ask("take back", accounts, "ada", new Add(-150));
            if (effect("taken") != null && effects.size() == 1) {
              throw new IOException("after the ask");
            }
          });
      throw new WorkflowFailedException("no security");
    });
    WorkflowStatus stuck = await(Phase.STUCK, "too little money");
    crashAndRestart();
    assertEquals(399, system().actor(accounts, "ada").ask(new Add(300)));
    pass(stuck);
    pass(await(Phase.STUCK, "after the ask"));
    await(Phase.FAILED, "no security");
    assertEquals(249, balance());
  }

  @Test
  @Tag("WF-17")
  void undoThatRepeatsTheNameOfCallIsStuck() {
    start((_, flow) -> {
      flow.undo(
          "all",
          _ -> List.of(1, 2).forEach(it -> flow.ask("refund", accounts, "ada", new Add(it))));
      throw new WorkflowFailedException("sold out");
    });
    await(Phase.STUCK, "Give each call in an undo its own name");
    assertEquals(101, balance());
  }

  @Test
  @Tag("WF-17")
  void stepInsideUndoIsStuck() {
    start((_, flow) -> {
      flow.undo("a", _ -> step(flow, "inner"));
      throw new WorkflowFailedException("sold out");
    });
    await(Phase.STUCK, "An undo can only call ask and transaction");
  }

  // --- undos that keep failing

  @Test
  @Tag("WF-10")
  void undoThatFailsForGoodIsStuckAndOnlyItIsSkipped() {
    try (var log = new LoggedErrors()) {
      start((_, flow) -> {
        flow.undo("pay", _ -> effect("refund"));
        for (int room = 0; room < 2; room++) {
          flow.undo(
              "hotel",
              _ -> {
                throw new WorkflowFailedException(effect("refused"));
              });
        }
        throw new WorkflowFailedException("no flight");
      });
      await(Phase.STUCK, "the undo \"hotel\" keeps failing: refused");
      assertContains("job:1 is stuck at the undo \"hotel\"", log.messages());
    }
    advanceUntil(
        "the system has a problem",
        () ->
            system().problems().now().stream()
                .anyMatch(problem -> problem.kind() == Problem.Kind.STUCK_WORKFLOWS));
    crashAndRestart();
    assertContains(
        "is not stuck at the undo \"pay\"",
        assertThrows(IllegalStateException.class, () -> job().skipUndo("pay")));
    job().skipUndo("hotel");
    await(Phase.STUCK, "the undo \"hotel\"");
    assertFalse(effects.contains("refund"));
    job().skipUndo("hotel");
    await(
        Phase.FAILED, "no flight; the undo \"hotel\" was skipped; the undo \"hotel\" was skipped");
    assertEquals(1, Collections.frequency(effects, "refund"));
    job().skipUndo("hotel"); // a repeat does nothing
  }

  // --- the point of no return

  private String checkout(Workflow flow, AtomicBoolean isMailDown) {
    flow.run("charge", _ -> effect("charge"), StepOptions.undo((_, _) -> effect("refund")));
    flow.run("ship", _ -> gate.pass());
    flow.pivot("shipped");
    flow.run(
        "mail",
        _ -> {
          if (isMailDown.get()) {
            throw new IOException("503");
          }
          effect("mail");
        });
    return "parcel";
  }

  @Test
  @Tag("WF-23")
  void mailThatIsDownRefundsNoShippedParcel() {
    var isMailDown = new AtomicBoolean(true);
    gate.open();
    start((_, flow) -> checkout(flow, isMailDown));
    for (int attempt = 1; attempt < 5; attempt++) {
      pass(await(Phase.WAITING, "mail"));
    }
    pass(await(Phase.STUCK, "the step \"mail\" keeps failing: java.io.IOException: 503"));
    WorkflowStatus stuck = await(Phase.STUCK, "mail");
    crashAndRestart();
    assertContains(
        "has passed its point of no return \"shipped\"",
        assertThrows(IllegalStateException.class, job()::cancel));
    assertEquals(Cancellation.TOO_LATE, job().cancel(LONG));
    isMailDown.set(false);
    pass(stuck);
    assertEquals("parcel", job().result(LONG));
    assertEquals(List.of("charge", "mail"), effects);
  }

  @Test
  @Tag("WF-23")
  void cancellationDuringTheLastStepBeforePivotComesTooLate() {
    start((_, flow) -> checkout(flow, new AtomicBoolean()));
    gate.awaitArrival();
    assertEquals(Cancellation.PENDING, job().cancel(Duration.ZERO));
    gate.open();
    assertEquals(Cancellation.TOO_LATE, job().cancel(LONG));
    await(Phase.DONE, "the cancellation came too late");
    assertEquals(List.of("charge", "mail"), effects);
  }

  @Test
  @Tag("WF-23")
  void pivotCanBeAddedToOpenWorkflowsAndKeepsLaterUndos() {
    AtomicBoolean hasPivot = new AtomicBoolean();
    start((_, flow) -> {
      flow.undo("early", _ -> effect("undo early"));
      if (hasPivot.get()) {
        flow.pivot("shipped");
      }
      flow.undo("late", _ -> effect("undo late"));
      flow.sleep("deploy", Duration.ofDays(1));
      throw new WorkflowFailedException("unknown customer");
    });
    WorkflowStatus wait = await(Phase.WAITING, "deploy");
    hasPivot.set(true);
    pass(wait);
    await(Phase.FAILED, "unknown customer");
    assertEquals(List.of("undo late"), effects);
  }

  private String chargeAndWait(Workflow flow, StepOptions<Object> options) {
    flow.run("charge", _ -> effect("charge"), options);
    return flow.receive(Note.class).text();
  }

  @Test
  void undoThatNewCodeHasLostNeedsAnOperator() {
    Workflow.Body<String, String> first =
        (_, flow) -> chargeAndWait(flow, StepOptions.undo((_, _) -> effect("refund")));
    start(first);
    await(Phase.WAITING, "Note");
    crash();
    code = (_, flow) -> chargeAndWait(flow, StepOptions.retry(Retry.standard()));
    job().cancel();
    await(Phase.STUCK, "The step \"charge\" has had an undo, which the code no longer has");
    code = first;
    job().retry();
    await(Phase.CANCELLED, "");
    assertEquals(List.of("charge", "refund"), effects);
  }

  @Test
  void stepThatIsNeverUndoneMayLoseItsUndo() {
    start((_, flow) -> chargeAndWait(flow, StepOptions.undo((_, _) -> effect("refund"))));
    await(Phase.WAITING, "Note");
    crash();
    code = (_, flow) -> chargeAndWait(flow, StepOptions.neverUndone());
    job().cancel();
    await(Phase.CANCELLED, "");
    assertEquals(List.of("charge"), effects);
  }

  @Test
  void badArgumentUndoesNothingAlthoughTheFunctionCatchesIt() {
    Map<String, Consumer<Workflow>> misuses =
        Map.of(
            "The name of a step", flow -> flow.run("x".repeat(256), _ -> {}),
            "The name of a workflow", flow -> child(flow, type, "", "input"),
            "no promise", flow -> flow.any(List.of()),
            "time", flow -> flow.sleep("pause", null),
            "withProgress", flow -> flow.progress(1));
    code =
        (input, flow) -> {
          flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> effect("refund")));
          try {
            misuses.get(input).accept(flow);
            return "done";
          } catch (RuntimeException any) {
            throw new WorkflowFailedException("the order has failed");
          }
        };
    misuses.keySet().forEach(each -> await(job(each).start(each), Phase.STUCK, each));
    assertEquals(List.of(), effects);
  }
}
