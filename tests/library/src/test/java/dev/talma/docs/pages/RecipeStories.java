package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.docs.pages.PaymentsPageTest.State;
import dev.talma.docs.pages.Purses.Expanded;
import dev.talma.docs.pages.SelfRunningRecipeTest.Game;
import dev.talma.docs.pages.SelfRunningRecipeTest.Match;
import dev.talma.docs.pages.WorkflowRecipes.Changed;
import dev.talma.docs.pages.WorkflowRecipes.Place;
import dev.talma.docs.pages.WorkflowRecipes.Use;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// The [stories][Story] of the recipes whose code is in this package. Each deploy leaves work open.
final class RecipeStories {
  private RecipeStories() {}

  static void debounce(Story story) throws IOException {
    var recipes = new WorkflowRecipes(story::record);
    TestSystem system = story.start(recipes.types());
    story.passMinutes(5);
    if (story.deploy % 2 == 0) {
      assertTrue(system.erase(recipes.syncs, "ada"));
    }
    system.actor(recipes.syncs, "ada").ask(new Changed());
    system.actor(recipes.syncs, "bob").ask(new Changed());
    story.passMinutes(1);
    if (story.isLast()) {
      story.passMinutes(5);
      assertEquals(Story.DEPLOYS, story.effects("export ada").size());
      assertEquals(Story.DEPLOYS, story.effects("export bob").size());
    }
  }

  static void desk(Story story) throws IOException {
    var recipes = new WorkflowRecipes(story::record);
    TestSystem system = story.start(recipes.types());
    story.passMinutes(2); // an erased desk would get no outcome of its open orders
    if (story.isLast()) {
      assertTrue(system.erase(recipes.desks, "main"));
    }
    system.actor(recipes.desks, "main").ask(new Place("bad-" + story.deploy, "tea"));
    if (story.isLast()) {
      story.passMinutes(2);
      assertEquals(
          IntStream.rangeClosed(1, 4).mapToObj(i -> "ticket bad-" + i + ": sold out").toList(),
          story.effects("ticket"));
    }
  }

  static void parts(Story story) throws IOException {
    var recipes = new WorkflowRecipes(story::record);
    TestSystem system = story.start(recipes.types());
    if (story.deploy == 2) {
      assertTrue(system.erase(recipes.meters, "ada"));
    }
    for (String customer : List.of("ada", "bob")) {
      system.actor(recipes.meters, customer).askOnce("use-" + story.deploy, new Use(story.deploy));
    }
    story.passDays(20);
    if (story.isLast()) {
      story.passDays(30);
      for (String customer : List.of("ada", "bob")) {
        assertEquals(
            1 + 2 + 3 + 4,
            story.effects("invoice " + customer).stream()
                .mapToInt(it -> Integer.parseInt(it.split(" ")[2]))
                .sum());
      }
    }
  }

  static void visit(Story story) throws IOException {
    var visits = WorkflowRecipes.visits(Expanded.TYPE, new Purses.Rewrite());
    TestSystem system = story.start(Expanded.TYPE, visits.actors());
    if (story.deploy == 1) {
      for (int i = 100; i < 550; i++) {
        system.actor(Expanded.TYPE, "p" + i).ask(new Purses.Add(1, false));
      }
      visits.on(system, "all").start("");
    } else if (story.deploy == 2) {
      assertTrue(system.erase(Expanded.TYPE, "p549"));
      system.advanceThrough(Duration.ofSeconds(1));
    } else if (story.isLast()) {
      assertEquals(449, TestWorkflows.finish(system, visits.on(system, "all")));
      assertEquals(449, system.names(Expanded.TYPE, "", 1_000).size());
    }
  }

  static void match(Story story) throws IOException {
    var matches = SelfRunningRecipeTest.matches(Actor.handler(Game::new));
    TestSystem system = story.start(matches);
    if (story.deploy == 3) {
      assertTrue(system.erase(matches, "final"));
      story.passMinutes(1);
      assertEquals(List.of(), system.names(matches, "", 10));
    }
    int played = system.actor(matches, "final").ask(new Match.Played());
    assertEquals(story.deploy % 2 == 0 ? 25 : 0, played);
    system.advanceThrough(Duration.ofMillis(2_550));
    if (story.isLast()) {
      story.passMinutes(1);
      assertEquals(Game.LENGTH, system.actor(matches, "final").ask(new Match.Played()));
    }
  }

  /// A payment stays pending until the next deploy.
  private record SlowProvider(Story story) implements PaymentsPageTest.Provider {
    @Override
    public String create(String key, String order, long cents) {
      story.record(key, order);
      return key;
    }

    @Override
    public void confirm(String key, String payment) {
      story.record(key, "charge " + story.ledger().get(payment));
      story.record(payment + " confirmed", "" + story.deploy);
    }

    @Override
    public State state(String payment) {
      String confirmed = story.ledger().get(payment + " confirmed");
      return confirmed == null
          ? State.NEW
          : Integer.parseInt(confirmed) < story.deploy ? State.PAID : State.PENDING;
    }

    @Override
    public void cancel(String payment) {
      story.record(payment + " cancelled", "undo");
    }

    @Override
    public void refund(String key, String payment) {
      story.record(key, "undo");
    }
  }

  static void payments(Story story) throws IOException {
    var payments = PaymentsPageTest.payments(new SlowProvider(story));
    TestSystem system = story.start(payments.actors(), PaymentsPageTest.PROVIDER.actors());
    story.passDays(1);
    if (story.isLast()) {
      assertTrue(system.erase(payments.actors(), "order-1"));
    }
    for (int order = 1; order <= Math.min(story.deploy, 3); order++) {
      payments.on(system, "order-" + order).start(900L); // the earlier ones are repeats
    }
    story.passMinutes(2);
    if (story.isLast()) {
      assertEquals(Phase.DONE, payments.on(system, "order-2").status().phase());
      assertEquals(Phase.DONE, payments.on(system, "order-3").status().phase());
      assertEquals(
          List.of("charge order-1", "charge order-1", "charge order-2", "charge order-3"),
          story.effects("charge"));
      assertEquals(List.of(), story.effects("undo"));
    }
  }

  /// The customer subscribes again after an erasure, while the first payment is still stored.
  static void subscription(Story story) throws IOException {
    var payments = PaymentsPageTest.payments(new SlowProvider(story));
    var subscriptions = PaymentsPageTest.subscriptions(payments);
    TestSystem system =
        story.start(subscriptions.actors(), payments.actors(), PaymentsPageTest.PROVIDER.actors());
    story.passDays(1);
    if (story.deploy == 3) {
      subscriptions.on(system, "17").abandon();
      assertTrue(system.erase(subscriptions.actors(), "17"));
    }
    subscriptions.on(system, "17").start(900L);
    story.passMinutes(2);
    if (story.isLast()) {
      WorkflowStatus status = subscriptions.on(system, "17").status();
      assertFalse(status.phase().isEnded(), status::toString);
      assertTrue(status.detail().contains("month 1"), status::toString);
      assertEquals(2, story.effects("charge").size());
    }
  }
}
