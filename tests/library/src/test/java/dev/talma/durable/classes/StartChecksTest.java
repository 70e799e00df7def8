package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.codec.Converters;
import dev.talma.codec.Stored;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.durable.Rows;
import dev.talma.store.MemoryStore;
import dev.talma.store.Rehearsal;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the start of a system says about classes that the codec refuses.
class StartChecksTest {
  static final class Price {}

  record Line(Price price) {}

  record Cart(List<Line> lines) {}

  private static <M> ActorType<M> type(String name, Class<M> protocol, Class<?> state) {
    return ActorType.<M>of(name, protocol, () -> (_, _) -> {}).withState(state);
  }

  private static void start(ActorType<?>... types) {
    ActorSystem.create("shop", s -> s.withStore(new MemoryStore()).withTypes(types)).close();
  }

  @Test
  @Tag("CC-8")
  void unstorableStateIsRefusedWithPathAndRemedy() {
    var carts = type("cart", String.class, Cart.class).durable();
    String text = assertThrows(IllegalArgumentException.class, () -> start(carts)).getMessage();
    for (String part : List.of("Cart.lines.price", "useJackson", "type \"cart\"")) {
      assertTrue(text.contains(part), text);
    }
  }

  @Test
  @Tag("CC-8")
  void otherClassesGetOneWarningEach() {
    try (var log = new LoggedErrors(Level.WARN)) {
      start(
          type("fine", String.class, Integer.class).durable(),
          type("local", String.class, Cart.class),
          type("messages", Line.class, Integer.class).durable(),
          type("events", String.class, Integer.class).durable().withEvents(Line.class),
          WorkflowType.resilient("flow", Cart.class, String.class, (_, _) -> "").actors());
      assertEquals(
          List.of("events", "flow", "local", "messages"),
          log.messages().stream()
              .filter(it -> it.contains("A class needs attention"))
              .map(it -> it.split("\"")[1])
              .sorted()
              .toList());
    }
  }

  record Ping() implements Request<Ping, Integer> {}

  record Login(String name, @JsonIgnore String password) {}

  record User(String name, @JsonIgnore @Stored String passwordHash) {}

  private static List<ActorType<?>> typesThatStore(Class<?> value) {
    var plain = type("plain", String.class, Integer.class).durable();
    return List.of(
        type("state", String.class, value).durable(),
        type("message", value, Integer.class).durable(),
        plain.withEvents(value),
        plain.withRows(Rows.of("users", value)),
        WorkflowType.resilient("flow", value, String.class, (_, _) -> "").actors());
  }

  @Test
  @Tag("CC-8")
  void ignoredFieldOfAStoredRecordStopsTheStart() {
    for (ActorType<?> each : typesThatStore(Login.class)) {
      String text =
          assertThrows(IllegalArgumentException.class, () -> start(each), each.name()).getMessage();
      for (String part : List.of("password", "@Stored", '"' + each.name() + '"')) {
        assertTrue(text.contains(part), text);
      }
    }
  }

  public static class Subscription {
    public List<ActorRef<String>> listeners;
  }

  @Test
  @Tag("CC-8")
  void beanWithAReferenceStopsTheStartOnlyIfItIsStored() {
    Converters.useJackson();
    try {
      for (ActorType<?> each : typesThatStore(Subscription.class)) {
        String text =
            assertThrows(IllegalArgumentException.class, () -> start(each), each.name())
                .getMessage();
        assertTrue(text.matches("(?s).*Subscription.listeners.*into a record.*"), text);
      }
      start(type("local", Subscription.class, Subscription.class));
    } finally {
      JacksonSwitch.turnOff();
    }
  }

  @Test
  @Tag("CC-8")
  void rehearsalFailsIfAnIgnoredFieldWouldStopTheStart(@TempDir Path folder) {
    Path file = folder.resolve("shop.db");
    var other =
        ActorType.statefulFrom(
                "other",
                Ping.class,
                Integer.class,
                0,
                (count, ping, ctx) -> {
                  ctx.reply(ping, count);
                  return count;
                })
            .durable();
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(Stores.sqlite(file)).withTypes(other))) {
      assertEquals(0, system.actor(other, "1").ask(new Ping())); // creates the tables
    }
    for (ActorType<?> each : typesThatStore(Login.class)) {
      var report = Rehearsal.of(file, each).run();
      assertEquals(1, report.exitCode(), each.name());
      assertTrue(report.toString().contains("@Stored"), report::toString);
    }
    typesThatStore(User.class)
        .forEach(it -> assertEquals(0, Rehearsal.of(file, it).run().exitCode()));
  }

  @Test
  @Tag("CC-8")
  void ignoredFieldMayBeConfirmedOrStayInMemory() {
    typesThatStore(User.class).forEach(StartChecksTest::start);
    start(type("session", Login.class, Login.class));
  }
}
