package dev.talma.workflows.calls;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.TargetStoppedException;
import dev.talma.durable.ActorId;
import dev.talma.durable.ReusedIdException;
import dev.talma.durable.Storage;
import dev.talma.otp.GenServer;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.NotDeliveredException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A function calls other actors outside of a step, and is replayed. The receivers are erased before the
/// replay, so only the journal has their answers. In a cluster, the receivers are on another node than the workflow.
@ParameterizedClass
@MethodSource("setups")
class KeptCallsTest extends WorkflowTestBase {
  private static final int TOO_MUCH = 999;
  private static final int CRASH = -1;
  private static final int SLOW = -2;

  record Debit(int cents) implements Request<Debit, Integer> {}

  @Rejection
  static final class NoFunds extends RuntimeException {
    private static final long serialVersionUID = 1L;
    final int missing;

    NoFunds(int missing) {
      super("no funds");
      this.missing = missing;
    }
  }

  private final Gate gate = Gate.closed("wallet", PATIENCE);
  private final ActorType<Debit> wallets =
      ActorType.stateful("wallet", Debit.class, Integer.class, () -> 0, this::debit).durable();
  private final WorkflowType<String, String> mails =
      WorkflowType.resilient(
              "mail",
              String.class,
              String.class,
              (_, flow) -> step(flow, "mail") + flow.receive(Note.class).text())
          .withMessages(Note.class);
  private volatile String receiver = "ada";
  private volatile boolean isDown;
  private final AtomicInteger executions = new AtomicInteger();

  KeptCallsTest() {
    otherTypes.addAll(List.of(wallets, mails.actors()));
  }

  private int debit(int sum, Debit debit, Context<Debit> ctx) throws InterruptedException {
    effect("debit " + debit.cents());
    if (isDown && debit.cents() == 30) {
      throw new IllegalStateException("the rates are missing");
    }
    switch (debit.cents()) {
      case CRASH -> throw new IllegalStateException("broken");
      case SLOW -> gate.pass();
      case TOO_MUCH -> {
        ctx.fail(debit, new NoFunds(7));
        return sum;
      }
      default -> {}
    }
    ctx.reply(debit, sum + debit.cents());
    return sum + debit.cents();
  }

  private ActorRef<Debit> wallet(Workflow flow) {
    return flow.system().actor(wallets, receiver);
  }

  /// Starts a workflow that makes some calls, and waits for a signal.
  private void startWith(Function<Workflow, Object> calls) {
    var first = Storage.of(system());
    if (cluster != null) {
      var _ = cluster.add();
      boolean isHere = first.isLocal(new ActorId("job", "1"));
      receiver =
          IntStream.range(0, 200)
              .mapToObj(i -> "r" + i)
              .filter(it -> first.isLocal(new ActorId("wallet", it)) != isHere)
              .filter(it -> first.isLocal(new ActorId("mail", it)) != isHere)
              .findFirst()
              .orElseThrow();
    }
    use(calls);
    job().start("in");
  }

  private void use(Function<Workflow, Object> calls) {
    code =
        (_, flow) -> {
          executions.incrementAndGet();
          Object seen = calls.apply(flow);
          Approved _ = flow.receive(Approved.class);
          return seen.toString();
        };
  }

  /// {@return the result after a replay in a new system, whose receivers are erased}
  private String replay() {
    await(Phase.WAITING, "Approved");
    boolean _ = system().erase(wallets, receiver);
    boolean _ = system().erase(mails.actors(), receiver);
    crashAndRestart();
    job().deliver("1", new Approved("ada"));
    return job().result(PATIENCE);
  }

  @Test
  @Tag("WF-51")
  void replayTakesEachReplyFromTheJournal() {
    startWith(flow ->
        List.of(
            wallet(flow).askOnce("fee", new Debit(30)),
            wallet(flow).askOnce("tax", new Debit(5)),
            wallet(flow).askOnce("fee", new Debit(30))));
    assertEquals("[30, 35, 30]", replay());
    assertEquals(List.of("debit 30", "debit 5"), effects);
  }

  @Test
  @Tag("WF-51")
  void deployMayAddAndSwapCalls() {
    Function<Workflow, Object> fee = flow -> wallet(flow).askOnce("fee", new Debit(30));
    Function<Workflow, Object> tax = flow -> wallet(flow).askOnce("tax", new Debit(5));
    startWith(flow -> List.of(fee.apply(flow), tax.apply(flow)));
    await(Phase.WAITING, "Approved");
    use(flow ->
        List.of(wallet(flow).askOnce("new", new Debit(1)), tax.apply(flow), fee.apply(flow)));
    assertTrue(replay().endsWith(", 35, 30]"));
    assertEquals(List.of("debit 30", "debit 5", "debit 1"), effects);
  }

