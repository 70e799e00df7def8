package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.type.ChildPivotCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The questions to the open descendants before a cancellation are bounded in number and time.
class CancelManyChildrenTest {
  private final VirtualTime time = new VirtualTime();
  private final AtomicInteger refunds = new AtomicInteger();

  /// A mail with the input 0 has a child that passes its pivot.
  private final WorkflowType<Integer, String> mails =
      WorkflowType.resilient("mail", Integer.class, String.class, this::mail).withMessages(String.class);

  private final WorkflowType<Integer, String> campaigns =
      WorkflowType.resilient("campaign", Integer.class, String.class, this::campaign);

  record Stop() implements Request<Stop, Cancellation> {}

  private final ActorType<Stop> desks =
      ActorType.of("desk", Stop.class, () -> Actor.<Stop, Integer>stateful(() -> 0, this::stop))
          .withState(Integer.class)
          .durable();

  private final ActorSystem system =
      ActorSystem.create(
          "shop",
          s ->
              s.withStore(new MemoryStore())
                  .withTimeSource(time)
                  .withTypes(mails.actors(), campaigns.actors(), desks));

  /// A question to a fake child, which the test answers.
  private record Question(String child, ReplyTo<Command.Standing> asker) {}

  private final List<Question> questions = new CopyOnWriteArrayList<>();

  private Phase phase = Phase.WAITING;

  private String mail(int number, Workflow flow) {
    if (number == 0) {
      return flow.child(mails, "letter", -1).get();
    }
    if (number < 0) {
      flow.pivot("posted");
    }
    return flow.receive(String.class);
  }

  private String campaign(int size, Workflow flow) {
    flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> refunds.incrementAndGet()));
    flow.all(IntStream.range(0, size).mapToObj(i -> flow.child(mails, "m" + i, i)).toList());
    return "sent";
  }

  private int stop(int stops, Stop request, Context<Stop> ctx) {
    ctx.reply(request, campaigns.on(system, "spring").cancel(Duration.ZERO));
    return stops + 1;
  }

  private WorkflowHandle<Integer, String> start(int size) {
    var campaign = campaigns.on(system, "spring").start(size);
    Await.until(
        "all workflows wait",
        () ->
            mails.list(system, Phase.WAITING, "", 99).size() == size + 1
                && campaign.status().phase() == Phase.WAITING);
    return campaign;
  }

  @AfterEach
  void close() {
    system.close();
  }

  @Test
  void pivotOfTheFiftiethDescendantRejectsTheCall() {
    var rejection = assertThrows(IllegalStateException.class, start(49)::cancel);
    assertTrue(rejection.getMessage().contains("mail:letter"), rejection::toString);
  }

  @Test
  void functionFindsAPivotBeyondFiftyDescendants() {
    var campaign = start(50);
    campaign.cancel();
    Await.until("it is too late", () -> campaign.cancel(Duration.ZERO) == Cancellation.TOO_LATE);

    mails.on(system, "letter").deliver("1", "read");
    IntStream.range(1, 50).forEach(i -> mails.on(system, "m" + i).deliver("1", "read"));
    Await.until("the campaign has ended", () -> campaign.status().phase().isEnded());
    assertEquals(Phase.DONE, campaign.status().phase());
    assertEquals(0, refunds.get());
  }

  @Test
  void cancellationCountsAgainWhenTheChildAboveThePivotHasEnded() {
    var campaign = start(50);
    campaign.cancel();
    Await.until("it is too late", () -> campaign.cancel(Duration.ZERO) == Cancellation.TOO_LATE);

    mails.on(system, "letter").deliver("1", "read");
    Await.until(
        "a further cancellation reaches the other children",
        () -> {
          var _ = campaign.cancel(Duration.ZERO);
          return mails.on(system, "m1").status().phase() == Phase.CANCELLED;
        });
  }

  @Test
  void runningParentHasAllItsChildrenAsked() {
    phase = Phase.RUNNING;
    List<String> children = IntStream.range(0, 120).mapToObj(i -> "c" + i).toList();
    var check = check(children);
    children.forEach(it -> askerOf(it).reply(standing(it.equals("c119"), List.of())));
    assertTrue(resultOf(check).orElseThrow().contains("its child c119"));
  }

  @Test
  void silentBatchEndsTheQuestionsOfARunningParent() {
    phase = Phase.RUNNING;
    var check = check(IntStream.range(0, 120).mapToObj(i -> "c" + i).toList());
    Await.until("a batch is asked", () -> questions.size() >= 50);
    time.advance(Duration.ofSeconds(2));
    assertEquals(Optional.empty(), resultOf(check));
    assertEquals(50, questions.size());
  }

  @Test
  void durableActorHearsOfThePivotAtOnce() {
    start(2);
    assertEquals(Cancellation.TOO_LATE, system.actor(desks, "front").ask(new Stop()));
  }

  @Test
  void fiftyChildrenAreAskedBeforeAnyAnswers() {
    var check = check(IntStream.range(0, 1_000).mapToObj(i -> "c" + i).toList());
    Await.until("all are asked", () -> questions.size() >= 50);
    questions.forEach(it -> it.asker.reply(standing(false, List.of(it.child + "-below"))));
    assertEquals(Optional.empty(), resultOf(check));
    assertEquals(50, questions.size());
  }

  @Test
  void allLevelsShareTwoSeconds() {
    var check = check(List.of("slow"));
    var slow = askerOf("slow");
    time.advance(Duration.ofMillis(1_500));
    slow.reply(standing(false, List.of("silent")));
    assertEquals(Optional.of(Duration.ofMillis(500)), askerOf("silent").timeLeft());
    time.advance(Duration.ofMillis(500));
    assertEquals(Optional.empty(), resultOf(check));
  }

  @Test
  void silentChildDoesNotHideThePivotOfItsSibling() {
    var check = check(List.of("silent", "shipped"));
    var _ = askerOf("silent");
    askerOf("shipped").reply(standing(true, List.of()));
    time.advance(Duration.ofSeconds(2));
    assertTrue(resultOf(check).orElseThrow().contains("its child shipped"));
  }

  private CompletableFuture<Optional<String>> check(List<String> children) {
    return CompletableFuture.supplyAsync(
        () ->
            ChildPivotCheck.refusal(
                "parent", standing(false, children), () -> phase, this::fakeChild, time),
        Thread::startVirtualThread);
  }

  private static Optional<String> resultOf(CompletableFuture<Optional<String>> check) {
    Await.until("the check has ended", check::isDone);
    return check.join();
  }

  private ActorRef<Command> fakeChild(String name) {
    Handler<Command> handler =
        (message, ctx) ->
            questions.add(new Question(name, ctx.deferReply((Command.ShowPivot) message)));
    return system.spawn(name, Actor.<Command>handler(() -> handler));
  }

  private ReplyTo<Command.Standing> askerOf(String child) {
    return Await.value(
            child + " is asked",
            () -> questions.stream().filter(it -> it.child.equals(child)).findFirst(),
            Optional::isPresent)
        .orElseThrow()
        .asker;
  }

  private static Command.Standing standing(boolean isPastPivot, List<String> children) {
    return new Command.Standing(
        true,
        isPastPivot,
        children,
        isPastPivot,
        false,
        Optional.empty(),
        Set.of(),
        Set.of(),
        List.of(),
        List.of(),
        Optional.empty());
  }
}
