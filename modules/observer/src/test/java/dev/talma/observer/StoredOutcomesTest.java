package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.Remedy;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The page's server says what has become of a cancellation, of abandoned calls, and of parked work.
class StoredOutcomesTest {
  private static final ActorId ORDER = new ActorId("order", "A");
  private static final Remedy CANCEL = new Remedy("cancel", "", "");

  private static Reply cancel(Shop shop) {
    return new StoreReader(shop.system)
        .changeExecutor(Optional.empty())
        .make(new Change.OneWorkflow(ORDER, CANCEL));
  }

  private static Reply.Cancelled outcome(Shop shop) {
    return assertInstanceOf(Reply.Cancelled.class, WorkflowReader.cancellation(shop.store, ORDER));
  }

  private static ActionLog.Outcome recorded(Shop shop) {
    return new StoreReader(shop.system).stored("/order:A").actions().getFirst().outcome();
  }

  @Test
  void cancellationDuringTheLastStepIsPendingAndThenTooLate() {
    try (var shop = new Shop(new MemoryStore(), s -> s)) {
      shop.start("A", "last step");

      assertTrue(assertInstanceOf(Reply.Done.class, cancel(shop)).underWay().isPresent());
      assertTrue(outcome(shop).isPending());
      shop.depot.complete(null);
      shop.await("A", Phase.DONE);

      Reply.Cancelled late = outcome(shop);
      assertFalse(late.isPending() || late.isCancelled());
      assertTrue(late.words().contains("too late"), late.words());
      assertEquals(ActionLog.Outcome.REFUSED, recorded(shop));
    }
  }

  @Test
  void cancellationInTimeStaysDone() {
    try (var shop = new Shop(new MemoryStore(), s -> s)) {
      shop.start("A", "signal");

      Reply _ = cancel(shop);
      shop.await("A", Phase.CANCELLED);

      assertTrue(outcome(shop).isCancelled());
      assertFalse(outcome(shop).isPending());
      assertEquals(ActionLog.Outcome.DONE, recorded(shop));
    }
  }

  @ParameterizedTest
  @CsvSource({"parallel, async insure", "child, child shipment:A", "signal, signal Approved"})
  void abandonedCallKeepsItsTimes(String kind, String call) {
    var time = new VirtualTime();
    try (var shop = new Shop(new MemoryStore(), s -> s.withTimeSource(time))) {
      shop.start("A", kind);
      time.advance(Duration.ofMinutes(26));

      shop.orders.on(shop.system, "A").abandon();
      shop.await("A", Phase.ABANDONED);
      time.advance(Duration.ofMinutes(5));

      List<String> lines =
          Inspection.read(shop.store, ORDER).orElseThrow().calls(shop.store).lines().stream()
              .map(it -> it.call())
              .map(it ->
                  "%s %s %s %s"
                      .formatted(it.kind(), it.name(), it.outcome(), it.millis().orElse(-1L)))
              .toList();
      assertTrue(lines.contains(call + " abandoned 1560000"), lines.toString());
    }
  }

  @Test
  void buttonsCountOnlyTheWorkflowsThatAcceptTheirAction() {
    try (var shop = new Shop(new MemoryStore(), s -> s)) {
      shop.start("A", "signal");
      shop.start("B", "pivot");
      var all =
          new WorkflowFilter(
              Optional.of("order"),
              Optional.empty(),
              "",
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              List.of());

      var buttons =
          (Reply.Counted)
              MatchCounter.count(shop.store, new Question.CountByAction(all, WorkflowFilter.START));
      var dialog =
          (Reply.Mended)
              MatchCounter.count(
                  shop.store, new Question.CountMatches(all, WorkflowFilter.START, CANCEL));

      assertEquals(1, buttons.byAction().get("cancel"));
      assertEquals(2, buttons.byAction().get("abandon"));
      assertFalse(buttons.byAction().containsKey("skip-undo"));
      assertEquals(Optional.of(List.of(ORDER)), dialog.counted());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void senderAndReceiverShowTheirParkedWorkAndTheSearchFindsIt(
      boolean isSql, @TempDir Path folder) {
    try (var shop =
        new Shop(isSql ? Stores.sqlite(folder.resolve("shop.db")) : new MemoryStore(), s -> s)) {
      shop.parkSales(List.of("tea", "jam"));
      var reader = new StoreReader(shop.system);

      List<StoreReader.Parked> tea =
          Await.value(
                  "the store is read",
                  () -> reader.stored("/ledger:tea").parked(),
                  Optional::isPresent)
              .orElseThrow()
              .items();

      assertEquals(List.of("/ledger:tea"), tea.stream().map(StoreReader.Parked::receiver).toList());
      String id = tea.getFirst().id();
      assertEquals(List.of(id), ids(reader.parked().at(new ActorId("cart", "c-tea"))));
      for (String text : List.of(id, "/ledger:tea", "c-tea", "price for tea")) {
        assertEquals(
            List.of(id), ids(reader.parked().search(new Question.SearchParked(text, 9))), text);
      }
      assertEquals(List.of(), ids(reader.parked().search(new Question.SearchParked("milk", 9))));
      assertTrue(reader.parked().search(new Question.SearchParked("ledger", 1)).hasMore());
    }
  }

  private static List<String> ids(Reply.ParkedWork found) {
    return found.items().stream().map(StoreReader.Parked::id).toList();
  }
}