  @Test
  @Tag("WF-51")
  void replayGetsARejectionWithItsClassAndFields() {
    startWith(flow -> {
      try {
        return wallet(flow).askOnce("all", new Debit(TOO_MUCH));
      } catch (RequestFailedException failed) {
        return failed.getCause() instanceof NoFunds it ? "lacks " + it.missing : failed;
      }
    });
    assertEquals("lacks 7", replay());
    assertEquals(List.of("debit 999"), effects);
  }

  @Test
  @Tag("WF-51")
  void replayOfACallOnceThrowsTheRejectionItself() {
    startWith(flow -> {
      try {
        return wallet(flow).callOnce("all", new Debit(TOO_MUCH));
      } catch (NoFunds noFunds) {
        return "lacks " + noFunds.missing;
      }
    });
    assertEquals("lacks 7", replay());
    assertEquals(List.of("debit 999"), effects);
  }

  @Test
  @Tag("WF-51")
  void rejectionOfACallOnceThatEscapesIsTheFailureOfAnAskOnce() {
    startWith(flow -> wallet(flow).callOnce("all", new Debit(TOO_MUCH)));
    await(Phase.STUCK, "RequestFailedException");
    assertEquals(List.of("debit 999"), effects);
  }

  @Test
  @Tag("WF-51")
  void replayGetsTheFirstReplyToAReusedId() {
    startWith(flow -> {
      int _ = wallet(flow).askOnce("fee", new Debit(30));
      try {
        return wallet(flow).askOnce("fee", new Debit(40));
      } catch (RequestFailedException failed) {
        return ((ReusedIdException) failed.getCause()).firstReply();
      }
    });
    assertEquals("Optional[30]", replay());
    assertEquals(List.of("debit 30"), effects);
  }

  @Test
  @Tag("WF-51")
  void replayGetsACaughtCrash() {
    startWith(flow -> {
      try {
        return wallet(flow).askOnce("fee", new Debit(CRASH));
      } catch (TargetStoppedException stopped) {
        return ((ExitReason.Crashed) stopped.reason()).cause().getMessage();
      }
    });
    assertEquals("broken", replay());
    assertEquals(List.of("debit -1"), effects);
  }

  @Test
  @Tag("WF-51")
  void replayGetsACaughtTimeout() {
    startWith(flow -> {
      try {
        return wallet(flow).askOnce("fee", new Debit(SLOW), Duration.ofSeconds(1));
      } catch (AskTimeoutException _) {
        return "late";
      }
    });
    gate.awaitArrivals(1);
    advanceUntil("the ask has timed out", () -> job().status().phase() == Phase.WAITING);
    gate.open();
    assertEquals("late", replay());
    assertEquals(List.of("debit -2"), effects);
  }

  @Test
  @Tag("WF-51")
  void replayStartsAndSignalsNoWorkflowAgain() {
    startWith(flow -> {
      var mail = mails.on(flow.system(), receiver).start("hello");
      mail.deliver("1", new Note("text"));
      return "sent";
    });
    await(Phase.WAITING, "Approved");
    await(mails.on(system(), receiver), Phase.DONE, "");
    assertEquals("sent", replay());
    assertEquals(List.of("mail"), effects);
    assertEquals(Phase.NOT_STARTED, mails.on(system(), receiver).status().phase());
  }

  @Test
  @Tag("WF-51")
  void failureThatMakesTheWorkflowStuckIsTriedAgain() {
    startWith(flow -> signal(flow, "1"));
    await(Phase.STUCK, "NotDeliveredException");
    var mail = mails.on(system(), receiver).start("hello");
    job().retry();
    assertEquals("mailtext", mail.result(PATIENCE));
    assertEquals("delivered", replay());
  }

  /// Starts a workflow whose fee fails until [#isDown] is cleared.
  private void startInOutage(BiFunction<Workflow, AskException, Object> onFailure) {
    isDown = true;
    startWith(flow -> {
      try {
        return wallet(flow).askOnce("fee", new Debit(30));
      } catch (AskException failure) {
        return onFailure.apply(flow, failure);
      }
    });
    await(Phase.STUCK, "");
  }

