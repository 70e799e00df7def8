package dev.talma.actors.mailboxes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Restart;
import dev.talma.Selection;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.SystemEvent;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which messages on hold reach the next run of an actor.
@BothStyles
class FormerRunTest extends StyledContract {
  private static final Restart AT_ONCE = Restart.always();

  private final Queue<Held<Cue>> held = new ConcurrentLinkedQueue<>();

  /// {@return a message that the actor puts on hold the first time, and notes the second time}
  private Cue holding(String name) {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    return Cue.act(name, ctx -> holdOrNote(isFirst, name, ctx));
  }

  private void holdOrNote(AtomicBoolean isFirst, String name, Context<Cue> ctx) {
    if (isFirst.getAndSet(false)) {
      held.add(BehaviourContext.of(ctx).hold());
    } else {
      journal.add("got " + name);
    }
  }

  private ActorRef<Cue> startAndHold(Consumer<Context<Cue>> cause) {
    ActorRef<Cue> ref = start("a", puppet("a").supervised(AT_ONCE));
    tell(ref, cause);
    system.settle();
    system.await("a message is on hold", () -> !held.isEmpty());
    return ref;
  }

  private void assertNextRunGetsOnlyMessage(Consumer<Context<Cue>> cause) {
    ActorRef<Cue> ref = startAndHold(cause);
    ref.send(holding("message"));
    ref.send(Cue.crash("on purpose"));
    settled(ref);
    assertEquals(List.of("got message"), journal.of("got"));
  }

  @Test
  @Tag("S-4")
  @Tag("H-3")
  void tickIsDropped() {
    assertNextRunGetsOnlyMessage(ctx -> ctx.schedule(holding("tick"), Duration.ZERO));
  }

  @Test
  @Tag("H-3")
  void tickOfKeyedTimerIsDropped() {
    assertNextRunGetsOnlyMessage(ctx -> ctx.timers().start("key", holding("tick"), Duration.ZERO));
  }

  @Test
  @Tag("H-3")
  void requestOfTimerIsDropped() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    Cue.Question request = Cue.question((_, ctx) -> holdOrNote(isFirst, "request", ctx));
    ActorRef<String> replies = system.<String>probe().ref();
    assertNextRunGetsOnlyMessage(ctx -> ctx.schedule(request, Duration.ZERO, replies));
  }

  @Test
  @Tag("J-3")
  @Tag("H-3")
  void resultOfAsyncIsDropped() {
    assertNextRunGetsOnlyMessage(ctx -> ctx.async(() -> 1, _ -> holding("result")));
  }

  @Test
  @Tag("H-3")
  void outcomeOfAskIsDropped() {
    ActorRef<Cue> other = start("other");
    assertNextRunGetsOnlyMessage(ctx -> ctx.ask(other, Cue.echo("hi"), _ -> holding("reply")));
  }

  @Test
  @Tag("H-3")
  void noticeOfMonitorIsDropped() {
    ActorRef<Cue> other = start("other");
    assertNextRunGetsOnlyMessage(ctx -> {
      ctx.monitor(other, _ -> holding("down"));
      other.stop();
    });
  }

  @Test
  @Tag("H-3")
  void exitOfChildIsDropped() {
    assertNextRunGetsOnlyMessage(ctx -> {
      ctx.trapExits(_ -> holding("exit"));
      ctx.<Cue>spawnLinked((_, _) -> {});
    });
  }

  @Test
  @Tag("H-3")
  void eventThroughAdapterIsDropped() {
    ActorRef<Cue> other = start("other");
    assertNextRunGetsOnlyMessage(ctx -> {
      var adapter = ctx.adapt(SystemEvent.Stopped.class, _ -> holding("event"));
      ctx.system().subscribe(SystemEvent.Stopped.class, adapter);
      other.stop();
    });
  }

  @Test
  @Tag("H-3")
  void exitOfLinkedActorStaysBecauseLinksSurviveRestart() {
    ActorRef<Cue> other = start("other");
    ActorRef<Cue> ref =
        startAndHold(ctx -> {
          ctx.trapExits(_ -> holding("exit"));
          ctx.link(other);
          other.stop();
        });
    ref.send(Cue.crash("on purpose"));
    settled(ref);
    assertEquals(List.of("got exit"), journal.of("got"));
  }

  @Test
  @Tag("H-3")
  void tickThatWasPutBackBeforeCrashIsDropped() {
    ActorRef<Cue> ref = startAndHold(ctx -> ctx.schedule(holding("tick"), Duration.ZERO));
    ref.send(
        Cue.act(_ -> {
          held.forEach(Held::redeliver);
          throw new IllegalStateException("on purpose");
        }));
    settled(ref);
    assertEquals(List.of(), journal.of("got"));
  }

  @Test
  @Tag("J-3")
  @Tag("H-3")
  void resultThatSelectiveReceiveHasSkippedIsDropped() {
    AtomicBoolean isFirstRun = new AtomicBoolean(true);
    Actor<String> actor =
        (mailbox, ctx) -> {
          if (isFirstRun.getAndSet(false)) {
            ctx.async(() -> 1, _ -> "result");
            throw new IllegalStateException(
                mailbox.<String>receive(
                    m -> m.equals("crash") ? Selection.take(m) : Selection.skip()));
          }
          mailbox.forEach(journal::add);
        };
    ActorRef<String> ref = system.spawn("a", actor.supervised(AT_ONCE));
    system.settle();
    ref.send("crash");
    ref.send("message");
    journal.await("message");
  }
}
