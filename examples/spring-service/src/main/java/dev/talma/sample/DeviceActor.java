package dev.talma.sample;

import dev.talma.Actor;
import dev.talma.Context;
import dev.talma.sample.Device.Reading;
import dev.talma.sample.Device.Status;
import dev.talma.spring.ActorRefs;
import dev.talma.streams.Subscribers;
import java.time.Duration;

/// The operations of a [Device]. Each message gets an object of its own, so a field lasts for one
/// message. Only the status that `handle` returns is stored.
final class DeviceActor {
  private final Duration patience;
  private final ActorRefs<Alerts> alerts;
  private final Context<Device> ctx;
  private final Subscribers<Status> viewers;
  private Status status;

  private DeviceActor(
      Duration patience, ActorRefs<Alerts> alerts, Status status, Context<Device> ctx) {
    this.patience = patience;
    this.alerts = alerts;
    this.status = status;
    this.ctx = ctx;
    this.viewers = Subscribers.of(ctx, Device.Watch.class);
  }

  /// {@return the code of a device}
  ///
  /// @param patience how long a device may send no readings
  /// @param alerts gets an alert when the device falls silent
  static Actor<Device> actor(Duration patience, ActorRefs<Alerts> alerts) {
    return Actor.stateful(
        () -> Status.NEW,
        (status, message, ctx) -> new DeviceActor(patience, alerts, status, ctx).handle(message));
  }

  private Status handle(Device message) {
    switch (message) {
      case Device.Report m -> ctx.reply(m, report(m.reading()));
      case Device.Acknowledge m -> ctx.reply(m, acknowledge());
      case Device.Show m -> ctx.reply(m, status);
      case Device.Watch m -> viewers.add(m, status);
      case Device.Installed _ -> expectReading();
      case Device.NoReading _ -> fallSilent();
    }
    return status;
  }

  private Status report(Reading reading) {
    status = status.after(reading);
    expectReading();
    viewers.send(status);
    return status;
  }

  private void expectReading() {
    ctx.remind("silence", patience, new Device.NoReading()); // replaces the former reminder
  }

  private void fallSilent() {
    status = status.whenSilent();
    String name = ctx.self().name();
    status.last().ifPresent(last -> alerts.get("all").send(new Alerts.Raise(name, last.at())));
    viewers.send(status);
  }

  private Status acknowledge() {
    if (!status.silent()) {
      throw status.equals(Status.NEW) ? new Device.Unknown() : new Device.NotSilent();
    }
    status = new Status(status.readings(), status.last(), false);
    expectReading();
    viewers.send(status);
    return status;
  }
}
