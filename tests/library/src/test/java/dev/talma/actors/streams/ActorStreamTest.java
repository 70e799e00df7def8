package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.NoProcessException;
import dev.talma.NotAnsweredException;
import dev.talma.RequestFailedException;
import dev.talma.SystemClosedException;
import dev.talma.actors.streams.Reading.Degrees;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Probe;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests streams of the events of an actor, for all styles of actors.
@ParameterizedClass
@MethodSource("setups")
@FirstSetupIsQuick
class ActorStreamTest {
  @AutoClose private final Ends ends;
  private final ActorSystem system;
  private final ActorType<Device> type;

  ActorStreamTest(Distance distance, ActorType<Device> type) {
    ends = distance.open(type);
    system = ends.readers();
    this.type = type;
  }

  static Stream<Arguments> setups() {
    return Stream.of(Distance.values())
        .flatMap(distance ->
            Stream.of(Device.LOOP, Device.STATEFUL, Device.HANDLER, Device.SERVER)
                .map(type -> Arguments.of(distance, type)));
  }

  private ActorStream<Reading> stream() {
    return ActorStream.of(system, type, "door", Device.Watch::new);
  }

  private ActorRef<Device> door() {
    return system.actor(type, "door");
  }

  @Test
  @Tag("ST-1")
  void subscriberGetsPresentStateAndThenEachEvent() {
    door().send(new Device.Heat(1));
    Viewer viewer = Viewer.of(stream());
    viewer.expect(21);
    IntStream.range(0, 500).forEach(_ -> door().send(new Device.Heat(1)));
    viewer.expect(IntStream.range(22, 522).toArray());
  }

  @Test
  @Tag("ST-1")
  void eachOfManySubscribersGetsEachEvent() {
    List<Viewer> viewers = IntStream.range(0, 200).mapToObj(_ -> Viewer.of(stream())).toList();
    viewers.forEach(viewer -> viewer.expect(20));
    door().send(new Device.Heat(1));
    door().send(new Device.Heat(1));
    viewers.forEach(viewer -> viewer.expect(21, 22));
  }

  @Test
  @Tag("ST-2")
  void streamGoesOnAfterRestart() {
    Viewer viewer = Viewer.of(stream());
    viewer.expect(20);
    door().send(new Device.Overheat(80));
    ends.expectCrash(door(), IllegalStateException.class);
    viewer.expect(100, 20);
    door().send(new Device.Heat(1));
    viewer.expect(21);
  }

  @Test
  @Tag("ST-3")
  void streamGoesOnWithNextActorOfName() {
    Viewer viewer = Viewer.of(stream());
    viewer.expect(20);
    door().stop();
    viewer.expect(20);
    door().kill();
    viewer.expect(20);
    door().send(new Device.End(ExitReason.shutdown()));
    viewer.expect(20);
    door().send(new Device.Heat(1));
    viewer.expect(21);
  }

  @Test
  @Tag("ST-4")
  void streamCompletesWhenActorSaysSo() {
    Viewer viewer = Viewer.of(stream());
    viewer.expect(20);
    door().send(new Device.Heat(1));
    door().send(new Device.Complete());
    viewer.expect(21);
    viewer.expectCompletion();
    Viewer.of(stream()).expect(21);
  }

  @Test
  @Tag("ST-3")
  void streamCompletesWhenActorEndsNormally() {
    Viewer viewer = Viewer.of(stream());
    viewer.expect(20);
    door().send(new Device.End(ExitReason.normal()));
    viewer.expectCompletion();
  }

  @Test
  @Tag("ST-5")
  void streamOfUnnamedActorEndsWithActor() {
    ActorRef<Device> device = ends.spawnSource(type.factory().apply(""));
    ActorStream<Reading> stream = ActorStream.of(system, device, Device.Watch::new);
    Viewer first = Viewer.of(stream);
    Viewer second = Viewer.of(stream);
    first.expect(20);
    second.expect(20);
    device.stop();
    first.expectCompletion();
    second.expectCompletion();
    Viewer.of(stream).expectCompletion();
  }

  @Test
  @Tag("ST-5")
  void streamOfUnnamedActorFailsWhenActorWasKilled() {
    ActorRef<Device> device = ends.spawnSource(type.factory().apply(""));
    Viewer viewer = Viewer.of(ActorStream.of(system, device, Device.Watch::new));
    viewer.expect(20);
    device.kill();
    assertEquals(ExitReason.killed(), viewer.expectError(NoProcessException.class).reason());
  }

  @Test
  @Tag("ST-6")
  void subscriberGetsReasonWhyActorRefusesIt() {
    ActorRef<Device> strict =
        ends.spawnSource(
            Actor.of(
                Device.class,
                (mailbox, ctx) -> {
                  for (var msg : mailbox) {
                    if (msg instanceof Device.Watch watch) {
                      ctx.fail(watch, new SecurityException("not yours"));
                    }
                  }
                }));
    Viewer viewer = Viewer.of(ActorStream.of(system, strict, Device.Watch::new));
    assertInstanceOf(
        SecurityException.class, viewer.expectError(RequestFailedException.class).getCause());
  }

  @Test
  @Tag("ST-6")
  void streamFailsIfActorDoesNotAddSubscriber() {
    ActorRef<Device> forgetful = ends.spawnSource(Actor.handler(() -> (message, ctx) -> {}));
    Viewer.of(ActorStream.of(system, forgetful, Device.Watch::new))
        .expectError(NotAnsweredException.class);
  }

  @Test
  @Tag("ST-6")
  void streamFailsIfMessageCannotBeMade() {
    Viewer viewer =
        Viewer.of(
            ActorStream.<Device, Reading>of(
                system,
                type,
                "door",
                _ -> {
                  throw new IllegalArgumentException("on purpose");
                }));
    viewer.expectError(IllegalArgumentException.class);
  }

  @Test
  @Tag("ST-6")
  void endOfSystemEndsStreamWithError() {
    ActorStream<Reading> stream = stream();
    Viewer viewer = Viewer.of(stream);
    viewer.expect(20);
    system.close();
    viewer.expectError(SystemClosedException.class);
    Viewer.of(stream).expectError(SystemClosedException.class);
  }

  @Test
  @Tag("ST-12")
  void actorCanSubscribeWithMessage() {
    var probe = Probe.<Reading>in(system, "viewer");
    door().send(new Device.Watch(probe.ref()));
    door().send(new Device.Heat(1));
    probe.expect(new Degrees(20));
    probe.expect(new Degrees(21));
  }

  @Test
  @Tag("ST-12")
  void secondSubscriptionOfSameReferenceReplacesFirst() {
    var probe = Probe.<Reading>in(system, "viewer");
    var first = door().askAsync(new Device.Watch(probe.ref()));
    var second = door().askAsync(new Device.Watch(probe.ref()));
    assertEquals(Subscribe.End.MISSED, first.join());
    door().send(new Device.Heat(1));
    probe.expect(new Degrees(20));
    probe.expect(new Degrees(20));
    probe.expect(new Degrees(21));
    door().send(new Device.Complete());
    assertEquals(Subscribe.End.COMPLETED, second.join());
    probe.expectNothing();
  }

  @Test
  @Tag("ST-6")
  void badInputIsRefusedAtCall() {
    assertThrows(NullPointerException.class, () -> stream().subscribe(null));
    assertThrows(IllegalArgumentException.class, () -> stream().withBuffer(0));
  }
}