  private void retryInVain() {
    int before = executions.get();
    job().retry();
    Await.until("the function has run again", PATIENCE, () -> executions.get() > before);
    await(Phase.STUCK, "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WF-51")
  void storedFailureThatMakesTheWorkflowStuckIsTriedAgain(boolean wraps) {
    startInOutage((flow, failure) -> {
      int _ = wallet(flow).askOnce("audit", new Debit(1));
      throw wraps ? new IllegalStateException("no fee", failure) : failure;
    });
    retryInVain();
    isDown = false;
    job().retry();
    assertEquals("31", replay());
    assertEquals(List.of("debit 30", "debit 1", "debit 30", "debit 30"), effects);
  }

  /// Starts a transfer whose deposit fails until [#isDown] is cleared.
  private void startTransfer(Runnable beforeRefund) {
    isDown = true;
    startWith(flow -> {
      int _ = wallet(flow).askOnce("withdraw", new Debit(-30));
      try {
        return wallet(flow).askOnce("deposit", new Debit(30));
      } catch (AskException failure) {
        beforeRefund.run();
        int _ = wallet(flow).askOnce("refund", new Debit(29));
        throw failure;
      }
    });
  }

  /// Lets the next automatic try run, and expects that the transfer has still made no deposit.
  private void assertRefundedAfterNextTry() {
    WorkflowStatus stuck = await(Phase.STUCK, "");
    int before = executions.get();
    pass(stuck);
    Await.until("the function has run again", PATIENCE, () -> executions.get() > before);
    await(Phase.STUCK, "");
    assertEquals(List.of("debit -30", "debit 30", "debit 29"), effects);
  }

  @Test
  @Tag("WF-51")
  void automaticTriesDoNotDepositAfterARefund() {
    startTransfer(() -> {});
    await(Phase.STUCK, "");
    isDown = false;
    Instant end = time.now().plus(Duration.ofHours(2));
    while (time.now().isBefore(end)) {
      assertRefundedAfterNextTry();
    }
  }

  @Test
  @Tag("WF-51")
  void retryOfAFailedRefundDoesNotDepositAfterIt() {
    startInOutage((flow, failure) -> {
      int _ = wallet(flow).askOnce("refund", new Debit(30));
      throw failure;
    });
    isDown = false;
    retryInVain();
    assertEquals(List.of("debit 30", "debit 30", "debit 30"), effects);
  }

  @Test
  @Tag("WF-51")
  void retryDuringTheFirstRunDoesNotDepositAfterTheRefund() {
    startTransfer(this::passGate);
    gate.awaitArrival();
    isDown = false;
    job().retry();
    gate.open();
    assertRefundedAfterNextTry();
  }

  @Test
  @Tag("WF-51")
  void retryDuringAnAutomaticTryMakesTheCallAgain() {
    startInOutage((flow, failure) -> {
      int _ = wallet(flow).askOnce("audit", new Debit(1));
      if (!isDown) {
        passGate();
      }
      throw failure;
    });
    isDown = false;
    pass(await(Phase.STUCK, ""));
    gate.awaitArrival();
    job().retry();
    gate.open();
    assertEquals("31", replay());
    assertEquals(List.of("debit 30", "debit 1", "debit 30"), effects);
  }

  private void passGate() {
    assertDoesNotThrow(gate::pass);
  }

  @Test
  @Tag("WF-51")
  void storedRefusalThatMakesTheWorkflowStuckIsTriedAgain() {
    startWith(flow -> {
      try {
        return signal(flow, "1");
      } finally {
        int _ = wallet(flow).askOnce("audit", new Debit(1));
      }
    });
    await(Phase.STUCK, "NotDeliveredException");
    var mail = mails.on(system(), receiver).start("hello");
    job().retry();
    assertEquals("mailtext", mail.result(PATIENCE));
    assertEquals("delivered", replay());
  }

  @Test
  @Tag("WF-51")
  void failureStaysIfAnotherExceptionMakesTheWorkflowStuck() {
    startInOutage((flow, _) -> {
      int _ = wallet(flow).askOnce("card", new Debit(31));
      throw new IllegalStateException("a bug");
    });
    isDown = false;
    retryInVain();
    assertEquals(List.of("debit 30", "debit 31"), effects);
  }

  @Test
  @Tag("WF-51")
  void failureStaysIfAStepHasFollowedIt() {
    startInOutage((flow, failure) -> {
      step(flow, "release");
      throw failure;
    });
    isDown = false;
    retryInVain();
    job().cancel();
    await(Phase.CANCELLED, "");
    assertEquals(List.of("debit 30", "release"), effects);
  }

  @Test
  @Tag("WF-51")
  void cancellationRepeatsNoStoredFailure() {
    startInOutage((flow, failure) -> {
      int _ = wallet(flow).askOnce("audit", new Debit(1));
      throw failure;
    });
    assertEquals(List.of("debit 30", "debit 1"), effects);
    isDown = false;
    job().cancel();
    await(Phase.CANCELLED, "");
    assertEquals(List.of("debit 30", "debit 1"), effects);
  }

  @Test
  @Tag("WF-51")
  void resultOfAStepIsStoredBeforeARequestThatContainsIt() {
    startWith(flow -> {
      step(flow, "quote");
      return wallet(flow).askOnce("fee", new Debit(SLOW));
    });
    gate.awaitArrivals(1);
    crash();
    gate.open();
    advanceUntil("the fee is paid", () -> job().status().phase() == Phase.WAITING);
    assertEquals(List.of("quote"), effects.stream().filter("quote"::equals).toList());
  }

  @Test
  @Tag("WF-51")
  void failureThatEscapesAfterACancellationMakesTheWorkflowStuck() {
    startWith(flow -> {
      try {
        return flow.receive(Approved.class);
      } catch (WorkflowCancelledException cancelled) {
        signal(flow, "1");
        throw cancelled;
      }
    });
    await(Phase.WAITING, "Approved");
    job().cancel();
    await(Phase.STUCK, "NotDeliveredException");
    var mail = mails.on(system(), receiver).start("hello");
    job().retry();
    assertEquals("mailtext", mail.result(PATIENCE));
    await(Phase.CANCELLED, "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WF-51")
  void cancellationStaysIfTheFunctionCatchesAFailureAndThrowsAnotherException(boolean fails) {
    startWith(flow -> {
      flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> effect("refund")));
      try {
        return flow.receive(Approved.class);
      } catch (WorkflowCancelledException _) {
        try {
          return wallet(flow).askOnce("all", new Debit(TOO_MUCH));
        } catch (RequestFailedException e) {
          throw fails ? new WorkflowFailedException("no fee") : new IllegalStateException(e);
        }
      }
    });
    await(Phase.WAITING, "Approved");
    job().cancel();
    await(Phase.CANCELLED, "");
    assertEquals(List.of("debit 999", "refund"), effects);
  }

