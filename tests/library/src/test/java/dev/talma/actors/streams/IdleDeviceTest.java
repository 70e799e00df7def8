package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.streams.ActorStream;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that an actor with subscribers is not idle.
@ParameterizedClass
@EnumSource(Distance.class)
@FirstSetupIsQuick
class IdleDeviceTest {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final ActorType<Device> IDLE = Device.STATEFUL.withIdleTimeout(LIMIT);

  @AutoClose private final Ends ends;
  private final ActorSystem system;

  IdleDeviceTest(Distance distance) {
    ends = distance.open(true, List.of(IDLE), List.of());
    system = ends.readers();
  }

  @Test
  @Tag("ST-10")
  void actorEndsForIdlenessOnlyAfterItsLastSubscriberHasLeft() {
    ActorRef<Device> door = system.actor(IDLE, "door");
    Viewer viewer = Viewer.of(ActorStream.of(system, IDLE, "door", Device.Watch::new));
    viewer.expect(20);
    ends.advance(LIMIT.multipliedBy(3));
    assertTrue(ends.sources().find(door.path()).isPresent());
    door.send(new Device.Heat(1));
    viewer.expect(21);
    viewer.subscription().cancel();
    ends.advance(LIMIT.multipliedBy(3));
    Await.until("the device has ended", () -> ends.sources().find(door.path()).isEmpty());
  }
}
