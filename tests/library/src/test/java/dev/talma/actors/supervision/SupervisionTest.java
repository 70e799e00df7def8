package dev.talma.actors.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Restart;
import dev.talma.Selection;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.News;
import dev.talma.actors.contract.Puppet;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.observation.SystemEvent;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import dev.talma.testkit.EventLog;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which parts of an actor a restart keeps, and which parts it drops.
@BothStyles
class SupervisionTest extends StyledContract {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Restart AFTER_A_SECOND = Restart.always().backoff(Backoff.fixed(SECOND));
  private static final Cue CRASH = Cue.crash("on purpose");
  private static final Cue FIRST = Cue.note("first");
  private static final Cue SECOND_ONE = Cue.note("second");

  private ActorRef<Cue> restarting(String name) {
    return start(name, puppet(name).supervised(AFTER_A_SECOND));
  }

  private int starts(String name) {
    return journal.of(name + " starts").size();
  }

  /// Makes an actor crash, and waits until all other actors are idle. Does not move the virtual
  /// clock.
  private void crash(ActorRef<Cue> ref) {
    ref.send(CRASH);
    system.settle();
  }

  // --- parts that a restart keeps

  @Test
  @Tag("S-2")
  void restartKeepsReferenceAndWaitingMessages() {
    ActorRef<Cue> actor = restarting("actor");
    Gate gate = hold(actor);
    actor.send(CRASH);
    actor.send(FIRST);
    actor.send(SECOND_ONE);
    gate.open();
    system.advance(SECOND);
    assertEquals(2, starts("actor"));
    assertEquals(List.of("actor: first", "actor: second"), journal.of("actor: "));
    assertTrue(actor.isAlive());
    assertEquals(Optional.of(actor), system.find("/actor"));
  }

