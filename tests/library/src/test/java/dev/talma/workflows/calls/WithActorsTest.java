package dev.talma.workflows.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.cluster.Cluster;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class WithActorsTest extends WorkflowTestBase {
  sealed interface Order {
    record Place(String input, boolean crashes) implements Order, Request<Order, Done> {}

    record PlaceCarelessly() implements Order, Request<Order, String> {}

    record Booked(String input, Outcome<String> outcome) implements Order {}

    record Withdraw(int cents) implements Order, Request<Order, List<String>> {}

    record Read() implements Order, Request<Order, List<String>> {}
  }

  record Lines(List<String> all) {
    Lines and(String line) {
      return new Lines(Stream.concat(all.stream(), Stream.of(line)).toList());
    }
  }

  private final ActorType<Order> orders =
      ActorType.of(
              "order",
              Order.class,
              () -> Actor.<Order, Lines>stateful(() -> new Lines(List.of()), this::handle))
          .withState(Lines.class)
          .durable();

  private Lines handle(Lines lines, Order message, Context<Order> ctx) {
    switch (message) {
      case Order.Place place -> {
        type.start(ctx, "1", place.input(), outcome -> new Order.Booked(place.input(), outcome));
        if (place.crashes()) {
          throw new IllegalStateException("after the start");
        }
        ctx.reply(place);
      }
      case Order.PlaceCarelessly place ->
          ctx.reply(
              place,
              assertThrows(
                      IllegalArgumentException.class,
                      () -> type.start(ctx, "1", "in", _ -> new Order.Read()))
                  .getMessage());
      case Order.Booked(String input, Outcome<String> outcome) -> {
        return lines.and(input + ": " + outcome.result().orElse(outcome.status().toString()));
      }
      case Order.Withdraw withdraw when withdraw.cents() < 0 ->
          ctx.fail(withdraw, new IllegalArgumentException("a negative amount"));
      case Order.Withdraw withdraw -> {
        Lines next = lines.and("paid " + withdraw.cents());
        ctx.reply(withdraw, next.all());
        return next;
      }
      case Order.Read read -> ctx.reply(read, lines.all());
    }
    return lines;
  }

  @BeforeEach
  void addOrders() {
    otherTypes.add(orders);
  }

  private ActorRef<Order> order() {
    return system().actor(orders, "7");
  }

  private void awaitLines(String... lines) {
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of(lines), order().ask(new Order.Read())));
  }

  @Test
  @Tag("WF-4")
  void askTakesEffectOnceThroughCrashes() {
    type = TestWorkflows.crashing(type);
    start((_, flow) -> {
      flow.ask("pay", orders, "7", new Order.Withdraw(5));
      List<String> lines = flow.ask("pay", orders, "7", new Order.Withdraw(5));
      try {
        return flow.ask("pay", orders, "7", new Order.Withdraw(-1)).toString();
      } catch (StepFailedException refused) {
        return lines + " " + refused.reason();
      }
    });
    String result = job().result(LONG);
    assertContains("[paid 5, paid 5] ", result);
    assertContains("a negative amount", result);
    awaitLines("paid 5", "paid 5");
  }

  @Test
  @Tag("WF-4")
  void askOfActorThatIsNotDurableIsStuck() {
    ActorType<Order> inMemory = ActorType.of("memory", Order.class, orders.factory());
    otherTypes.add(inMemory);
    start((_, flow) -> flow.ask("pay", inMemory, "7", new Order.Withdraw(5)).toString());
    await(Phase.STUCK, "is not durable");
  }

  @Test
  @Tag("WF-18")
  void actorStartsWorkflowWithItsCommitAndGetsOutcomeOnce() {
    code = (input, flow) -> input + flow.receive(Note.class).text();
    assertThrows(TalmaException.class, () -> order().ask(new Order.Place("lost", true)));
    assertContains("does not contain its outcome", order().ask(new Order.PlaceCarelessly()));
    assertEquals(Phase.NOT_STARTED, job().status().phase());
    order().ask(new Order.Place("room", false));
    crashAndRestart();
    await(Phase.WAITING, "Note");
    order().ask(new Order.Place("other", false));
    String refused =
        "other: FAILED: The workflow job:1 was started with another input, and stays as it is. Use another name";
    awaitLines(refused);
    job().deliver("1", new Note(" \"12\""));
    assertEquals("room \"12\"", job().result(LONG));
    crashAndRestart();
    awaitLines(refused, "room: room \"12\"");
  }

  @Test
  @Tag("WF-18")
  void outcomeWaitsUntilTheSystemKnowsItsRecipient() {
    code = (_, flow) -> flow.receive(Note.class).text();
    order().ask(new Order.Place("room", false));
    await(Phase.WAITING, "Note");
    otherTypes.clear();
    crashAndRestart();
    job().abandon();
    otherTypes.add(orders);
    crashAndRestart();
    time.advance(Duration.ofMinutes(1));
    awaitLines("room: ABANDONED: it was WAITING: the wait for the message \"Note\"");
  }

  @Test
  @Tag("WF-19")
  void moveOrCloseLetsRunningStepFinish() {
    Gate gate = Gate.closed("step", PATIENCE);
    code =
        (_, flow) -> {
          flow.run(
              "slow",
              _ -> {
                effect(flow.name());
                gate.pass();
              });
          return flow.step("next", String.class, _ -> effect("next"));
        };
    List<String> names = IntStream.range(0, 12).mapToObj(i -> "job " + i).toList();
    names.forEach(name -> job(name).start("in"));
    gate.awaitArrivals(names.size());
    ActorSystem first = system();
    Cluster second = cluster == null ? null : cluster.add();
    first.terminate();
    awaitStoppingStep(first);
    gate.open();
    Await.until("the system has closed", PATIENCE, first::isTerminated);
    if (second == null) {
      crashAndRestart();
    }
    Await.untilPasses( // without any caller, and without a search: the clock stands still
        PATIENCE, () -> assertEquals(names.size(), Collections.frequency(effects, "next")));
    assertEquals(2 * names.size(), effects.size(), effects::toString);
  }
}
