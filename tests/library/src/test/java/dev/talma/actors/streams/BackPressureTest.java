package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.actors.streams.Reading.Lost;
import dev.talma.observation.Counters;
import dev.talma.streams.ActorStream;
import dev.talma.streams.SlowSubscriberException;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests slow subscribers, and subscribers that leave.
@ParameterizedClass
@EnumSource(Distance.class)
@FirstSetupIsQuick
class BackPressureTest {
  @AutoClose private final Ends ends;
  private final ActorSystem system;
  private final ActorStream<Reading> stream;

  BackPressureTest(Distance distance) {
    ends = distance.open(Device.LOOP);
    system = ends.readers();
    stream = ActorStream.of(system, Device.LOOP, "door", Device.Watch::new);
  }

  private ActorRef<Device> door() {
    return system.actor(Device.LOOP, "door");
  }

  private void heat(int times) {
    IntStream.range(0, times).forEach(_ -> door().send(new Device.Heat(1)));
  }

  /// A subscriber that stays in its first call until the test opens a gate.
  private static final class Blocked extends Viewer {
    private final Gate gate;

    Blocked(Gate gate) {
      super(Long.MAX_VALUE);
      this.gate = gate;
    }

    @Override
    public void onNext(Reading reading) {
      try {
        gate.pass();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
      super.onNext(reading);
    }
  }

  @Test
  @Tag("ST-7")
  void subscriberGetsNoMoreThanItHasRequested() {
    Viewer viewer = Viewer.of(stream, 2);
    viewer.expect(20);
    heat(5);
    viewer.expect(21);
    ends.settle();
    assertEquals(0, viewer.unread());
    viewer.subscription().request(3);
    viewer.expect(22, 23, 24);
    viewer.subscription().request(Long.MAX_VALUE);
    viewer.subscription().request(Long.MAX_VALUE);
    viewer.expect(25);
    heat(1);
    viewer.expect(26);
  }

  @Test
  @Tag("ST-8")
  void slowSubscriberEndsItsOwnStreamOnly() {
    Viewer slow = Viewer.of(stream.withBuffer(10), 1);
    slow.expect(20);
    Viewer fast = Viewer.of(stream);
    fast.expect(20);
    heat(10);
    ends.settle();
    assertEquals(0, slow.unread());
    heat(1);
    slow.expectError(SlowSubscriberException.class);
    fast.expect(IntStream.rangeClosed(21, 31).toArray());
  }

  @Test
  @Tag("ST-8")
  void subscriberCanLoseOldestEventsAndGetsTheirNumber() {
    Viewer viewer = Viewer.of(stream.withBuffer(10).droppingOldest(Lost::new), 1);
    viewer.expect(20);
    heat(110);
    ends.settle();
    viewer.subscription().request(2);
    viewer.expect(new Lost(100));
    viewer.expect(121);
    viewer.subscription().request(Long.MAX_VALUE);
    viewer.expect(IntStream.rangeClosed(122, 130).toArray());
  }

  @Test
  @Tag("ST-8")
  void blockedSubscriberBlocksNeitherActorNorOtherSubscribers() {
    Gate gate = ends.gate("subscriber");
    Blocked blocked = new Blocked(gate);
    stream.subscribe(blocked);
    gate.awaitArrival();
    Viewer other = Viewer.of(stream);
    other.expect(20);
    heat(100);
    other.expect(IntStream.rangeClosed(21, 120).toArray());
    gate.open();
    blocked.expect(IntStream.rangeClosed(20, 120).toArray());
  }

  @Test
  @Tag("ST-9")
  void subscriberThatCancelsGetsNothingMoreAndLeavesNothing() {
    Viewer viewer = Viewer.of(stream);
    viewer.expect(20);
    viewer.subscription().cancel();
    awaitNoSubscribers();
    heat(5);
    viewer.subscription().request(5);
    viewer.subscription().cancel();
    ends.settle();
    assertEquals(0, viewer.unread());
    assertEquals(0, ends.count(Counters::deadLettersTotal));
  }

  @Test
  @Tag("ST-9")
  void subscriberCanCancelAtItsFirstEvent() {
    Viewer viewer =
        new Viewer(5) {
          @Override
          public void onNext(Reading reading) {
            super.onNext(reading);
            subscription().cancel();
          }
        };
    heat(5);
    stream.subscribe(viewer);
    viewer.expect(25);
    heat(5);
    awaitNoSubscribers();
    assertEquals(0, viewer.unread());
  }

  @Test
  @Tag("ST-9")
  void subscriberThatThrowsLeavesNothing() {
    Viewer viewer =
        new Viewer(5) {
          @Override
          public void onNext(Reading reading) {
            throw new IllegalStateException("on purpose");
          }
        };
    stream.subscribe(viewer);
    awaitNoSubscribers();
    assertEquals(0, viewer.unread());
  }

  @Test
  @Tag("ST-7")
  void errorForBadRequestComesAtOnce() {
    Viewer viewer = Viewer.of(stream, 1);
    viewer.expect(20);
    heat(5);
    ends.settle();
    viewer.subscription().request(0);
    viewer.expectError(IllegalArgumentException.class);
  }

  /// Waits until only the device lives: its hub, and the actors of all subscribers, have ended.
  private void awaitNoSubscribers() {
    ActorRef<Device> door = door();
    Await.until("only the device lives", () -> ends.count(Counters::live) == 1);
    assertTrue(door.isAlive());
  }
}
