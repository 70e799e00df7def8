package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.CallList;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The entries of a journal fold into one line for each call of the function.
class CallListTest {
  private static final Duration SOON = Duration.ofSeconds(40);

  record Bid(int cents) {}

  private final WorkflowType<String, String> shipments =
      WorkflowType.resilient(
          "shipment",
          String.class,
          String.class,
          (item, flow) ->
              flow.step(
                  "pick up",
                  String.class,
                  _ -> {
                    if (item.equals("piano")) {
                      throw new IOException("too heavy");
                    }
                    return "parcel of " + item;
                  },
                  Retry.upTo(1).thenWaitForHelp()));

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order)
          .withMessages(Bid.class);

  private final ActorSystem shop =
      ActorSystem.create(
          "shop",
          s ->
              s.withStore(new MemoryStore())
                  .withAskTimeout(SOON)
                  .withTypes(orders.actors(), shipments.actors()));

  private String order(String item, Workflow flow) {
    flow.run("reserve", _ -> {}, StepOptions.undo((_, _) -> {}));
    if (item.equals("stolen")) {
      flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> {}));
      throw new WorkflowFailedException("the card is stolen");
    }
    if (item.equals("auction")) {
      int sum = flow.receive(Bid.class).cents() + flow.receive(Bid.class).cents();
      flow.sleep("close", Duration.ofDays(1));
      return "sold for " + sum;
    }
    flow.all(
        flow.async("insure", String.class, _ -> "policy"),
        flow.async("wrap", String.class, _ -> "paper"));
    return flow.child(shipments, item + " and more", item, StepOptions.pointOfNoReturn()).get();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private CallList calls(String order) {
    StoreAdmin store = shop.settings().store().orElseThrow().admin().orElseThrow();
    return Inspection.read(store, new ActorId("order", order)).orElseThrow().calls(store);
  }

  private void awaitLines(String order, String... expected) {
    Await.untilPasses(
        SOON,
        () ->
            assertEquals(
                List.of(expected),
                calls(order).lines().stream().map(CallListTest::words).toList()));
  }

  private static String words(CallList.Line line) {
    Step call = line.call();
    return String.join(
            " ",
            call.kind(),
            call.name(),
            call.outcome(),
            line.status().map(CallList.Status::phase).orElse(call.value()))
        .strip();
  }

  @Test
  void childAndParallelStepsHaveOneLineEach() {
    assertEquals("parcel of tea", orders.on(shop, "1").start("tea").result(SOON));
    awaitLines(
        "1",
        "step reserve ok",
        "async insure ok \"policy\"",
        "async wrap ok \"paper\"",
        "child shipment:tea and more ok \"parcel of tea\"");
  }

  @Test
  void lineOfAChildSaysWhyTheChildIsStuck() {
    var _ = orders.on(shop, "1").start("piano");
    awaitLines(
        "1",
        "step reserve ok",
        "async insure ok \"policy\"",
        "async wrap ok \"paper\"",
        "child shipment:piano and more open STUCK");
    assertTrue(calls("1").lines().getLast().status().orElseThrow().detail().endsWith("too heavy"));
  }

  @Test
  void repeatedSignalsKeepTheirOwnValues() {
    var auction = orders.on(shop, "1").start("auction");
    auction.deliver("a", new Bid(1));
    awaitLines("1", "step reserve ok", "signal Bid ok {\"cents\":1}", "signal Bid open");
    auction.deliver("b", new Bid(2));
    auction.deliver("c", new Bid(3));
    awaitLines(
        "1",
        "step reserve ok",
        "signal Bid ok {\"cents\":1}",
        "signal Bid ok {\"cents\":2}",
        "sleep close open",
        "signal Bid unread {\"cents\":3}");
  }

  @Test
  void listNamesTheUndosAndWhyTheyHaveRun() {
    var order = orders.on(shop, "1").start("stolen");
    assertThrows(WorkflowFailedException.class, () -> order.result(SOON));
    CallList calls = calls("1");
    assertEquals(List.of("charge", "reserve"), calls.undone());
    assertEquals(
        List.of("step", "step", "throw", "undo", "undo"),
        calls.lines().stream().map(it -> it.call().kind()).toList());
    assertTrue(calls.lines().get(2).call().value().endsWith("the card is stolen"));
    assertEquals(
        List.of(4, 1),
        List.of(calls.shortened(4, 10).lines().size(), calls.shortened(4, 10).leftOut()));
  }
}
