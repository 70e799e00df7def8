package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.RetryLanes;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// The code of the manual's page on overload.
class OverloadGuideTest {
  static final Limit MAILS = Limit.of("mails").withRate(100, Duration.ofMinutes(1));

  static final Limit LEDGER = Limit.of("ledger").withMaxRunning(8);

  static final Limit EXPORTS = Limit.of("exports").withMaxRunning(2);

  private final List<String> calls = new CopyOnWriteArrayList<>();

  private final Service ledger = _ -> calls.add("book");
  private final Service exporter = _ -> calls.add("export");
  private final Service mailer = _ -> calls.add("mail");

  interface Service {
    void call(String key);
  }

  private String invoice(String name, Workflow flow) {
    flow.run("book", key -> ledger.call(key), StepOptions.limit(LEDGER));

    flow.run("export", key -> exporter.call(key), StepOptions.limit(EXPORTS));

    flow.run("mail", key -> mailer.call(key), StepOptions.limit(MAILS));
    return name;
  }

  @Test
  void typesWithTheSettingsOfTheManualDoTheirWork() {
    var jobs = new Jobs(Jobs.Source.MESSAGE, false, (_, _) -> {});
    ActorType<Jobs.Job> reports = jobs.actors;
    var invoices = WorkflowType.resilient("invoice", String.class, String.class, this::invoice);
    var webhooks = WorkflowType.resilient("webhook", String.class, String.class, (url, _) -> url);

    var wider = invoices.withRetryLanes(new RetryLanes(10, Duration.ofSeconds(30)));
    var withoutLanes = webhooks.withRetryLanes(RetryLanes.off());

    var bounded = reports.withMaxRunning(8);

    try (var system =
        ActorSystem.create(
            "guide",
            s ->
                s.withStore(new MemoryStore())
                    .withTypes(
                        wider.actors(),
                        withoutLanes.actors(),
                        bounded,
                        MAILS.actors(),
                        LEDGER.actors(),
                        EXPORTS.actors()))) {
      assertEquals("1", wider.on(system, "1").start("1").result(Duration.ofMinutes(1)));
      assertEquals(List.of("book", "export", "mail"), calls);
      jobs.submit(system, List.of("a"));
      Await.until("the message is handled", () -> jobs.done.equals(Set.of("a")));
    }
  }

  @Test
  void systemOfTheManualHasNoDefaultLanes() {
    var store = new MemoryStore();
    var system = ActorSystem.create("app", s -> s.withStore(store).withDefaultRetryLanes(false));
    try (system) {
      assertFalse(system.settings().defaultRetryLanes());
    }
  }
}
