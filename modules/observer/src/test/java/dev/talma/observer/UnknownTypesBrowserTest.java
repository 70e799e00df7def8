package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.store.Stores;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class UnknownTypesBrowserTest extends OperatorDesk {
  private static final String TITLE = "Open workflows of unregistered types";

  @TempDir Path folder;

  private static WorkflowType<String, String> type(String name) {
    return WorkflowType.resilient(
            name, String.class, String.class, (_, flow) -> flow.receive(String.class))
        .withMessages(String.class);
  }

  private ActorSystem start(ActorType<?>... types) {
    return ActorSystem.create(
        "shop",
        s ->
            s.withStore(Stores.sqlite(folder.resolve("shop.db")))
                .withTypes(types)
                .withAskTimeout(SOON));
  }

  private void assertListed(boolean expected, ActorSystem system) {
    try (var observer = Observer.open(system)) {
      browser.get(observer.address().toString());
      go("#store");
      shows("body", "Stored actors", "Show the workflows");
      assertEquals(expected, browser.getPageSource().contains(TITLE));
      if (expected) {
        go("#workflows");
        shows("body", "tea-1", TITLE);
      }
    }
  }

  @Test
  void pageListsOpenWorkflowsAfterARenameButNotInAProcessWithoutTypes() {
    var order = type("order");
    try (var system = start(order.actors())) {
      order.on(system, "tea-1").start("tea");
      assertListed(false, system);
    }
    try (var renamed = start(type("purchase").actors())) {
      assertListed(true, renamed);
    }
    try (var sender = start()) {
      assertListed(false, sender);
    }
  }
}
