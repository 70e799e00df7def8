package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.cron.Cron;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("DA-28")
class JobsBrowserTest extends OperatorDesk {
  @Test
  void operatorPausesRunsAndResumesAJob() throws IOException {
    var runs = new AtomicInteger();
    var job =
        Cron.of("30 2 29 2 *", ZoneId.of("Europe/Berlin"))
            .job("report", (_, _) -> runs.incrementAndGet());
    try (var system =
            ActorSystem.create("shop", s -> s.withStore(new MemoryStore()).withTypes(job));
        var observer = Observer.open(system, ObserverSettings::withControl);
        var readOnly = Observer.open(system)) {
      browser.get(observer.address().toString());
      go("#store");
      shows("body", "Cron jobs", "30 2 29 2 * (Europe/Berlin)", "active");
      fill("//button[@title='Pause the job report']", "the yearly audit");
      shows("body", "Done: Pause the job report", "none missed", "the yearly audit");
      assertTrue(Cron.isPaused(system, "report"));
      picture("jobs");
      press("//button[.='Run now']");
      shows("body", "Done: Run the job report now");
      Await.until("the job has run", SOON, () -> runs.get() == 1);
      press("//button[@title='Resume the job report']");
      shows("body", "Done: Resume the job report");
      assertFalse(Cron.isPaused(system, "report"));

      browser.get(readOnly.address().toString());
      go("#store");
      shows("body", "Cron jobs");
      assertFalse(browser.getPageSource().contains("Run now"));
    }
  }
}
