package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.RequestFailedException;
import dev.talma.actors.streams.Reading.Degrees;
import dev.talma.streams.ActorStream;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import dev.talma.testkit.Probe;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the latest value for slow readers, and probes that read streams.
@ParameterizedClass
@EnumSource(Distance.class)
@FirstSetupIsQuick
class LatestValueTest {
  @AutoClose private final Ends ends;
  private final ActorSystem system;
  private final ActorRef<Device> door;
  private final ActorStream<Reading> stream;

  LatestValueTest(Distance distance) {
    ends = distance.open(Device.LOOP);
    system = ends.readers();
    door = system.actor(Device.LOOP, "door");
    stream = ActorStream.of(system, Device.LOOP, "door", Device.Watch::new);
  }

  @Test
  @Tag("ST-15")
  void slowReaderGetsOnlyTheLatestEventAndThenTheEnd() {
    Viewer viewer = Viewer.of(stream.latestOnly(), 1);
    viewer.expect(20);
    IntStream.range(0, 5_000).forEach(_ -> door.send(new Device.Heat(1)));
    door.send(new Device.Complete());
    ends.settle();
    viewer.subscription().request(10);
    viewer.expect(5_020);
    viewer.expectCompletion();
  }

  @Test
  @Tag("ST-18")
  void probeHasEachEventWhenActorsAreIdleAndStopsWithTheStream() {
    Probe<Reading> viewer = Probe.in(system, "viewer", stream);
    for (int degrees = 20; degrees < 70; degrees++) {
      ends.settle();
      assertEquals(List.of(new Degrees(degrees)), viewer.drain());
      door.send(new Device.Heat(1));
    }
    door.send(new Device.Complete());
    Await.until("the probe has stopped", () -> !viewer.ref().isAlive());
    viewer.expect(new Degrees(70));
  }

  @Test
  @Tag("ST-18")
  void probeCrashesWithTheErrorOfTheStream() {
    Probe<Device> device = Probe.in(ends.sources(), "device");
    Probe<Reading> viewer =
        Probe.in(
            system,
            "viewer",
            ActorStream.of(system, ends.forReaders(device.ref()), Device.Watch::new));
    device.replyTo(device.expectType(Device.Watch.class)).fail(new SecurityException("private"));
    ends.expectCrash(viewer.ref(), RequestFailedException.class);
  }
}
