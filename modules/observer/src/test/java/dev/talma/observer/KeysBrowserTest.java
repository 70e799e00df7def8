package dev.talma.observer;

import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorSystem;
import dev.talma.durable.Index;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/// An operator finds the sessions of a tenant, and the idempotency keys of their steps.
@Tag("long")
class KeysBrowserTest extends OperatorDesk {
  private static final String ODD = "<b>a/b?c=d&e</b>";
  private static final Index<String> TENANT = Index.of("tenant", String.class, Set::of);

  private final Set<String> usedKeys = ConcurrentHashMap.newKeySet();
  private final WorkflowType<String, String> sessions =
      WorkflowType.resilient("session", String.class, String.class, this::session)
          .withKeepTrying(Duration.ZERO)
          .withIndex(TENANT);
  private final WorkflowType<String, String> audits =
      WorkflowType.resilient("audit", String.class, String.class, (input, _) -> input);

  private String session(String tenant, Workflow flow) {
    flow.run("authorize", usedKeys::add);
    flow.run(
        "capture",
        Retry.upTo(1),
        key -> {
          usedKeys.add(key);
          throw new IOException("no answer");
        });
    return tenant;
  }

  private void search(String text, String... parts) {
    browser
        .findElement(By.cssSelector("input[type=search]"))
        .sendKeys(Keys.chord(Keys.CONTROL, "a"), text);
    shows("main", "“" + text + "” in the name");
    shows(".lookup", parts);
  }

  private void startStuck(ActorSystem shop, String name, String tenant) {
    var session = sessions.on(shop, name).start(tenant);
    Await.until(name + " is stuck", SOON, () -> session.status().phase() == Phase.STUCK);
  }

  private List<String> visibleButtons() {
    return browser.findElements(By.cssSelector(".workflow section button")).stream()
        .filter(WebElement::isDisplayed)
        .map(WebElement::getText)
        .filter(it -> it.matches("Fork.*"))
        .distinct()
        .toList();
  }

  @Test
  @Timeout(300)
  void operatorFindsAndChangesTheWorkflowsOfOneTenant(@TempDir Path folder) throws IOException {
    try (ActorSystem shop =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.sqlite(folder.resolve("shop.db")))
                    .withAskTimeout(SOON)
                    .withTypes(sessions.actors(), audits.actors()))) {
      startStuck(shop, "bolt/s1-55", ODD);
      String[] keys = usedKeys.toArray(String[]::new);
      assertEquals(2, keys.length);
      startStuck(shop, "bolt/s2", ODD);
      startStuck(shop, "volt/s3", "acme");
      assertEquals("x", audits.on(shop, "1").start("x").result(SOON));
      assertEquals(
          2, sessions.find(shop, WorkflowQuery.all().withKey(TENANT, ODD)).entries().size());
      browser.get(Observer.open(shop, ObserverSettings::withControl).address().toString());

      search("bolt/", "2 stored workflows");
      search("session:volt", "1 stored workflow", "volt/s3");
      search("tenant=acme", "1 stored workflow", "volt/s3");
      search(ODD, "2 stored workflows");
      search("s1-55", "1 stored workflow");
      fill("//div[contains(@class,'lookup')]//a");
      fill("//summary[.='Journal']");
      shows(".workflow", keys);
      assertEquals(List.of(), visibleButtons());
      fill("//article//summary[.='More actions']");
      assertEquals(List.of("Fork", "Fork from here"), visibleButtons());
      picture("workflow-keys");

      fill("//article//a[.='tenant=" + ODD + "']");
      shows("main", "Cancel 2", "bolt/s1-55", "bolt/s2");
      assertFalse(text(browser, "main").contains("volt/s3"));
      fill("//main//div[contains(@class,'bulk')]//summary[.='More actions']");
      fill("//main//button[.='Abandon 2']");
      confirm("with the key tenant=" + ODD, "This changes up to 2 workflows");
      shows(".notice", "2 done, 0 not done.");
      assertEquals(List.of("volt/s3"), sessions.list(shop, Phase.STUCK, "", 9));

      go("#workflows?key=tenat%3Dacme");
      shows("main", "has the indexes [tenat]");
      go("#workflows?key=acme");
      shows("main", "Write a key as index=key");
      assertEquals(List.of(), errors(browser));
    }
  }
}
