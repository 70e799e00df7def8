package dev.talma.sample;

import dev.talma.ActorRef;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.durable.Index;
import dev.talma.streams.Subscribe;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/// The messages and the state of a device; [DeviceActor] has its code. A device that sends no
/// readings for some time is silent, and causes an alert.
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
}
