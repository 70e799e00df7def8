package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.Inspection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens the [Bookings] that released versions have stored.
@ParameterizedClass
@MethodSource("databases")
@Tag("gate")
class ReleasedFormat8Test extends ReleasedDatabase {
  private final Bookings bookings = new Bookings();

  static List<Path> databases() throws IOException {
    return since(8);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void undoThatFoundNothingIsRepeatedOnceAfterItsGracePeriod(boolean findsNothingAgain)
      throws IOException {
    Instant due = time.now().plus(MINUTE.multipliedBy(10));
    startAfter(MINUTE.multipliedBy(9), bookings.booking.actors());
    await("hanging", Phase.FAILED);
    await("offline", Phase.DONE);
    assertEquals(Phase.WAITING, bookings.booking.on(system, "late").status().phase());
    assertEquals(List.of(), bookings.attempts("late"));

    bookings.hasFaults = findsNothingAgain;
    startAfter(time.now().until(due), bookings.booking.actors());
    await("late", Phase.FAILED);
    assertOneMoreAttempt("late", "undo-charge");
  }

  @Test
  void undoThatHasTimedOutIsRetriedWithItsKey() throws IOException {
    startAfter(MINUTE, bookings.booking.actors());
    await("hanging", Phase.FAILED);
    assertOneMoreAttempt("hanging", "undo-charge");
    assertEquals("sold out", bookings.booking.on(system, "hanging").status().detail());
  }

  @Test
  void stepOfAResilientTypeKeepsTryingWithItsKey() throws IOException {
    startAfter(HOUR, bookings.booking.actors());
    await("offline", Phase.DONE);
    assertOneMoreAttempt("offline", "ticket");
  }

  @Test
  void endedWorkflowsKeepTheirUncompensatedSideEffects() throws IOException {
    startAfter(MINUTE, bookings.booking.actors());
    if (!since(9).contains(released)) { // later, a workflow fails after its pivot only on purpose
      assertEquals("the steps before the pivot were not undone: \"charge\"", uncompensated("paid"));
    }
    String note = uncompensated("unreleased");
    assertTrue(note.contains("undoneBy names has not run: the step \"seat\""), note);
    String failure = bookings.booking.on(system, "unreleased").status().detail();
    assertFalse(failure.contains("undoneBy"), failure);
  }

  private String uncompensated(String name) {
    var store = system.settings().store().orElseThrow().admin().orElseThrow();
    return Inspection.read(store, new ActorId("booking", name))
        .flatMap(Inspection::uncompensated)
        .orElseThrow();
  }

  private void await(String name, Phase phase) {
    await(bookings.booking, name, phase);
  }

  /// The workflow has repeated only the last attempt that the release had made, with the same key.
  private void assertOneMoreAttempt(String workflow, String step) throws IOException {
    Attempt last =
        Files.readAllLines(Bookings.attemptsOf(released)).stream()
            .map(Attempt::parse)
            .filter(it -> it.workflow().equals(workflow))
            .toList()
            .getLast();
    assertEquals(step, last.step());
    assertEquals(List.of(last), bookings.attempts(workflow));
  }
}
