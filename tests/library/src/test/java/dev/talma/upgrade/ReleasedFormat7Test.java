package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cron.Cron;
import dev.talma.durable.Intervention;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens the [Rentals] that released versions have stored.
@ParameterizedClass
@MethodSource("databases")
@Tag("gate")
class ReleasedFormat7Test extends ReleasedDatabase {
  private final Rentals rentals = new Rentals();

  static List<Path> databases() throws IOException {
    return since(7);
  }

  @Test
  void stepKeepsTryingWithItsKey() throws IOException {
    startAfter(HOUR, rentals.types());
    rentals.rental.on(system, "offline").deliver("1", new Rentals.Returned());
    await("offline", Phase.DONE);
    assertEquals(
        Files.readAllLines(Rentals.attemptsOf(released)).stream()
            .filter(it -> it.startsWith("offline "))
            .map(Attempt::parse)
            .toList(),
        attempts("offline"));
  }

  @Test
  void rejectedStepIsNotUndone() {
    startAfter(MINUTE, rentals.types());
    rentals.rental.on(system, "overdrawn").cancel();
    await("overdrawn", Phase.CANCELLED);
    assertEquals(
        List.of("undo-voucher"), attempts("overdrawn").stream().map(Attempt::step).toList());
  }

  @Test
  void waitInAllEndsAndStoredSignalsArrive() {
    startAfter(HOUR.multipliedBy(2), rentals.types());
    await("tandem", Phase.DONE);
    await("docked", Phase.DONE);
    await("unused", Phase.CANCELLED);
    assertEquals(List.of(), attempts("tandem"));
    assertEquals(List.of("undo-card"), attempts("unused").stream().map(Attempt::step).toList());
  }

  @Test
  void storedKeysFindTheirWorkflows() throws SQLException {
    List<String> ofAda = List.of("overdrawn", "offline");
    String stored = "name from talma_index where index_name = 'customer=ada' order by name desc";
    assertEquals(ofAda, Shelves.select(source, stored));
    startAfter(MINUTE, rentals.types());
    var page = rentals.rental.find(system, WorkflowQuery.all().withKey(Rentals.CUSTOMER, "ada"));
    assertEquals(ofAda, page.entries().stream().map(it -> it.name()).toList());
  }

  @Test
  void pausedJobRunsAtItsResume() {
    Instant firstMissed = time.now().plus(MINUTE.multipliedBy(30));
    startAfter(HOUR.multipliedBy(2), rentals.types());
    await("tandem", Phase.DONE);
    assertTrue(Cron.isPaused(system, "inspection"));
    assertEquals(List.of(), rentals.inspections);
    assertTrue(Intervention.resumeJob("inspection", "ada").carryOut(system));
    advanceUntil(() -> assertEquals(List.of(firstMissed), rentals.inspections));
  }

  /// The hash of formats 7 and 8 covers timestamps, so a comparison could reject a correct retry.
  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void retriedRequestIsComparedOnlyWithAHashOfFormat9(int rides) throws IOException {
    rentals.rides = rides;
    startAfter(MINUTE, rentals.types());
    if (rides != 3 && since(9).contains(released)) {
      String rejected = "name from talma_failure where error like '%has handled another request%'";
      advanceUntil(() ->
          assertEquals(
              List.of("north"), assertDoesNotThrow(() -> Shelves.select(source, rejected))));
    } else {
      advanceUntil(() -> assertTrue(rentals.totals.contains(3), rentals.totals::toString));
    }
    assertEquals(3, system.actor(rentals.station, "city").ask(new Rentals.Add(0)));
  }

  private void await(String name, Phase phase) {
    await(rentals.rental, name, phase);
  }

  private List<Attempt> attempts(String workflow) {
    return rentals.attempts.stream().filter(it -> it.workflow().equals(workflow)).toList();
  }
}
