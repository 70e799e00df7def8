package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.otp.Event;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the first code that a user writes either works, or is reported.
class UnstoredWorkTest {
  enum Voucher implements Request<Voucher, String> {
    SHOW,
    RENEW,
    WORK
  }

  private final MemoryStore store = MarkedStores.knowing("voucher");
  private final VirtualTime time = new VirtualTime();
  private ActorSystem system = start();

  private ActorSystem start() {
    return ActorSystem.create("shop", s -> s.withStore(store).withTimeSource(time));
  }

  private void restart() {
    system.close();
    system = start();
  }

  @AfterEach
  void close() {
    system.close();
  }

  private static ActorType<Voucher> type(Actor<Voucher> actor) {
    return ActorType.of("voucher", Voucher.class, () -> actor).withState(String.class).durable();
  }

  private static ActorType<Voucher> voucher(Supplier<String> code) {
    return type(
        Actor.<Voucher, String>stateful(
            code,
            (state, message, ctx) -> {
              ctx.reply(message, state);
              if (message == Voucher.RENEW) {
                ctx.deleteState();
                return code.get();
              }
              if (message == Voucher.WORK) {
                ctx.async(() -> new LinkedBlockingQueue<String>().take(), _ -> Voucher.SHOW);
              }
              return state;
            }));
  }

  private String ask(ActorType<Voucher> type, Voucher request) {
    return system.actor(type, "a").ask(request);
  }

  @Test
  @Tag("DU-25")
  void initialStateIsStoredBeforeItIsSeen() {
    ActorType<Voucher> random = voucher(() -> UUID.randomUUID().toString());
    String first = ask(random, Voucher.SHOW);
    restart();
    assertEquals(first, ask(random, Voucher.RENEW));
    String second = ask(random, Voucher.SHOW);
    restart();
    assertNotEquals(first, second);
    assertEquals(second, ask(random, Voucher.SHOW));
  }

  @Test
  @Tag("DU-25")
  void constantInitialStateIsNotStored() {
    assertEquals(
        "none",
        ask(
            voucher(() -> "none").withConstantInitialState().withStateExpiry(Duration.ofDays(1)),
            Voucher.SHOW));
    assertEquals(0, store.commits());
  }

  @Test
  @Tag("DU-25")
  void stateThatHandlerSavesBeforeItWaitsIsStored() {
    Queue<Optional<String>> seen = new ConcurrentLinkedQueue<>();
    ActorType<Voucher> type =
        type(
            Actor.<Voucher, String>stateful(
                () -> "new",
                (_, message, ctx) -> {
                  ctx.save("charging");
                  ctx.stored();
                  ctx.stored();
                  seen.add(store.state(new ActorId("voucher", "a")));
                  ctx.reply(message, "done");
                  return "charged";
                }));
    assertEquals("done", ask(type, Voucher.WORK));
    assertEquals(List.of(Optional.of("\"charging\"")), List.copyOf(seen));
  }

  @Test
  @Tag("DU-29")
  void loopThatNeverSavesIsReportedOnce() {
    ActorType<Voucher> type = type((mailbox, ctx) -> mailbox.forEach(each -> ctx.reply(each, "1")));
    try (LoggedErrors log = new LoggedErrors(Level.WARN)) {
      ask(type, Voucher.SHOW);
      ask(type, Voucher.SHOW);
      system.close();
      assertEquals(
          1,
          log.messages().stream()
              .filter(line -> line.contains("voucher:a") && line.contains("ctx.save"))
              .count());
    }
  }

  @Test
  @Tag("DU-29")
  void backgroundWorkThatStopEndsIsReported() {
    ask(voucher(() -> "code"), Voucher.WORK);
    try (LoggedErrors log = new LoggedErrors(Level.WARN)) {
      system.terminate();
      system.close();
      assertEquals(1, log.messages().size(), log.messages()::toString);
      assertTrue(log.messages().getFirst().contains("voucher:a does not get the results of 1"));
    }
  }

  @RepeatedTest(20)
  @Tag("DU-30")
  void childGetsLastMessageOfActorThatEnds() {
    Queue<String> heard = new ConcurrentLinkedQueue<>();
    Actor<String> child = Actor.<String>handler(() -> (text, _) -> heard.add(text));
    Actor<Voucher> loop =
        (mailbox, ctx) -> {
          var _ = ctx.saved(String.class);
          ctx.save("sold");
          ctx.spawn(child).send("loop");
        };
    Actor<Voucher> handler =
        Actor.<Voucher, String>stateful(
            () -> "open",
            (_, _, ctx) -> {
              ctx.spawn(child).send("handler");
              ctx.stopNow();
              return "sold";
            });
    ActorRef<Voucher> _ = system.actor(type(loop), "loop");
    system.actor(type(handler), "handler").send(Voucher.WORK);
    system.close();
    assertEquals(Set.of("loop", "handler"), Set.copyOf(heard));
  }

  enum Phase {
    OPEN,
    PAID
  }

  private static final class Order extends GenStateMachine<Voucher, Phase, Integer> {
    @Override
    protected MachineInit<Phase, Integer> init() {
      return ok(Phase.OPEN, 0);
    }

    @Override
    protected Transition<Phase, Integer> handleEvent(
        Event<Voucher> event, Phase phase, Integer cents) {
      if (!(event instanceof Event.Call<Voucher>(Voucher message))) {
        return keepStateAndData();
      }
      return message == Voucher.WORK
          ? nextState(Phase.PAID, 100, reply(message, "ok"))
          : keepStateAndData(reply(message, phase + " " + cents));
    }
  }

  @Test
  @Tag("DU-31")
  void stateMachineGoesOnAfterRestartAloneAndInCluster() {
    ActorType<Voucher> order =
        type(GenStateMachine.actor(Order::new))
            .withGenericState(StateAndData.class, Phase.class, Integer.class);
    ask(order, Voucher.WORK);
    restart();
    assertEquals("PAID 100", ask(order, Voucher.SHOW));
    system.close();
    try (var cluster =
        DevelopmentCluster.start(
            2, node -> node.withTypes(order).withSystem(s -> s.withStore(store)))) {
      assertEquals("PAID 100", cluster.actor(order, "a").ask(Voucher.SHOW, Duration.ofSeconds(30)));
    }
    assertThrows(
        IllegalArgumentException.class,
        () -> order.withGenericState(StateAndData.class, Phase.class));
  }

  private static final class Reservation extends GenStateMachine<Voucher, Phase, Integer> {
    @Override
    protected boolean stateEnter() {
      return true;
    }

    @Override
    protected MachineInit<Phase, Integer> init() {
      return ok(Phase.OPEN, 0);
    }

    @Override
    protected Transition<Phase, Integer> handleEvent(
        Event<Voucher> event, Phase phase, Integer cents) {
      return event instanceof Event.Call<Voucher>(Voucher message)
          ? keepStateAndData(reply(message, "ok"), stateTimeout(Duration.ofDays(1)))
          : keepStateAndData();
    }
  }

  @Test
  @Tag("DU-31")
  void durableMachineIsWarnedOnceOfItsEnterEvents() {
    var reservation =
        type(GenStateMachine.actor(Reservation::new))
            .withGenericState(StateAndData.class, Phase.class, Integer.class);
    try (var log = new LoggedErrors(Level.WARN)) {
      ask(reservation, Voucher.WORK);
      ask(reservation, Voucher.WORK);
      String text = "an enter event at each load";
      assertEquals(1, log.messages().stream().filter(line -> line.contains(text)).count());
    }
  }
}
