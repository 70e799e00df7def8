package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.AskDeadlockException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.SystemEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what happens if actors wait for each other's replies.
@BothStyles
class DeadlockTest extends StyledContract {

  @Test
  @Tag("F-11")
  void oneAskFailsAtOnceIfActorsWaitForEachOther() {
    CompletableFuture<SystemEvent.Deadlocked> event = new CompletableFuture<>();
    system.onEvent(SystemEvent.Deadlocked.class, event::complete);
    ActorRef<Cue> a = start("a");
    ActorRef<Cue> b = start("b");
    ActorRef<Cue> c = start("c");
    CompletableFuture<AskDeadlockException> seen = new CompletableFuture<>();
    Cue.Question last = question(() -> ask(a, Cue.echo("end"), seen));
    Cue.Question second = question(() -> ask(c, last, seen));
    a.send(Cue.act(_ -> ask(b, second, seen)));
    assertSays(value(seen), "/a has asked", "/b has asked", "/c has asked");
    List<String> actors = value(event).actors();
    assertEquals(4, actors.size());
    assertEquals(actors.getFirst(), actors.getLast());
    List.of(a, b, c).forEach(Contract::settled); // the other asks have got their replies
  }

  private static Cue.Question question(Supplier<String> answer) {
    return Cue.question((question, ctx) -> ctx.reply(question, answer.get()));
  }

  private static String ask(
      ActorRef<Cue> actor, Cue.Question question, CompletableFuture<AskDeadlockException> seen) {
    try {
      return actor.ask(question, AGES);
    } catch (AskDeadlockException deadlock) {
      seen.complete(deadlock);
      return "deadlock";
    }
  }

  @Test
  @Tag("F-11")
  void oneOfTwoActorsThatAskEachOtherAtTheSameTimeGetsReply() {
    ActorRef<Cue> a = start("a");
    ActorRef<Cue> b = start("b");
    for (int i = 0; i < 200; i++) {
      CyclicBarrier together = new CyclicBarrier(2);
      CompletableFuture<Boolean> ofA = askAfter(together, a, b);
      CompletableFuture<Boolean> ofB = askAfter(together, b, a);
      assertEquals(true, value(ofA) || value(ofB));
      settled(a);
      settled(b);
    }
  }

  /// {@return whether the asker has got a reply}
  private static CompletableFuture<Boolean> askAfter(
      CyclicBarrier together, ActorRef<Cue> asker, ActorRef<Cue> asked) {
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    asker.send(
        Cue.act(_ -> {
          together.await();
          try {
            asked.ask(Cue.echo("hello"), AGES);
            answered.complete(true);
          } catch (AskDeadlockException expected) {
            answered.complete(false);
          }
        }));
    return answered;
  }

  @Test
  @Tag("F-11")
  void actorThatHasDeferredItsReplyMayAskItsAsker() {
    ActorRef<Cue> a = start("a");
    ActorRef<Cue> b = start("b");
    CompletableFuture<String> replyOfA = new CompletableFuture<>();
    CompletableFuture<String> replyOfB = new CompletableFuture<>();
    a.send(
        Cue.act(_ ->
            replyOfB.complete(
                b.ask(
                    Cue.question((question, inB) -> {
                      var later = inB.deferReply(question);
                      system.spawn((_, _) -> {
                        later.reply("later");
                      });
                      replyOfA.complete(a.ask(Cue.echo("hello"), AGES));
                    }),
                    AGES))));
    assertEquals("later", value(replyOfB));
    assertEquals("hello", value(replyOfA));
  }
}
