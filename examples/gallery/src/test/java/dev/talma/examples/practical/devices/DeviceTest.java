package dev.talma.examples.practical.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.RequestFailedException;
import dev.talma.store.MemoryStore;
import dev.talma.streams.ActorStream;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the durable actors, without sockets.
class DeviceTest {
  private static final Device.Command OPEN = new Device.Command("c1", "open");
  private static final Device.Command CLOSE = new Device.Command("c2", "close");

  private final MemoryStore store = new MemoryStore();

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test ->
          test.withVirtualTime()
              .withSystem(s -> s.withStore(store).withTypes(Device.TYPE, Group.TYPE)));

  @Test
  void deviceIsOfflineOneMinuteAfterItsLastReadingAlsoIfItMoves(TestSystem system) {
    var door = system.actor(TestActors.moving(Device.TYPE), "hall/door");
    door.ask(new Device.Report(1, 1));
    system.advanceThrough(Duration.ofSeconds(59));
    door.ask(new Device.Report(2, 2));
    system.advanceThrough(Duration.ofSeconds(59));
    door.ask(new Device.Report(0, 3)); // a clock that was reset must not keep a stale value online
    assertEquals(new Device.Status(Optional.of(2.0), true), door.ask(new Device.GetStatus()));
    system.advanceThrough(Duration.ofSeconds(1));
    assertEquals(new Device.Status(Optional.of(2.0), false), door.ask(new Device.GetStatus()));
  }

  @Test
  void neitherARepeatedReadingNorAWrongClockHidesTheLatestReading(TestSystem system) {
    var door = system.actor(Device.TYPE, "hall/door");
    door.ask(new Device.Report(200, 2));
    door.ask(new Device.Report(100, 1));
    assertEquals(Optional.of(2.0), door.ask(new Device.GetStatus()).lastReading());
    door.ask(new Device.Report(Long.MAX_VALUE, 3));
    door.ask(new Device.Report(system.time().now().toEpochMilli(), 4));
    assertEquals(Optional.of(4.0), door.ask(new Device.GetStatus()).lastReading());
  }

  @Test
  void commandWaitsUntilItIsConfirmedAndARepetitionDoesNotBringItBack(TestSystem system) {
    var door = system.actor(Device.TYPE, "hall/door");
    door.askOnce(OPEN.id(), OPEN);
    door.askOnce(CLOSE.id(), CLOSE);
    follow(system).expect(new Device.Pending(List.of(OPEN, CLOSE)));
    door.ask(new Device.Confirm(OPEN.id()));
    door.askOnce(OPEN.id(), OPEN);
    follow(system).expect(new Device.Pending(List.of(CLOSE)));
  }

  @Test
  void deviceRejectsACommandWhileTooManyWait(TestSystem system) {
    var door = system.actor(Device.TYPE, "hall/door");
    for (int i = 0; i < Device.MAX_COMMANDS; i++) {
      door.ask(new Device.Command("old" + i, "open"));
    }
    assertThrows(RequestFailedException.class, () -> door.ask(OPEN));
    door.ask(new Device.Confirm("old0"));
    door.ask(CLOSE);
    assertEquals(CLOSE, follow(system).receive().commands().getLast());
  }

  @Test
  void groupAnswersAtItsDeadlineWithoutTheDeviceThatHangs(TestSystem system) {
    var status = new Device.Status(Optional.of(1.0), true);
    standIn(system, "hall/door").whenAsked(Device.GetStatus.class, _ -> status);
    Probe<Device> lamp = standIn(system, "hall/lamp");
    var hall = system.actor(Group.TYPE, "hall");
    assertEquals(new Group.Overview(Map.of(), Set.of()), hall.ask(new Group.Query()));
    hall.ask(new Group.Join("hall/door"));
    hall.ask(new Group.Join("hall/lamp"));

    var overview = hall.askAsync(new Group.Query());
    lamp.expect(new Device.GetStatus());
    system.advance(Group.DEADLINE.minusMillis(1));
    assertFalse(overview.isDone());
    system.advance(Duration.ofMillis(1));
    assertEquals(
        new Group.Overview(Map.of("hall/door", status), Set.of("hall/lamp")), overview.join());
  }

  /// Starts an actor with the name of a device, which passes its messages to a probe.
  private static Probe<Device> standIn(TestSystem system, String name) {
    Probe<Device> probe = system.probe();
    Actor<Device> forward =
        Actor.handler(() -> (message, ctx) -> ctx.forward(message, probe.ref()));
    system.actor(
        ActorType.of("device", Device.class, () -> forward).withState(Device.State.class).durable(),
        name);
    return probe;
  }

  private static Probe<Device.Pending> follow(TestSystem system) {
    return system.probe(ActorStream.of(system, Device.TYPE, "hall/door", Device.Watch::new));
  }
}
