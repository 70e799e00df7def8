package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskInterruptedException;
import dev.talma.NotAnsweredException;
import dev.talma.actors.streams.Reading.Degrees;
import dev.talma.observation.Counters;
import dev.talma.streams.ActorStream;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests streams that a thread reads in a loop.
@ParameterizedClass
@EnumSource(Distance.class)
@FirstSetupIsQuick
class ForEachTest {
  @AutoClose private final Ends ends;
  private final ActorSystem system;
  private final ActorStream<Reading> stream;

  ForEachTest(Distance distance) {
    ends = distance.open(Device.LOOP);
    system = ends.readers();
    stream = ActorStream.of(system, Device.LOOP, "door", Device.Watch::new);
  }

  private ActorRef<Device> door() {
    return system.actor(Device.LOOP, "door");
  }

  @Test
  @Tag("ST-13")
  void loopEndsWhenStreamCompletes() {
    List<Reading> seen = new ArrayList<>();
    stream.forEach(reading -> {
      seen.add(reading);
      door().send(seen.size() < 3 ? new Device.Heat(1) : new Device.Complete());
    });
    assertEquals(List.of(new Degrees(20), new Degrees(21), new Degrees(22)), seen);
  }

  @Test
  @Tag("ST-13")
  void exceptionOfFunctionEndsLoopAndSubscription() {
    IOException closed = new IOException("the browser has gone");
    IOException thrown =
        assertThrows(
            IOException.class,
            () ->
                stream.forEach(_ -> {
                  throw closed;
                }));
    assertEquals(closed, thrown);
    Await.until("only the device lives", () -> ends.count(Counters::live) == 1);
  }

  @Test
  @Tag("ST-13")
  void loopCallsFunctionWithoutEventWhileActorIsQuiet() {
    List<Optional<Reading>> seen = new ArrayList<>();
    stream.forEach(
        Duration.ofMillis(20),
        reading -> {
          seen.add(reading);
          if (reading.isEmpty() && seen.contains(Optional.of(new Degrees(20)))) {
            door().send(new Device.Complete());
          }
        });
    assertEquals(1, seen.stream().filter(Optional::isPresent).count());
    assertThrows(IllegalArgumentException.class, () -> stream.forEach(Duration.ZERO, _ -> {}));
  }

  @Test
  @Tag("ST-13")
  void errorOfStreamHasStackOfCaller() {
    ActorRef<Device> forgetful = ends.spawnSource(Actor.handler(() -> (message, ctx) -> {}));
    ActorStream<Reading> refused = ActorStream.of(system, forgetful, Device.Watch::new);
    var error = assertThrows(NotAnsweredException.class, () -> refused.forEach(_ -> {}));
    assertTrue(
        Stream.of(error.getStackTrace())
            .anyMatch(frame -> frame.getClassName().startsWith(ForEachTest.class.getName())));
  }

  @Test
  @Tag("ST-13")
  void interruptEndsLoopAndStaysSet() {
    assertThrows(
        AskInterruptedException.class,
        () -> stream.forEach(_ -> Thread.currentThread().interrupt()));
    assertTrue(Thread.interrupted());
  }
}
