package dev.talma.actors.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests how long an owner waits for the end of its children, and whether it stops them one after
/// the other.
@BothStyles
class StopPatienceTest extends StyledContract {

  private Actor<Cue> puppet(String name, Duration patience) {
    return puppet(name).stopTimeout(patience);
  }

  @Test
  @Tag("E-8")
  void stopTimeoutOfZeroKillsChild() {
    ActorRef<Cue> parent = start("parent");
    startChild(parent, "first");
    ActorRef<Cue> idle = startChild(parent, "idle", puppet("idle", Duration.ZERO));
    ActorRef<Cue> busy = startChild(parent, "busy", puppet("busy", Duration.ZERO));
    ActorRef<Cue> below = startChild(busy, "below");
    hold(busy);
    var stopped = system.record(SystemEvent.Stopped.class);
    journal.clear();
    parent.stop();
    awaitEnd(parent);
    for (ActorRef<Cue> each : List.of(idle, busy, below)) {
      assertEquals(
          ExitReason.killed(), stopped.expect(each.name(), e -> e.ref().equals(each)).reason());
    }
    journal.expect("first cleans up", "parent cleans up");
    assertEquals(Duration.ZERO, system.time().elapsed());
  }

  @Test
  @Tag("E-9")
  void childrenCanBeStoppedTogether() {
    ActorRef<Cue> parent = start("parent", puppet("parent").stopsChildrenTogether());
    ActorRef<Cue> first = startChild(parent, "first");
    ActorRef<Cue> second = startChild(parent, "second");
    ActorRef<Cue> third = startChild(parent, "third");
    Gate gate = hold(second);
    journal.clear();
    parent.stop();
    awaitEnd(first);
    awaitEnd(third);
    assertTrue(second.isAlive());
    assertEquals(Set.of("first cleans up", "third cleans up"), Set.copyOf(journal.lines()));
    gate.open();
    awaitEnd(parent);
    assertEquals(List.of("second cleans up", "parent cleans up"), journal.lines().subList(2, 4));
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("E-9")
  void childrenStoppedTogetherKeepTheirOwnStopTimeouts() {
    ActorRef<Cue> parent = start("parent", puppet("parent").stopsChildrenTogether());
    List<ActorRef<Cue>> slow = new ArrayList<>();
    for (int seconds = 0; seconds <= 3; seconds++) {
      String name = "slow-" + seconds;
      slow.add(startChild(parent, name, puppet(name, Duration.ofSeconds(seconds))));
    }
    ActorRef<Cue> usual = startChild(parent, "usual");
    slow.forEach(this::hold);
    hold(usual);
    parent.stop();
    system.time().awaitTimers(1); // one timer for all children
    awaitEnd(slow.getFirst());
    for (int seconds = 1; seconds <= 3; seconds++) {
      assertTrue(slow.get(seconds).isAlive());
      system.time().advance(Duration.ofSeconds(1));
      awaitEnd(slow.get(seconds));
    }
    system.time().advance(Duration.ofMillis(1_999));
    assertTrue(usual.isAlive());
    system.time().advance(Duration.ofMillis(1));
    awaitEnd(parent);
  }

  @Test
  @Tag("E-9")
  void childrenAreAlsoStoppedTogetherAfterCrash() {
    ActorRef<Cue> parent =
        start(
            "parent",
            puppet("parent")
                .stopsChildrenTogether()
                .supervised(Restart.always().backoff(Backoff.standard())));
    ActorRef<Cue> first = startChild(parent, "first");
    ActorRef<Cue> second = startChild(parent, "second");
    ActorRef<Cue> inScope = in(parent, ctx -> ctx.scope().spawn("scoped", puppet("scoped")));
    settled(inScope);
    Gate gate = hold(second);
    parent.send(Cue.crash("on purpose"));
    awaitEnd(first);
    awaitEnd(inScope);
    assertTrue(second.isAlive());
    gate.open();
    awaitEnd(second);
    settled(parent);
    assertEquals(1, system.counters().restarts());
    startChild(parent, "second"); // the name is free
    parent.send(Cue.act(Context::stopNow));
    awaitEnd(parent);
  }

  @Test
  @Tag("E-10")
  void childrenAreStoppedInReverseOrderOfTheirPlaces() {
    ActorRef<Cue> parent = start("parent");
    startChild(parent, "second", puppet("second").place(2));
    startChild(parent, "plain");
    ActorRef<Cue> first = startChild(parent, "first", puppet("first").place(1));
    startChild(parent, "third", puppet("third").place(3));
    startChild(parent, "before", puppet("before").place(-1));
    first.stop();
    awaitEnd(first);
    startChild(parent, "again", puppet("again").place(1));
    startChild(parent, "other", puppet("other"));
    List<String> order = List.of("before", "plain", "other", "again", "second", "third");
    assertEquals(order, in(parent, ctx -> ctx.children().stream().map(ActorRef::name).toList()));
    assertEquals(
        order.stream().map(name -> "/parent/" + name).toList(),
        system.snapshot().children().getFirst().children().stream()
            .map(ActorSnapshot::path)
            .toList());
    journal.clear();
    parent.stop();
    awaitEnd(parent);
    journal.expect(
        "third cleans up",
        "second cleans up",
        "again cleans up",
        "other cleans up",
        "plain cleans up",
        "before cleans up",
        "parent cleans up");
  }
}
