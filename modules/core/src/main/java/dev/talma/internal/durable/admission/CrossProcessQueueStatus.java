package dev.talma.internal.durable.admission;

import dev.talma.durable.CrashMarks;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// What the processes of one store tell each other about the queues of a type. Each fact is a time in
/// a mark of the store. A process reads a mark only while work of that type waits or is overdue.
///
/// *Threading*: any thread. Each method may wait for the store, and throws what the store throws.
public final class CrossProcessQueueStatus {
  private static final String SUFFIX = "/queues";
  private static final String RELEASED = "released";
  private static final String MOVED = "moved";

  private final AdmissionControl admission;

  CrossProcessQueueStatus(AdmissionControl admission) {
    this.admission = admission;
  }

  /// Starts the retries of a type that wait for a lane now. Other processes do so in [#followReleases].
  public void releaseRetries(String type) {
    Instant now = admission.host.time().now();
    write(type, RELEASED, now);
    admission.gate(type).lanes.release(now);
  }

  /// Starts the waiting retries that an operator has released in another process.
  public void followReleases() {
    for (TypeAdmission gate : admission.gates()) {
      if (gate.lanes.bound().isPresent()) {
        read(gate.type, RELEASED).ifPresent(gate.lanes::release);
      }
    }
  }

  /// Whether the queue behind a type's `withMaxRunning` has moved since a time, in any process. If
  /// it has moved here, this call tells the others.
  public boolean hasMovedSince(String type, Instant time) {
    TypeAdmission gate = admission.gate(type);
    if (gate.hasQueueMovedSince(time)) {
      write(type, MOVED, admission.host.time().now());
      return true;
    }
    return gate.hasSlots()
        && !gate.isAtMaxRunning()
        && read(type, MOVED).filter(time::isBefore).isPresent();
  }

  private Optional<Instant> read(String type, String key) {
    return marks().map(it -> it.read(type + SUFFIX).get(key)).map(Instant::ofEpochMilli);
  }

  private void write(String type, String key, Instant time) {
    marks().ifPresent(it -> it.write(type + SUFFIX, Map.of(key, time.toEpochMilli())));
  }

  private Optional<CrashMarks> marks() {
    return admission.writer.capabilities.store().crashMarks();
  }
}