  @Test
  @Tag("WF-51")
  void caughtRejectionOfASignalStays() {
    startWith(flow -> {
      try {
        return signal(flow, "1");
      } catch (NotDeliveredException rejected) {
        return rejected.reason();
      }
    });
    await(Phase.WAITING, "Approved");
    var mail = mails.on(system(), receiver).start("hello");
    await(mail, Phase.WAITING, "Note");
    crashAndRestart();
    job().deliver("1", new Approved("ada"));
    assertEquals("NOT_STARTED", job().result(PATIENCE));
    assertEquals(Phase.WAITING, mails.on(system(), receiver).status().phase());
  }

  private String signal(Workflow flow, String id) {
    mails.on(flow.system(), receiver).deliver(id, new Note("text"));
    return "delivered";
  }

  @Test
  @Tag("WF-50")
  void castAtANewPlaceMakesTheWorkflowStuck() {
    startWith(flow -> {
      GenServer.cast(wallet(flow), new Debit(30));
      return "cast";
    });
    await(Phase.STUCK, "sends a " + Debit.class.getName() + " outside of a step");
    assertEquals(0, system().actor(wallets, receiver).ask(new Debit(0)));
  }

  @Test
  @Tag("WF-50")
  void callsWithoutAReplyAreLeftOutAtAPassedPlace() {
    startWith(_ -> "nothing");
    await(Phase.WAITING, "Approved");
    assertEquals(5, system().actor(wallets, receiver).ask(new Debit(5)));
    use(flow -> {
      wallet(flow).send(new Debit(30));
      GenServer.cast(wallet(flow), new Debit(30));
      return List.of(wallet(flow).trySend(new Debit(30)), flow.system().erase(wallets, receiver));
    });
    crashAndRestart();
    job().deliver("1", new Approved("ada"));
    assertEquals("[true, false]", job().result(PATIENCE));
    assertEquals(5, system().actor(wallets, receiver).ask(new Debit(0)));
  }

  @Test
  @Tag("WF-50")
  void functionStopsOnlyItsOwnActorsAtAPassedPlace() {
    startWith(_ -> "nothing");
    await(Phase.WAITING, "Approved");
    crashAndRestart();
    ActorRef<Object> other = system().spawn((mailbox, _) -> mailbox.forEach(_ -> {}));
    List<ActorRef<?>> own = new CopyOnWriteArrayList<>();
    use(flow -> {
      own.add(flow.system().spawn((mailbox, _) -> mailbox.forEach(_ -> {})));
      own.getLast().stop();
      other.stop();
      other.kill();
      return "stopped";
    });
    job().deliver("1", new Approved("ada"));
    assertEquals("stopped", job().result(PATIENCE));
    Await.until("its actors end", PATIENCE, () -> own.stream().noneMatch(ActorRef::isAlive));
    assertFalse(own.isEmpty() || other.isEnding());
  }
}
