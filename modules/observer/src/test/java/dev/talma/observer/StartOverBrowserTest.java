package dev.talma.observer;

import static dev.talma.support.Browsers.errors;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// An operator runs failed orders again, with only the page.
@Tag("long")
class StartOverBrowserTest extends OperatorDesk {
  private volatile boolean isSoldOut = true;

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order)
          .withKeepTrying(Duration.ZERO);

  private String order(String item, Workflow flow) {
    if (item.equals("piano")) {
      flow.run("mail", _ -> {});
    }
    flow.run(
        "reserve",
        _ -> {
          if (isSoldOut) {
            throw new WorkflowFailedException("sold out");
          }
        });
    return item;
  }

  @Test
  @Timeout(300)
  void operatorConfirmsANewStartAndAFork() {
    try (ActorSystem shop =
        ActorSystem.create(
            "shop",
            s -> s.withStore(new MemoryStore()).withAskTimeout(SOON).withTypes(orders.actors()))) {
      for (String name : List.of("A", "B", "C")) {
        var order = orders.on(shop, name).start(name.equals("A") ? "piano" : "tea");
        assertThrows(WorkflowFailedException.class, () -> order.result(SOON));
      }
      isSoldOut = false;
      browser.get(
          Observer.open(shop, ObserverSettings::withControl).address()
              + "#workflows/shop/%2Forder:A");
      fill("//article//button[.='Start over']", "A2", "in stock again");
      confirm("the step \"mail\"");
      shows(".workflow", "Goes on as /order:A2");
      assertEquals("piano", orders.on(shop, "A2").result(SOON));

      go("#workflows/shop/%2Forder:B");
      shows(".workflow", "order:B");
      fill("//article//summary[.='More actions']");
      fill("//article//button[.='Fork']", "B2", "in stock again");
      shows(".notice", "Done: Fork order:B from \"reserve\" as B2");
      assertEquals("tea", orders.on(shop, "B2").result(SOON));

      go("#workflows?name=C");
      fill("//main//button[.='Start over 1']", "-again");
      confirm("This changes up to 1 workflow.");
      shows(".notice", "1 done, 0 not done");
      assertEquals("tea", orders.on(shop, "C-again").result(SOON));
      assertEquals(List.of(), errors(browser));
    }
  }

  @Test
  @Tag("WF-43")
  @Timeout(300)
  void operatorSeesWhatWasNotCompensated() {
    var paid =
        WorkflowType.resilient(
            "paid",
            String.class,
            String.class,
            (_, flow) -> {
              return flow.step(
                  "capture",
                  String.class,
                  _ -> {
                    throw new IllegalStateException("no answer");
                  },
                  Retry.upTo(1).<String>thenFail().withUndoneBy("authorize"));
            });
    try (ActorSystem shop =
        ActorSystem.create(
            "shop",
            s -> s.withStore(new MemoryStore()).withAskTimeout(SOON).withTypes(paid.actors()))) {
      var order = paid.on(shop, "A").start("tea");
      assertThrows(WorkflowFailedException.class, () -> order.result(SOON));
      browser.get(
          Observer.open(shop, ObserverSettings::withControl).address()
              + "#workflows/shop/%2Fpaid:A");
      shows(".workflow", "has not run: the step \"capture\"");
      assertEquals(List.of(), errors(browser));
    }
  }
}
