package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.testkit.junit.TalmaExtension;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The example of the pages about workflows for a step that arrives after its undo.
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
}
