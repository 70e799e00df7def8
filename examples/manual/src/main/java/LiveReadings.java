import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;

record Reading(int celsius) {}

sealed interface Device {
  record Watch(ActorRef<Reading> to) implements Device, Subscribe<Device, Reading> {}

  record Heat(int degrees) implements Device {}

  record SwitchOff() implements Device {}
}

final class Thermostat implements Handler<Device> {
  private int celsius = 20;

  @Override
  public void handle(Device message, Context<Device> ctx) {
    Subscribers<Reading> readings = Subscribers.of(ctx, Device.Watch.class);
    switch (message) {
      case Device.Watch watch -> readings.add(watch, new Reading(celsius));
      case Device.Heat(int degrees) -> {
        celsius += degrees;
        readings.send(new Reading(celsius));
      }
      case Device.SwitchOff() -> readings.complete();
    }
  }
}

void main() {
  var devices = ActorType.of("device", Device.class, () -> Actor.handler(Thermostat::new));
  try (var system = ActorSystem.create("home")) {
    ActorRef<Device> kitchen = system.actor(devices, "kitchen");
    ActorStream<Reading> stream = ActorStream.of(system, devices, "kitchen", Device.Watch::new);
    stream.forEach( // returns when the stream completes
        reading -> {
          IO.println(reading);
          kitchen.send(reading.celsius() < 22 ? new Device.Heat(1) : new Device.SwitchOff());
        });
  }
}
