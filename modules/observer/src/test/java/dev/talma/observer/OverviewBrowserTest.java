package dev.talma.observer;

import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// An operator who does not know the shop opens the page during the outage of a supplier.
@Tag("long")
class OverviewBrowserTest extends OperatorDesk {
  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order);

  private String order(String item, Workflow flow) {
    if (item.equals("book")) {
      flow.run(
          "ship",
          _ -> {
            throw new IOException("The supplier is down");
          },
          Retry.upTo(1).thenWaitForHelp());
    }
    return item;
  }

  @Test
  @Timeout(300)
  void pageShowsTheCauseAndLeadsToTheRetry() throws IOException {
    try (ActorSystem shop =
        ActorSystem.create(
            "node-1", s -> s.withStore(new MemoryStore()).withTypes(orders.actors()))) {
      orders.on(shop, "eu/1").start("book");
      orders.on(shop, "eu/2").start("book");
      String _ = orders.on(shop, "eu/3").start("voucher").result(Duration.ofMinutes(1));
      browser.executeCdpCommand(
          "Emulation.setTimezoneOverride", Map.of("timezoneId", "Asia/Tokyo"));
      browser.get(
          Observer.open(shop, "Web shop", ObserverSettings::withControl).address().toString());

      shows(".brand", "Web shop");
      shows(".attention .summary", "step ship", "The supplier is down", "Retry 2");
      shows(".zone", "Asia/Tokyo");
      picture("cause-of-stuck-workflows");

      go("#workflows");
      shows("main", "order:eu/1", "order:eu/3");
      assertFalse(text(browser, ".listing").contains("Retry"));
      filter("name", "eu");
      shows("main", "Changed since (Asia/Tokyo)", "3 workflows of all types named eu*");
      fill("//main//button[.='Retry 2']");
      confirm("This changes up to 2 workflows."); // without the one that is done
      shows(".notice", "2 done");
      assertEquals(List.of(), errors(browser));
    }
  }
}
