package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.testkit.junit.TalmaExtension;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The examples of the pages about workflows for a late step, a restart and a fork.
class UndoPagesTest {
  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(
          test -> test.withVirtualTime().withSystem(s -> s.withStore(new MemoryStore())));

  static final class Hotel {
    private enum Booking {
      BOOKED,
      CANCELLED
    }

    private final Map<String, Booking> bookings = new ConcurrentHashMap<>();

    boolean book(String trip) {
      return bookings.putIfAbsent(trip, Booking.BOOKED) != Booking.CANCELLED;
    }

    void cancel(String trip) {
      bookings.put(trip, Booking.CANCELLED); // also if there is no booking yet
    }
  }

  @Test
  void undoBlocksABookingThatArrivesAfterIt(TestSystem system) {
    var hotel = new Hotel();
    List<String> onTheirWay = new CopyOnWriteArrayList<>();
    var trips =
        WorkflowType.resilient(
            "trip",
            String.class,
            String.class,
            (trip, flow) -> {
              flow.run(
                  "hotel",
                  _ -> {
                    onTheirWay.add(trip);
                    throw new IOException("no answer");
                  },
                  Retry.upTo(1).thenFail().withUndo((_, _) -> hotel.cancel(trip)));
              return trip;
            });
    var trip = trips.on(system, "4711").start("4711");
    assertThrows(WorkflowFailedException.class, () -> TestWorkflows.finish(system, trip));
    assertFalse(hotel.book(onTheirWay.getFirst()));
    assertTrue(hotel.book("4712"));
  }

  private final Map<String, Set<String>> keys = new ConcurrentHashMap<>();
  private volatile boolean isAddressWrong = true;

  private void call(String service, String key) {
    keys.computeIfAbsent(service, _ -> ConcurrentHashMap.newKeySet()).add(key);
    if (service.equals("ship") && isAddressWrong) {
      throw new WorkflowFailedException("unknown address");
    }
  }

  private String order(String item, Workflow flow) {
    flow.run("register", key -> call("register", key));
    flow.run(
        "authorize",
        key -> call("authorize", key),
        StepOptions.undo((key, _) -> call("void", key)));
    flow.run("capture", key -> call("capture", key));
    flow.run("mail", key -> call("mail", key), StepOptions.neverUndone());
    flow.run("ship", key -> call("ship", key)); // throws a WorkflowFailedException
    return item;
  }

  private WorkflowHandle<String, String> failedOrder(TestSystem system) {
    var order =
        WorkflowType.resilient("order", String.class, String.class, this::order)
            .on(system, "4711")
            .start("tea");
    assertThrows(WorkflowFailedException.class, () -> TestWorkflows.finish(system, order));
    isAddressWrong = false;
    return order;
  }

  private List<String> stepsWithANewKey() {
    return keys.entrySet().stream()
        .filter(it -> it.getValue().size() > 1)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  @Test
  void restartNeedsAnAnswerForTheCapture(TestSystem system) {
    var order = failedOrder(system);
    String refusal = assertThrows(IllegalStateException.class, order::restart).toString();
    assertTrue(refusal.contains("capture"), refusal);
    order.restart(Set.of("capture"), Set.of()); // undone: capture; standing: none
    assertEquals("tea", TestWorkflows.finish(system, order));
    assertEquals(List.of("authorize", "capture", "ship"), stepsWithANewKey());
  }

  @Test
  void forkGoesOnFromTheUndoneStep(TestSystem system) {
    var order = failedOrder(system);
    assertThrows(
        IllegalStateException.class,
        () -> order.fork("4711-a", "ship", Set.of("capture"), Set.of()));
    var fork = order.fork("4711-b", "authorize", Set.of("capture"), Set.of());
    assertEquals("tea", TestWorkflows.finish(system, fork));
    assertEquals(List.of("authorize", "capture", "ship"), stepsWithANewKey());
  }
}
