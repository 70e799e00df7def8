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

  /// {@return how many messages the source's system has handled before}
  private long holdStore() {
    ends.settle();
    store.hold();
    return ends.sources().counters().handled();
  }

  /// The calls that wait can include a search for due actors, so their number alone proves nothing.
  private void awaitHeldChange(long handledBefore) {
    Await.until(
        "the change waits",
        () -> ends.sources().counters().handled() > handledBefore && store.waiting() > 0);
  }

  @Test
  @Tag("ST-11")
  void eventComesWhenItsChangeIsStored() {
    ActorRef<Device> door = system.actor(Device.DURABLE, "door");
    Viewer viewer = viewer();
    viewer.expect(20);
    long handled = holdStore();
    door.send(new Device.Heat(1));
    awaitHeldChange(handled);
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
    long handled = holdStore();
    door.send(new Device.Heat(1));
    door.send(new Device.Complete());
    door.send(new Device.End(ExitReason.shutdown()));
    awaitHeldChange(handled);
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
