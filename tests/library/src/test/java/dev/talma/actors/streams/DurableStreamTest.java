package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ExitReason;
import dev.talma.store.MemoryStore;
import dev.talma.streams.ActorStream;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests streams of a durable actor.
@ParameterizedClass
@EnumSource(Distance.class)
@FirstSetupIsQuick
class DurableStreamTest {
  @AutoClose private final Ends ends;
  private final ActorSystem system;
  private final MemoryStore store;

  DurableStreamTest(Distance distance) {
    ends = distance.open(Device.DURABLE);
    system = ends.readers();
    store = ends.store();
  }

  private Viewer viewer() {
    return Viewer.of(ActorStream.of(system, Device.DURABLE, "door", Device.Watch::new));
  }

  @Test
  @Tag("ST-11")
  void eventComesWhenItsChangeIsStored() {
    ActorRef<Device> door = system.actor(Device.DURABLE, "door");
    Viewer viewer = viewer();
    viewer.expect(20);
    store.hold();
    door.send(new Device.Heat(1));
    Await.until("the change waits", () -> store.waiting() == 1);
    assertEquals(0, viewer.unread());
    store.release();
    viewer.expect(21);
  }

  @Test
  @Tag("ST-4")
  void streamCompletesAlthoughTheActorStopsDirectlyAfterwards() {
    ActorRef<Device> door = system.actor(Device.DURABLE, "door");
    Viewer viewer = viewer();
    viewer.expect(20);
    store.hold();
    door.send(new Device.Heat(1));
    door.send(new Device.Complete());
    door.send(new Device.End(ExitReason.shutdown()));
    Await.until("the change waits", () -> store.waiting() == 1);
    store.release();
    viewer.expect(21);
    viewer.expectCompletion();
  }

  @Test
  @Tag("ST-11")
  void eventOfCrashedStepDoesNotComeAndStreamGoesOnWithStoredState() {
    ActorRef<Device> door = system.actor(Device.DURABLE, "door");
    Viewer viewer = viewer();
    viewer.expect(20);
    door.send(new Device.Heat(1));
    viewer.expect(21);
    door.send(new Device.Overheat(80));
    ends.expectCrash(door, IllegalStateException.class);
    viewer.expect(21);
    door.send(new Device.Heat(1));
    viewer.expect(22);
    door.kill();
    viewer.expect(22);
  }
}
