package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.Restart;
import dev.talma.durable.data.Purses.Add;
import dev.talma.durable.data.Purses.Style;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A wait that has to commit does not store a part of a handler, unless the handler says so.
@ParameterizedClass
@MethodSource("setups")
class WaitsInAHandlerTest extends DataTestBase {
  private static final Add PAY = new Add(30);

  private Purses purses = new Purses(Style.FUNCTION);

  private interface LoopStep {
    void run(int balance, Mailbox<Add> mailbox, Context<Add> ctx) throws Exception;
  }

  /// {@return a loop that runs a step for each payment, and replies with its stored balance}
  private ActorType<Add> loop(LoopStep step) {
    Actor<Add> actor =
        (mailbox, ctx) -> {
          for (Add add : mailbox) {
            if (add.equals(PAY)) {
              step.run(ctx.saved(Integer.class).orElse(100), mailbox, ctx);
            }
            ctx.reply(add, ctx.saved(Integer.class).orElse(100));
          }
        };
    var type =
        ActorType.of("till", Add.class, () -> actor.supervised(Restart.always()))
            .withState(Integer.class)
            .durable();
    types = List.of(type, purses.type);
    return type;
  }

  private ActorRef<Add> ada(Style style, Purses.Script script) {
    purses = new Purses(style);
    purses.scripts.put("ada", script);
    types = List.of(purses.type);
    return system().actor(purses.type, "ada");
  }

  private static void waitFor(String wait, Context<Add> ctx) throws InterruptedException {
    if (wait.equals("awaitTermination")) {
      ActorRef<String> child = ctx.spawn((mailbox, _) -> mailbox.take());
      child.send("end");
      assertEquals(true, child.awaitTermination(PATIENCE));
    } else {
      try (ActorScope scope = ctx.scope()) {
        scope.<String>spawn((mailbox, _) -> mailbox.forEach(_ -> {})).send("work");
      }
    }
  }

  private void assertRejected(String why, ActorRef<Add> actor) {
    assertContains(why, assertThrows(AskException.class, () -> actor.ask(PAY)));
    crash();
    assertEquals(100, purses.balance(system(), "bob"));
  }

  private void awaitCreditOfBob() {
    Await.untilPasses(PATIENCE, () -> assertEquals(130, purses.balance(system(), "bob")));
  }

  @ParameterizedTest
  @CsvSource({"FUNCTION, awaitTermination", "LOOP, close", "SERVER, close"})
  @Tag("DU-62")
  void waitAfterACreditFailsItsMessageAlthoughTheHandlerCatchesIt(Style style, String wait) {
    Purses.Script pays =
        (balance, pay, ctx) -> {
          purses.of(ctx, "bob").send(pay);
          try {
            waitFor(wait, ctx);
          } catch (RuntimeException _) {
            // a fallback for timeouts
          }
          ctx.reply(pay, 0);
          return balance - pay.coins();
        };
    assertRejected("has already sent a stored message", ada(style, pays));
    assertEquals(100, purses.balance(system(), "ada"));
  }

  @ParameterizedTest
  @CsvSource({"FUNCTION, replied", "SERVER, replied", "LOOP, replied", "LOOP, changed a reminder"})
  @Tag("DU-62")
  void waitAfterAReplyOrAReminderIsRejected(Style style, String done) {
    Purses.Script pays =
        (balance, pay, ctx) -> {
          if (done.equals("replied")) {
            ctx.reply(pay, 0);
          } else {
            ctx.remind("payout", Duration.ofDays(1), pay);
          }
          waitFor("close", ctx);
          return balance - pay.coins();
        };
    assertRejected(done, ada(style, pays));
  }

  @ParameterizedTest
  @CsvSource({"FUNCTION, close", "LOOP, awaitTermination", "SERVER, awaitTermination"})
  @Tag("DU-62")
  void handlerWaitsFirstOrAfterStored(Style style, String wait) {
    Purses.Script pays =
        (balance, pay, ctx) -> {
          waitFor(wait, ctx);
          ctx.save(balance - pay.coins());
          purses.of(ctx, "bob").send(pay);
          ctx.stored();
          waitFor(wait, ctx);
          ctx.reply(pay, balance - pay.coins());
          return balance - pay.coins();
        };
    assertEquals(70, ada(style, pays).ask(PAY));
    awaitCreditOfBob();
  }

  @ParameterizedTest
  @ValueSource(strings = {"saved its state", "sent a stored message"})
  @Tag("DU-62")
  void receiveInTheMiddleOfAMessageIsRejectedAfterAChange(String change) {
    var type =
        loop((balance, mailbox, ctx) -> {
          if (change.startsWith("saved")) {
            ctx.save(balance - 30);
          } else {
            purses.of(ctx, "bob").send(PAY);
          }
          var _ = mailbox.poll(Duration.ZERO);
        });
    assertRejected("has already " + change, system().actor(type, "ada"));
    assertEquals(100, system().actor(type, "ada").ask(new Add(0)));
  }

  @Test
  @Tag("DU-62")
  void receivedMessagesSaveAndSendAsTheyLike() {
    var type =
        loop((balance, mailbox, ctx) -> {
          ctx.spawn(
                  (Mailbox<ActorRef<Add>> parents, Context<ActorRef<Add>> _) -> {
                    ActorRef<Add> parent = parents.take();
                    List.of(10, 10, 10).forEach(coins -> parent.send(new Add(coins)));
                  })
              .send(ctx.self());
          for (int left = balance; left > 70; ) {
            Add part = mailbox.take();
            left -= part.coins();
            ctx.save(left);
            purses.of(ctx, "bob").send(part);
          }
        });
    assertEquals(70, system().actor(type, "ada").ask(PAY));
    awaitCreditOfBob();
  }
}