  @Test
  @Tag("S-3")
  void restartDropsOnlyFailingMessage() {
    ActorRef<Cue> actor = restarting("actor");
    Gate gate = hold(actor);
    actor.send(FIRST);
    actor.send(CRASH);
    actor.send(SECOND_ONE);
    gate.open();
    system.advance(SECOND);
    assertEquals(List.of(CRASH), deadLetters(Reason.CRASHED));
    assertEquals(1, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("S-2")
  void actorAcceptsMessagesWhileItWaitsForRestart() {
    ActorRef<Cue> actor = restarting("actor");
    crash(actor);
    actor.send(FIRST);
    var answer = actor.askAsync(Cue.echo("after the restart"), AGES);
    system.settle();
    assertFalse(answer.isDone());
    system.advance(SECOND);
    assertEquals("after the restart", value(answer));
    assertEquals(List.of("actor: first"), journal.of("actor: "));
  }

  @Test
  @Tag("S-2")
  void restartKeepsSkippedMessagesInPlace() {
    Actor<Cue> choosy =
        (mailbox, ctx) -> {
          journal.add("choosy starts");
          mailbox.receive(
              cue -> cue instanceof Cue.Act act ? Selection.take(act) : Selection.skip());
          if (starts("choosy") == 1) {
            throw new IllegalStateException("on purpose");
          }
          for (Cue cue : mailbox) {
            journal.add("choosy: " + cue);
          }
        };
    ActorRef<Cue> actor = system.spawn("choosy", choosy.supervised(AFTER_A_SECOND));
    actor.send(FIRST);
    actor.send(SECOND_ONE);
    actor.send(CRASH);
    system.advance(SECOND);
    actor.send(Cue.act(ctx -> {}));
    system.settle();
    assertEquals(List.of("choosy: first", "choosy: second"), journal.of("choosy: "));
    assertEquals(List.of(CRASH), deadLetters(Reason.CRASHED));
  }

  @Test
  @Tag("H-3")
  void restartPutsHeldMessagesFirstInOrder() {
    List<Held<Cue>> held = new ArrayList<>();
    Handler<Cue> keeper =
        (cue, ctx) -> {
          if (cue instanceof Cue.Note && held.size() < 2) {
            held.add(BehaviourContext.of(ctx).hold());
          } else {
            new Puppet("actor", journal).handle(cue, ctx);
          }
        };
    ActorRef<Cue> actor = start("actor", style.of(keeper).supervised(AFTER_A_SECOND));
    actor.send(FIRST);
    actor.send(SECOND_ONE);
    Gate gate = hold(actor);
    actor.send(CRASH);
    actor.send(Cue.note("third"));
    gate.open();
    system.advance(SECOND);
    assertEquals(List.of("actor: first", "actor: second", "actor: third"), journal.of("actor: "));
    assertEquals(List.of(CRASH), deadLetters(Reason.CRASHED));
  }

  @Test
  @Tag("H-1")
  void askerOfHeldRequestKeepsWaitingDuringRestart() {
    AtomicInteger runs = new AtomicInteger();
    Actor<Cue> actor =
        style.actor(() -> {
          int run = runs.incrementAndGet();
          return (cue, ctx) -> {
            if (run == 1 && cue instanceof Cue.Question) {
              BehaviourContext.of(ctx).hold();
            } else {
              new Puppet("actor", journal).handle(cue, ctx);
            }
          };
        });
    ActorRef<Cue> ref = system.spawn("actor", actor.supervised(AFTER_A_SECOND));
    var answer = ref.askAsync(Cue.echo("in the second run"), AGES);
    crash(ref);
    assertFalse(answer.isDone());
    system.advance(SECOND);
    assertEquals("in the second run", value(answer));
  }

  // --- parts that a restart drops

  @Test
  @Tag("S-2")
  void restartBeginsWithFreshState() {
    Actor<Cue> counting =
        style.actor(() ->
            new Handler<>() {
              private int count;

              @Override
              public void handle(Cue cue, Context<Cue> ctx) throws Exception {
                count++;
                journal.add("actor: " + count);
                if (cue instanceof Cue.Act act) {
                  act.deed().in(ctx);
                }
              }
            });
    ActorRef<Cue> actor = system.spawn("actor", counting.supervised(AFTER_A_SECOND));
    actor.send(FIRST);
    actor.send(CRASH);
    actor.send(FIRST);
    system.advance(SECOND);
    journal.expect("actor: 1", "actor: 2", "actor: 1");
  }

  @Test
  @Tag("S-4")
  void restartFirstStopsChildrenInReverseOrder() {
    ActorRef<Cue> actor = restarting("actor");
    startChild(actor, "one");
    ActorRef<Cue> two = startChild(actor, "two");
    Gate gate = hold(two);
    journal.clear();
    actor.send(CRASH);
    system.settle(actor, two);
    system.advance(
        SECOND, actor, two); // the actor waits for its child first, even if the back-off is over
    assertEquals(0, starts("actor"));
    assertEquals(List.of(), journal.of("one"));
    gate.open();
    system.advance(SECOND);
    assertEquals(1, starts("actor"));
    assertEquals(
        List.of("two cleans up", "one cleans up", "actor starts"),
        journal.lines().stream().filter(line -> !line.equals("actor cleans up")).toList());
    assertEquals(List.of(), in(actor, Context::children));
  }

  @Test
  @Tag("S-4")
  void namesOfChildrenAreFreeAfterRestart() {
    Actor<Cue> parent =
        style.actor(() ->
            new Handler<>() {
              @Override
              public void init(Context<Cue> ctx) {
                ctx.spawn("child", puppet("child"));
              }

              @Override
              public void handle(Cue cue, Context<Cue> ctx) throws Exception {
                new Puppet("parent", journal).handle(cue, ctx);
              }
            });
    ActorRef<Cue> ref = start("parent", parent.supervised(AFTER_A_SECOND));
    crash(ref);
    system.advance(SECOND);
    settled(ref);
    assertEquals(2, starts("child"));
    assertEquals(1, system.counters().crashes());
  }

  @Test
  @Tag("S-4")
  void restartCancelsTimers() {
    ActorRef<Cue> actor = restarting("actor");
    tell(
        actor,
        ctx -> {
          Cancellable _ = ctx.schedule(Cue.note("once"), SECOND.multipliedBy(2));
          Cancellable _ = ctx.scheduleEvery(Cue.note("every"), SECOND.multipliedBy(2));
        });
    crash(actor);
    system.advance(SECOND.multipliedBy(10));
    assertEquals(2, starts("actor"));
    assertEquals(List.of(), journal.of("actor: "));
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("S-4")
  void restartEndsSubscriptions() {
    List<String> heard = new CopyOnWriteArrayList<>();
    ActorRef<SystemEvent> other =
        system.spawn("other", style.of((event, _) -> heard.add("the other one")));
    Actor<Object> listener =
        style.actor(() ->
            new Handler<>() {
              @Override
              @SuppressWarnings("unchecked") // the actor takes every object
              public void init(Context<Object> ctx) {
                var _ = ctx.system().subscribe(SystemEvent.Started.class, ctx.self());
                var _ = ctx.system().subscribe(SystemEvent.Started.class, other);
                var _ =
                    ctx.system().onEvent(SystemEvent.Started.class, _ -> heard.add("the function"));
              }

              @Override
              public void handle(Object message, Context<Object> ctx) throws Exception {
                if (message instanceof Gate gate) {
                  gate.pass();
                  throw new IllegalStateException("on purpose");
                }
                heard.add("the actor itself");
              }
            });
    ActorRef<Object> actor = system.spawn("listener", listener.supervised(AFTER_A_SECOND));
    system.settle();
    for (int i = 0; i < 3; i++) {
      Gate gate = system.gate("crash " + i);
      actor.send(gate);
      gate.awaitArrival();
      start("waits-" + i); // this event is in the mailbox at the crash
      gate.open();
      system.advance(SECOND);
    }
    heard.clear();
    start("new");
    system.settle();
    assertEquals(
        List.of("the actor itself", "the function", "the other one"),
        heard.stream().sorted().toList());
    actor.stop();
    awaitEnd(actor);
    heard.clear();
    start("newer");
    system.settle();
    assertEquals(List.of(), heard);
  }

  @Test
  @Tag("S-4")
  void restartDropsWaitingTick() {
    ActorRef<Cue> actor = restarting("actor");
    tell(
        actor,
        ctx -> {
          Cancellable _ = ctx.schedule(Cue.note("once"), SECOND);
        });
    Gate gate = hold(actor);
    actor.send(CRASH);
    system.advance(SECOND);
    gate.open();
    system.advance(SECOND);
    assertEquals(2, starts("actor"));
    assertEquals(List.of(), journal.of("actor: "));
  }

  @Test
  @Tag("W-6")
  void restartRemovesSignalFunction() {
    ActorRef<Cue> actor = restarting("actor");
    ActorRef<Cue> target = start("target");
    tell(actor, ctx -> BehaviourContext.of(ctx).onSignal(signal -> journal.add("signal")));
    crash(actor);
    system.advance(SECOND);
    boolean refused =
        in(
            actor,
            ctx -> {
              try {
                ctx.monitor(target);
                return false;
              } catch (IllegalStateException e) {
                return true;
              }
            });
    assertTrue(refused);
  }

  // --- the askers

  @Test
  @Tag("F-10")
  void failingRequestFailsAtOnceWithStacksOfAskerAndTarget() {
    ActorRef<Cue> actor = restarting("actor");
    ActorRef<Cue> child = startChild(actor, "child");
    Gate gate = hold(child); // so the restart must wait
    CompletableFuture<String> answer = askFromHere(actor);
    TargetStoppedException failure = failure(TargetStoppedException.class, answer);
    assertSays(failure, "contract:/actor", "crashed", "Cue$Question");
    Throwable cause = failure.reason().failure().orElseThrow();
    assertSame(cause, failure.getCause());
    assertTrue(isOnStack("askFromHere", failure), "the stack of the asker");
    assertTrue(isOnStack("crashFromThere", cause), "the stack of the actor");
    assertTrue(child.isAlive());
    gate.open();
  }

  private static CompletableFuture<String> askFromHere(ActorRef<Cue> actor) {
    return actor.askAsync(Cue.question((question, ctx) -> crashFromThere()), AGES);
  }

  private static void crashFromThere() {
    throw new IllegalStateException("on purpose");
  }

  private static boolean isOnStack(String method, Throwable failure) {
    return Arrays.stream(failure.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals(method));
  }

  @Test
  @Tag("F-5")
  void restartFailsDeferredAsksAndKeepsWaitingAsks() {
    ActorRef<Cue> actor = restarting("actor");
    var deferred = actor.askAsync(Cue.question((question, ctx) -> ctx.deferReply(question)), AGES);
    Gate gate = hold(actor);
    actor.send(CRASH);
    var waiting = actor.askAsync(Cue.echo("after the restart"), AGES);
    gate.open();
    TargetStoppedException failure = failure(TargetStoppedException.class, deferred);
    assertEquals("on purpose", failure.reason().failure().orElseThrow().getMessage());
    assertFalse(waiting.isDone());
    system.advance(SECOND);
    assertEquals("after the restart", value(waiting));
  }

  // --- crashes outside of a message

  @Test
  @Tag("S-2")
  void crashInInitRestartsActor() {
    EventLog<SystemEvent.Crashed> crashed = system.record(SystemEvent.Crashed.class);
    AtomicInteger runs = new AtomicInteger();
    Actor<Cue> actor =
        style.actor(() ->
            new Handler<>() {
              @Override
              public void init(Context<Cue> ctx) {
                if (runs.incrementAndGet() < 3) {
                  throw new IllegalStateException("in init");
                }
              }

              @Override
              public void handle(Cue cue, Context<Cue> ctx) throws Exception {
                new Puppet("actor", journal).handle(cue, ctx);
              }

              @Override
              public void terminate(ExitReason reason, Context<Cue> ctx) {
                journal.add("actor cleans up");
              }
            });
    ActorRef<Cue> ref = system.spawn("actor", actor.supervised(AFTER_A_SECOND));
    ref.send(FIRST);
    system.settle();
    assertEquals(1, runs.get());
    system.advance(SECOND);
    assertEquals(2, runs.get());
    system.advance(SECOND);
    assertEquals(3, runs.get());
    journal.expect("actor: first"); // the run had not begun, so there is no clean-up
    assertEquals(
        List.of("none", "none"), crashed.all().stream().map(event -> event.messageType()).toList());
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("S-2")
  void exceptionInFactoryRestartsActor() {
    AtomicInteger runs = new AtomicInteger();
    Actor<Cue> actor =
        style.actor(() -> {
          if (runs.incrementAndGet() < 3) {
            throw new IllegalStateException("in the factory");
          }
          return new Puppet("actor", journal);
        });
    ActorRef<Cue> ref = system.spawn("actor", actor.supervised(AFTER_A_SECOND));
    ref.send(FIRST);
    system.advance(SECOND);
    assertEquals(2, runs.get());
    system.advance(SECOND);
    journal.expect("actor starts", "actor: first");
  }

  @Test
  @Tag("L-3")
  void crashAtStartEndsActorWithoutSupervision() {
    ActorRef<Cue> witness = start("witness");
    Actor<Cue> stillborn =
        style.actor(() -> {
          throw new IllegalStateException("at birth");
        });
    tell(witness, ctx -> ctx.spawnMonitored("stillborn", stillborn, News::note));
    journal.awaitLine("witness: down stillborn crashed at birth");
  }

  @Test
  @Tag("E-7")
  void exceptionInCleanUpOfStopDoesNotRestartActor() {
    ActorRef<Cue> witness = start("witness");
    Actor<Cue> untidy = style.actor(() -> new Untidy());
    ActorRef<Cue> ref = start("untidy", untidy.supervised(Restart.always()));
    tell(witness, ctx -> ctx.monitor(ref, News::note));
    ref.stop();
    // an exception after the loop is a crash of the actor, but an exception in `terminate` is not
    journal.awaitLine(
        switch (style) {
          case LOOP -> "witness: down untidy crashed in the clean-up";
          case HANDLER -> "witness: down untidy shutdown";
        });
    assertEquals(0, system.counters().restarts());
  }

  @Test
  @Tag("E-7")
  void exceptionInCleanUpOfCrashDoesNotPreventRestart() {
    ActorRef<Cue> ref = start("untidy", style.actor(() -> new Untidy()).supervised(AFTER_A_SECOND));
    crash(ref);
    assertEquals(1, system.counters().crashes());
    system.advance(SECOND);
    settled(ref);
    assertEquals(1, system.counters().restarts());
  }

  /// A handler whose clean-up throws an exception.
  private final class Untidy implements Handler<Cue> {
    @Override
    public void handle(Cue cue, Context<Cue> ctx) throws Exception {
      new Puppet("untidy", journal).handle(cue, ctx);
    }

    @Override
    public void terminate(ExitReason reason, Context<Cue> ctx) {
      throw new IllegalStateException("in the clean-up");
    }
  }

  @Test
  @Tag("ES-2")
  void handlerCleansUpWithCrashAsReason() {
    List<ExitReason> reasons = new ArrayList<>();
    Actor<Cue> actor =
        Actor.handler(() ->
            new Handler<>() {
              @Override
              public void handle(Cue cue, Context<Cue> ctx) throws Exception {
                new Puppet("actor", journal).handle(cue, ctx);
              }

              @Override
              public void terminate(ExitReason reason, Context<Cue> ctx) {
                reasons.add(reason);
              }
            });
    ActorRef<Cue> ref = start("actor", actor.supervised(AFTER_A_SECOND));
    IllegalStateException cause = new IllegalStateException("on purpose");
    ref.send(
        Cue.act(ctx -> {
          throw cause;
        }));
    system.advance(SECOND);
    ref.stop();
    awaitEnd(ref);
    assertEquals(List.of(ExitReason.crashed(cause), ExitReason.shutdown()), reasons);
  }

  @Test
  @Tag("E-6")
  void crashAfterStopNowDoesNotRestartActor() {
    ActorRef<Cue> actor = restarting("actor");
    actor.send(
        Cue.act(ctx -> {
          ctx.stopNow();
          throw new IllegalStateException("on purpose");
        }));
    awaitEnd(actor);
    assertEquals(0, system.counters().restarts());
  }

  // --- stops during the back-off

  @Test
  @Tag("E-6")
  void stopEndsWaitForRestart() {
    ActorRef<Cue> witness = start("witness");
    ActorRef<Cue> actor = restarting("actor");
    tell(witness, ctx -> ctx.monitor(actor, News::note));
    crash(actor);
    assertTrue(actor.isAlive());
    actor.send(FIRST);
    actor.stop(ExitReason.shutdown("for today"));
    awaitEnd(actor);
    journal.awaitLine("witness: down actor shutdown for today");
    assertEquals(1, starts("actor"));
    assertEquals(List.of(FIRST), deadLetters(Reason.STOPPED));
  }

  @Test
  @Tag("K-1")
  void killEndsWaitForRestart() {
    ActorRef<Cue> witness = start("witness");
    ActorRef<Cue> actor = restarting("actor");
    tell(witness, ctx -> ctx.monitor(actor, News::note));
    crash(actor);
    actor.send(FIRST);
    actor.kill();
    awaitEnd(actor);
    journal.awaitLine("witness: down actor killed");
    assertEquals(1, starts("actor"));
    assertEquals(List.of(FIRST), deadLetters(Reason.STOPPED));
  }

  @Test
  @Tag("E-6")
  void stopOfOwnerEndsWaitForRestart() {
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> child = startChild(parent, "child", puppet("child").supervised(AFTER_A_SECOND));
    crash(child);
    parent.stop();
    awaitEnd(parent);
    assertFalse(child.isAlive());
    assertEquals(Duration.ZERO, system.time().elapsed());
  }

  @Test
  @Tag("E-6")
  void endOfSystemEndsWaitForRestart() {
    ActorRef<Cue> actor = restarting("actor");
    crash(actor);
    system.close();
    assertFalse(actor.isAlive());
    assertEquals(Duration.ZERO, system.time().elapsed());
  }

  // --- signals and events

  @Test
  @Tag("S-8")
  void restartIsCountedShownInSnapshotAndPublished() {
    EventLog<SystemEvent.Restarting> told = system.record(SystemEvent.Restarting.class);
    ActorRef<Cue> actor = restarting("actor");
    crash(actor);
    assertEquals(ActorSnapshot.State.RESTARTING, snapshot().state());
    assertEquals(0, snapshot().restarts());
    system.advance(SECOND);
    assertEquals(ActorSnapshot.State.IDLE, snapshot().state());
    assertEquals(1, snapshot().restarts());
    assertEquals(1, system.counters().restarts());
    assertEquals(1, system.counters().crashes());
    assertEquals(List.of(new SystemEvent.Restarting(actor, SECOND)), told.all());
  }

  private ActorSnapshot snapshot() {
    return system.snapshot().children().stream()
        .filter(each -> each.path().equals("/actor"))
        .findFirst()
        .orElseThrow();
  }

  // --- other kinds of supervision

  @Test
  @Tag("S-1")
  void supervisionStopEndsActorAtCrash() {
    ActorRef<Cue> witness = start("witness");
    for (String name : List.of("supervised", "unsupervised")) {
      Actor<Cue> actor = puppet(name);
      ActorRef<Cue> ref =
          start(name, name.equals("supervised") ? actor.supervised(Supervision.stop()) : actor);
      tell(witness, ctx -> ctx.monitor(ref, News::note));
      ref.send(CRASH);
      journal.awaitLine("witness: down " + name + " crashed on purpose");
    }
    assertEquals(0, system.counters().restarts());
  }

  @Test
  @Tag("S-1")
  void lastOfTwoSupervisionsCounts() {
    ActorRef<Cue> stops =
        start("stops", puppet("stops").supervised(AFTER_A_SECOND).supervised(Supervision.stop()));
    ActorRef<Cue> restarts =
        start(
            "restarts",
            puppet("restarts").supervised(Supervision.stop()).supervised(AFTER_A_SECOND));
    crash(stops);
    crash(restarts);
    assertFalse(stops.isAlive());
    assertTrue(restarts.isAlive());
  }
}
