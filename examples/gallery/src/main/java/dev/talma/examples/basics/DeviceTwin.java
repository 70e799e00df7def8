package dev.talma.examples.basics;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import java.time.Duration;
import java.util.Optional;

/// The digital twin of a device: an actor that represents a lamp. The actor keeps a connection to
/// the lamp, and can handle other messages during a slow measurement.
final class DeviceTwin {

  sealed interface Device {
    record Connect() implements Device {}

    record Disconnected() implements Device {}

    record Switch(boolean on) implements Device, Request<Device, Done> {}

    record Measure() implements Device, Request<Device, Integer> {}

    record Measured() implements Device {}
  }

  static final ActorType<Device> DEVICE =
      ActorType.of("device", Device.class, name -> device(name));

  static final Optional<ActorRef<Boolean>> OFFLINE = Optional.empty();

  static Actor<Device> device(String name) {
    return Actor.stateful( // the state is a value: here the line to the device
        () -> OFFLINE,
        (line, message, ctx) ->
            switch (message) { // returns the next state
              case Device.Connect() ->
                  Optional.of(ctx.spawnMonitored(line(name), down -> new Device.Disconnected()));
              case Device.Disconnected() -> { // the child has ended: try again after 5 s
                ctx.timers().start("connect", new Device.Connect(), Duration.ofSeconds(5));
                yield OFFLINE;
              }
              case Device.Switch request -> {
                if (line.isPresent()) {
                  line.get().send(request.on());
                  ctx.reply(request);
                } else {
                  ctx.fail(request, new IllegalStateException(name + " is offline"));
                }
                yield line;
              }
              case Device.Measure request -> {
                ReplyTo<Integer> asker = ctx.deferReply(request); // the reply comes later
                ctx.async(
                    () -> measure(name), // slow: runs beside this actor
                    result -> { // runs in this actor
                      asker.complete(result); // replies, or fails the request
                      return new Device.Measured();
                    });
                yield line;
              }
              case Device.Measured() -> line;
            });
  }

  /// An actor for the connection to a device. In a real program, this actor writes to a socket. If
  /// the socket fails, this actor crashes, and the twin connects again.
  static Actor<Boolean> line(String name) {
    return (mailbox, ctx) -> {
      for (boolean on : mailbox) {
        IO.println(name + " is " + (on ? "on" : "off"));
      }
    };
  }

  /// In a real program, this method asks the device.
  private static int measure(String name) throws InterruptedException {
    IO.println("measuring " + name);
    Thread.sleep(200);
    return 9;
  }

  static void main() {
    try (var system = ActorSystem.create("house")) {
      ActorRef<Device> lamp = system.actor(DEVICE, "lamp 2, kitchen");
      try {
        lamp.ask(new Device.Switch(true));
      } catch (RequestFailedException e) {
        IO.println("failed: " + e.getCause());
      }
      lamp.send(new Device.Connect());
      lamp.ask(new Device.Switch(true));
      IO.println("it takes " + lamp.ask(new Device.Measure()) + " W");
    }
  }

  private DeviceTwin() {}
}
