package dev.talma.sample;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.durable.Index;
import dev.talma.spring.ActorRefs;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/// The messages and the code of a device. A device that sends no readings for some time is silent,
/// and causes an alert.
sealed interface Device {
  /// Finds the devices that are `silent`, or `reporting`.
  Index<Status> STATE =
      Index.of("state", Status.class, status -> Set.of(status.silent() ? "silent" : "reporting"));

  /// The device is in its room now, and is expected to report.
  record Installed() implements Device {}

  /// Adds a reading. The reply is the new status.
  record Report(Reading reading) implements Device, Request<Device, Status> {}

  /// Ends the silence of a device whose alert an operator has seen. The reply is the new status.
  record Acknowledge() implements Device, Request<Device, Status> {}

  /// Asks for the present status.
  record Show() implements Device, Request<Device, Status> {}

  /// Subscribes to all later statuses.
  record Watch(ActorRef<Status> to) implements Device, Subscribe<Device, Status> {}

  /// The reminder that comes if no reading has come.
  record NoReading() implements Device {}

  /// The device has neither sent a reading, nor been missed.
  @Rejection
  @ResponseStatus(HttpStatus.NOT_FOUND)
  final class Unknown extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /// The device has no alert to acknowledge.
  @Rejection
  @ResponseStatus(HttpStatus.CONFLICT)
  final class NotSilent extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /// One measurement.
  record Reading(double celsius, Instant at) {}

  /// What the service knows of a device, and also the state of its actor.
  record Status(int readings, Optional<Reading> last, boolean silent) {
    static final Status NEW = new Status(0, Optional.empty(), false);

    Status after(Reading reading) {
      return new Status(readings + 1, Optional.of(reading), false);
    }

    Status whenSilent() {
      return new Status(readings, last, true);
    }
  }

  /// {@return the code of a device}
  ///
  /// @param name the name of the device
  /// @param patience how long a device may send no readings
  /// @param alerts gets an alert when the device falls silent
  static Actor<Device> actor(String name, Duration patience, ActorRefs<Alerts> alerts) {
    return Actor.stateful(
        () -> Status.NEW,
        (status, message, ctx) -> {
          var viewers = Subscribers.of(ctx, Watch.class);
          return switch (message) {
            case Report report -> {
              Status next = status.after(report.reading());
              ctx.remind("silence", patience, new NoReading()); // replaces the former reminder
              viewers.send(next);
              ctx.reply(report, next);
              yield next;
            }
            case Installed _ -> {
              ctx.remind("silence", patience, new NoReading());
              yield status;
            }
            case NoReading _ -> {
              Status next = status.whenSilent();
              status
                  .last()
                  .ifPresent(last -> alerts.get("all").send(new Alerts.Raise(name, last.at())));
              viewers.send(next);
              yield next;
            }
            case Acknowledge acknowledge -> {
              if (!status.silent()) {
                throw status.equals(Status.NEW) ? new Unknown() : new NotSilent();
              }
              Status next = new Status(status.readings(), status.last(), false);
              ctx.remind("silence", patience, new NoReading());
              viewers.send(next);
              ctx.reply(acknowledge, next);
              yield next;
            }
            case Watch watch -> {
              viewers.add(watch, status);
              yield status;
            }
            case Show show -> {
              ctx.reply(show, status);
              yield status;
            }
          };
        });
  }
}
