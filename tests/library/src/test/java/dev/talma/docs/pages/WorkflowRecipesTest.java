package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.docs.pages.WorkflowRecipes.Changed;
import dev.talma.docs.pages.WorkflowRecipes.Place;
import dev.talma.docs.pages.WorkflowRecipes.Use;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowHandle;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the [WorkflowRecipes]. [ExpandAndContractTest] has the visit of all actors.
class WorkflowRecipesTest {
  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final WorkflowRecipes recipes = new WorkflowRecipes((_, text) -> effects.add(text));
  private final MemoryStore store = new MemoryStore();
  private final Deploys deploys = new Deploys(() -> store);
  private TestSystem system = deploys.deploy(recipes.types());

  @AfterEach
  void close() {
    deploys.close();
  }

  private void crashAndPassMinutes(int minutes) {
    system = deploys.deploy(recipes.types());
    system.advanceThrough(Duration.ofMinutes(minutes));
  }

  private void passDays(int days) {
    system.settle();
    system.advance(Duration.ofDays(days));
    system.advanceThrough(Duration.ofMinutes(2));
  }

  private void changeAndWait(String customer, int seconds) {
    system.actor(recipes.syncs, customer).ask(new Changed());
    system.advanceThrough(Duration.ofSeconds(seconds));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void changesDuringAnExportCauseOneMoreExportAfterItsEnd(boolean fails) {
    recipes.exportsFail = fails;
    changeAndWait("ada", 20);
    changeAndWait("ada", 29);
    assertEquals(List.of(), effects);
    changeAndWait("bob", 31);
    changeAndWait("ada", 31);
    changeAndWait("ada", 31);
    assertEquals(List.of("export ada", "export bob"), effects);
    crashAndPassMinutes(5);
    assertEquals(List.of("export ada", "export bob", "export ada"), effects);
  }

  @Test
  void erasedCustomerIsExportedAgainAndIgnoresTheOutcomeOfItsFirstLife() {
    changeAndWait("ada", 90); // the first export ends at second 150
    assertTrue(system.erase(recipes.syncs, "ada"));
    changeAndWait("ada", 31); // the second one ends at second 240
    changeAndWait("ada", 100);
    assertEquals(2, effects.size());
    system.advanceThrough(Duration.ofMinutes(1));
    assertEquals(3, effects.size());
  }

  @Test
  void onlyAFailedOrderGetsOneTicketAfterItsUndos() {
    for (String name : List.of("good", "bad", "bad", "cancelled")) {
      system.actor(recipes.desks, "main").ask(new Place(name, "tea"));
    }
    system.settle();
    recipes.orders.on(system, "cancelled").cancel();
    system.settle();
    crashAndPassMinutes(2);
    assertEquals(List.of("refund", "ticket bad: sold out"), effects);
  }

  @Test
  void usesDuringAnOutageOfTheAccountingAreBilledInTheNextPart() {
    system.actor(recipes.meters, "ada").askOnce("use-1", new Use(100));
    recipes.isAccountingDown = true;
    passDays(30);
    system.actor(recipes.meters, "ada").askOnce("use-2", new Use(20));
    recipes.isAccountingDown = false;
    crashAndPassMinutes(3);
    system.actor(recipes.meters, "ada").askOnce("use-3", new Use(3));
    passDays(30);
    assertEquals(List.of("invoice ada 100", "invoice ada 23"), effects);
    assertEquals(0, system.parkedWork().count());
  }

  @Test
  @Tag("gate")
  void fullPartEndsAndTheNextOneGetsTheUse() {
    for (int i = 0; i < 1_001; i++) {
      system.actor(recipes.meters, "ada").ask(new Use(1));
    }
    system.settle();
    assertEquals(List.of("invoice ada 1000"), effects);
    passDays(30);
    assertEquals(List.of("invoice ada 1000", "invoice ada 1"), effects);
  }

  private WorkflowHandle<String, Long> onlyPartAfterAUse(int cents) {
    system.actor(recipes.meters, "ada").ask(new Use(cents));
    system.settle();
    return recipes.bills.on(system, system.names(recipes.bills.actors(), "", 2).getFirst());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void partThatAnOperatorEndsGetsATicketAndLaterUsesAreBilled(boolean abandons) {
    WorkflowHandle<String, Long> part = onlyPartAfterAUse(100);
    if (abandons) {
      part.abandon();
    } else {
      part.cancel();
    }
    system.settle();
    system.actor(recipes.meters, "ada").ask(new Use(20));
    passDays(30);
    assertEquals(List.of("ticket 100 cents of ada may not be billed", "invoice ada 20"), effects);
    assertEquals(0, system.parkedWork().count());
  }

  @Test
  void useThatRacesWithTheEndOfItsPartIsInTheTicketOrInTheNextInvoice() {
    WorkflowHandle<String, Long> part = onlyPartAfterAUse(100);
    part.abandon();
    system.actor(recipes.meters, "ada").ask(new Use(20));
    passDays(30);
    assertEquals(
        120, effects.stream().mapToInt(it -> Integer.parseInt(it.replaceAll("\\D", ""))).sum());
  }

  @Test
  void earlierPartThatIsAbandonedDuringAnOutageGetsATicket() {
    WorkflowHandle<String, Long> part = onlyPartAfterAUse(100);
    recipes.isAccountingDown = true;
    passDays(30);
    system.actor(recipes.meters, "ada").ask(new Use(20));
    part.abandon();
    system.settle();
    recipes.isAccountingDown = false;
    passDays(30);
    assertEquals(List.of("ticket 100 cents of ada may not be billed", "invoice ada 20"), effects);
  }

  @Test
  void partOfAnErasedMeterIsStillBilled() {
    system.actor(recipes.meters, "ada").ask(new Use(100));
    system.settle();
    assertTrue(system.erase(recipes.meters, "ada"));
    passDays(61);
    assertEquals(List.of("invoice ada 100"), effects);
    assertEquals(List.of(), system.names(recipes.meters, "", 1));
  }
}
