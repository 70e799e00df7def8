package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens the [Invoices] that released versions have stored.
@ParameterizedClass
@MethodSource("databases")
@Tag("gate")
class ReleasedFormat6Test extends ReleasedDatabase {
  private final Invoices invoices = new Invoices();

  static List<Path> databases() throws IOException {
    return since(6);
  }

  @Test
  void failingStepWaitsForAnOperator() {
    invoices.hasFaults = true;
    startAfter(MINUTE, invoices.types());
    invoice("open").deliver("1", new Invoices.Approved());
    await(invoices.invoice, "open", Phase.STUCK);
    assertEquals(List.of("send"), invoices.steps("open"));
  }

  @Test
  void caughtFailureIsCompensatedOnce() throws IOException {
    startAfter(MINUTE, invoices.types());
    invoice("fallback").deliver("1", new Invoices.Approved());
    await(invoices.invoice, "fallback", Phase.DONE);
    assertEquals(
        List.of("book", "card", "send", "undo-card", "wallet"),
        attempts("fallback").stream().map(Attempt::step).sorted().toList());
  }

  @Test
  void stepThatWaitsForHelpIsRetriedWithItsKey() throws IOException {
    startAfter(HOUR, invoices.types());
    assertEquals(Phase.STUCK, invoice("helpless").status().phase());
    invoice("helpless").retry();
    await(invoices.invoice, "helpless", Phase.WAITING);
    assertOneMoreAttempt("helpless", "book");
  }

  @Test
  void workflowThatHasStartedOverKeepsItsSuccessor() {
    startAfter(MINUTE, invoices.types());
    assertThrows(IllegalStateException.class, () -> invoice("rejected").startOver("third", true));
    invoice("rejected").startOver("successor", true).deliver("1", new Invoices.Approved());
    await(invoices.invoice, "successor", Phase.DONE);
    assertEquals(List.of("send"), invoices.steps("successor"));
  }

  @Test
  void newStartRepairsAHaltedStep() throws IOException, SQLException {
    assertStored("halted", "\"halt\":{");
    startAfter(MINUTE, invoices.types());
    await(invoices.export, "halted", Phase.DONE);
    assertOneMoreAttempt("halted", "upload");
  }

  @Test
  void retryThatWaitsForALaneGetsItsTurn() throws IOException, SQLException {
    assertStored("queued", "a retry lane");
    startAfter(MINUTE, invoices.types());
    for (String name : List.of("slow", "queued")) {
      await(invoices.export, name, Phase.DONE);
      assertOneMoreAttempt(name, "upload");
    }
  }

  private WorkflowHandle<String, String> invoice(String name) {
    return invoices.invoice.on(system, name);
  }

  private void assertStored(String export, String text) throws SQLException {
    String query = "body from talma_state where type = 'export' and name = '" + export + "'";
    String state = Shelves.select(source, query).getFirst();
    assertTrue(state.contains(text), state);
  }

  /// {@return the attempts of the release, and then those of the current code}
  private List<Attempt> attempts(String workflow) throws IOException {
    return Stream.concat(
            Files.readAllLines(Invoices.attemptsOf(released)).stream().map(Attempt::parse),
            invoices.attempts.stream())
        .filter(it -> it.workflow().equals(workflow))
        .toList();
  }

  private void assertOneMoreAttempt(String workflow, String step) throws IOException {
    assertEquals(List.of(step), invoices.steps(workflow));
    List<Attempt> lastFirst = attempts(workflow).reversed();
    assertEquals(lastFirst.get(1), lastFirst.get(0), "the step keeps its key");
  }
}
