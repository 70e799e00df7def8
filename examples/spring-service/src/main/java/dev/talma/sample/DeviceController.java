package dev.talma.sample;

import dev.talma.spring.ActorRefs;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// The devices on the web.
@RestController
@RequestMapping("/devices/{name}")
class DeviceController {
  private final ActorRefs<Device> devices;

  DeviceController(ActorRefs<Device> devices) {
    this.devices = devices;
  }

  /// The body of a request with a reading.
  record Measurement(double celsius) {}

  /// Adds a reading. A client that gets no response repeats the request with the same key, and the
  /// device counts the reading only once.
  @PostMapping("/readings")
  Device.Status report(
      @PathVariable String name,
      @RequestHeader("Idempotency-Key") String key,
      @RequestBody Measurement body) {
    var reading = new Device.Reading(body.celsius(), Instant.now());
    return devices.get(name).askOnce(key, new Device.Report(reading));
  }

  /// Acknowledges an alert. The exceptions of the device choose the statuses 404 and 409.
  @PostMapping("/acknowledgements")
  Device.Status acknowledge(
      @PathVariable String name, @RequestHeader("Idempotency-Key") String key) {
    return devices.get(name).askOnce(key, new Device.Acknowledge());
  }

  @GetMapping
  CompletableFuture<Device.Status> show(@PathVariable String name) {
    return devices.get(name).askAsync(new Device.Show());
  }

  /// Sends the present status, and then each new status.
  @GetMapping(path = "/live", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  ResponseEntity<Flow.Publisher<Device.Status>> live(@PathVariable String name) {
    return ResponseEntity.ok()
        .header("X-Accel-Buffering", "no")
        .body(devices.stream(name, Device.Watch::new));
  }
}
