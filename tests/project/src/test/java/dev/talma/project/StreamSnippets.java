package dev.talma.project;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import java.util.concurrent.Flow;

/// The examples in the documentation of streams that are not in the example `live-page`.
@SuppressWarnings("unused")
final class StreamSnippets {
  record Reading(double celsius) {}

  sealed interface Device {
    record Watch(ActorRef<Reading> to) implements Device, Subscribe<Device, Reading> {}

    record Heat(double degrees) implements Device {}
  }

  static final ActorType<Device> DEVICE =
      ActorType.of("device", Device.class, StreamSnippets::device);

  static Actor<Device> device() {
    return (mailbox, ctx) -> {
      double celsius = 20;
      var readings = Subscribers.of(ctx, Device.Watch.class);
      for (var msg : mailbox) {
        switch (msg) {
          case Device.Watch watch -> readings.add(watch, new Reading(celsius));
          case Device.Heat(double degrees) -> {
            celsius += degrees;
            readings.send(new Reading(celsius));
          }
        }
      }
    };
  }

  static Flow.Publisher<Reading> stream(ActorSystem system) {
    Flow.Publisher<Reading> readings = ActorStream.of(system, DEVICE, "kitchen", Device.Watch::new);
    return readings;
  }

  /// An actor that gets the readings as messages.
  record Seen(Reading reading) {}

  static void subscribe(ActorRef<Device> device, Context<Seen> ctx) {
    device.send(new Device.Watch(ctx.adapt(Reading.class, Seen::new)));
  }

  interface Socket {
    void send(String text);
  }

  static void forward(ActorStream<Reading> readings, Socket socket) {
    readings.forEach(reading -> socket.send(reading.toString()));
  }

  sealed interface Event {
    record Measured(double celsius) implements Event {}

    record Skipped(long events) implements Event {}
  }

  static ActorStream<Event> withLosses(ActorStream<Event> events) {
    return events.droppingOldest(lost -> new Event.Skipped(lost));
  }

  static void probe(TestSystem system, ActorStream<Reading> stream) {
    Probe<Reading> viewer = system.probe(stream);
  }
}
