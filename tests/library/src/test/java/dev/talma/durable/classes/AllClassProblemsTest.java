package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.WorkflowType;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// One start names all problems of the program's classes.
class AllClassProblemsTest {
  record Cart(Object owner, int cents, Runnable callback, List<Line> lines) {}

  record Line(Object product) {}

  record Desk(Object clerk) {}

  record Login(String name, @JsonIgnore String password) {}

  private static <S> ActorType<String> type(String name, Class<S> state) {
    return ActorType.stateful(name, String.class, state, () -> null, (now, _, _) -> now);
  }

  private static void assertNames(Executable start, String... parts) {
    String message = assertThrows(IllegalArgumentException.class, start).getMessage();
    for (String part : parts) {
      assertTrue(message.contains(part), () -> part + " is missing in: " + message);
    }
  }

  @Test
  @Tag("CC-8")
  void systemNamesEachFieldOfEachStateAndWorkflow() {
    var logins = WorkflowType.resilient("login", Login.class, String.class, (in, _) -> in.name());
    ActorType<?>[] types = {
      logins.actors(), type("cart", Cart.class).durable(), type("desk", Desk.class).durable()
    };
    assertNames(
        () -> ActorSystem.create("app", s -> s.withStore(new MemoryStore()).withTypes(types)),
        "owner",
        "callback",
        "product",
        "clerk",
        "password");
  }

  @Test
  @Tag("CC-8")
  void nodeNamesEachFieldThatItCannotSend() {
    assertNames(
        () -> DevelopmentCluster.start(1, type("cart", Cart.class), type("desk", Desk.class)),
        "owner",
        "callback",
        "product",
        "clerk");
  }
}
