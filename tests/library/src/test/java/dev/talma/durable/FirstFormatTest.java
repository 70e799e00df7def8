package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.durable.Desk.Job;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests a store that implements only the methods of format 1.
@ParameterizedClass
@EnumSource
class FirstFormatTest extends AtDesk {

  @BeforeEach
  void hideFormat2() {
    InvocationHandler firstFormat =
        (proxy, method, arguments) ->
            method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(desk.store, arguments);
    desk.useStore(
        (Store)
            Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, firstFormat));
  }

  private Loaded rows(String actor) {
    return desk.store.read(new ActorId("desk", actor)).orElseThrow();
  }

  @Test
  @Tag("DU-32")
  void failingMessageStaysStoredAndLaterMessagesGoOn() {
    desk.fail("bad", 5);
    desk.send("b", "bad", "good");
    desk.awaitStored("b", "good");
    desk.eventually(() -> assertEquals(1, rows("sender").outbox().size()));
    desk.restart();
    desk.run("sender", _ -> {});
    desk.awaitStored("b", "good", "bad");
  }

  @Test
  @Tag("DU-32")
  void failingReminderStaysStored() {
    desk.fail("ring", 5);
    desk.run("a", ctx -> ctx.remind("alarm", Duration.ZERO, new Job.Do("ring")));
    desk.eventually(() -> assertEquals(5, desk.system().counters().crashes()));
    desk.awaitCrashes(5);
    desk.run("a", ctx -> assertEquals(List.of(), ctx.reminders()));
    assertEquals(1, rows("a").timers().size());
    desk.restart();
    desk.run("a", _ -> {});
    assertEquals(List.of("ring"), desk.stored("a"));
  }

  @Test
  @Tag("DU-32")
  void requestIsHandledOnce() {
    assertEquals(List.of(), desk.at("a").askOnce("1", new Job.Ask("pay")));
    desk.restart();
    assertEquals(List.of(), desk.at("a").askOnce("1", new Job.Ask("pay")));
    assertEquals(1, desk.attempts("pay"));
  }

  @Test
  @Tag("DU-32")
  void newerFeaturesAreRefused() {
    assertThrows(IllegalStateException.class, desk.system()::parkedWork);
    desk.close();
    desk.changeType(ActorType::withRequestComparison);
    var refused = assertThrows(IllegalStateException.class, desk::system);
    assertTrue(refused.getMessage().contains("needs a store of format 2"), refused::getMessage);
  }
}
