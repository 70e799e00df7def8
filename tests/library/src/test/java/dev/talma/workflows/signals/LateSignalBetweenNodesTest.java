package dev.talma.workflows.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.ParkedWork;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An actor sends a late signal, and then a cancellation, to a workflow on another node.
@Tag("gate")
class LateSignalBetweenNodesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  record Note() {}

  record SignalAndCancel(String workflow) implements Request<SignalAndCancel, Done> {}

  private static final WorkflowType<String, String> BILL =
      WorkflowType.resilient(
              "bill",
              String.class,
              String.class,
              (input, flow) -> {
                boolean isClosed = flow.tryCloseInbox();
                flow.sleep("grace", Duration.ofHours(1));
                return input + isClosed;
              })
          .withMessages(Note.class);

  private static final ActorType<SignalAndCancel> CLERK =
      ActorType.stateful(
              "clerk",
              SignalAndCancel.class,
              Integer.class,
              () -> 0,
              (count, call, ctx) -> {
                BILL.deliver(ctx, call.workflow(), "late", new Note());
                BILL.cancel(ctx, call.workflow());
                ctx.reply(call);
                return count + 1;
              })
          .durable();

  @Test
  @Tag("WF-40")
  void signalIsParkedAfterOneAttempt() {
    var store = new MemoryStore();
    try (var cluster =
        DevelopmentCluster.start(
            2, node -> node.withTypes(CLERK, BILL.actors()).withSystem(s -> s.withStore(store)))) {
      Cluster node = cluster.node(0);
      var clerksNode = node.owner(CLERK, "ada").orElseThrow().id();
      String name =
          IntStream.range(0, 1_000)
              .mapToObj(i -> "bill-" + i)
              .filter(it -> !node.owner(BILL.actors(), it).orElseThrow().id().equals(clerksNode))
              .findFirst()
              .orElseThrow();
      var bill = BILL.on(node, name).start("tea");
      Await.until("the inbox is closed", PATIENCE, () -> bill.status().phase() == Phase.WAITING);

      node.actor(CLERK, "ada").ask(new SignalAndCancel(name));

      Await.until("the cancellation", PATIENCE, () -> bill.status().phase() == Phase.CANCELLED);
      List<ParkedWork.Item> parked =
          Await.value(
              "the parked signal", PATIENCE, () -> node.parkedWork().list(10), it -> !it.isEmpty());
      assertEquals(List.of(1), parked.stream().map(ParkedWork.Item::attempts).toList());
      String error = parked.getFirst().error();
      assertTrue(error.contains("has closed its inbox"), error);
      assertFalse(error.contains("FinalRefusal"), error);
    }
  }
}
