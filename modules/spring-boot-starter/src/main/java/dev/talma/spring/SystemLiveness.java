package dev.talma.spring;

import dev.talma.ActorSystem;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;

/// Fails the liveness of the application when its system has ended by itself, as a node does that
/// its cluster rejects. Only a restart of the process helps then.
///
/// *Threading*: every thread may call every method.
final class SystemLiveness implements ApplicationListener<ApplicationReadyEvent> {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.spring");

  private final ApplicationEventPublisher events;

  /// Null if the end of the system is expected.
  private volatile @Nullable ActorSystem watched;

  private volatile boolean isBroken;

  SystemLiveness(ApplicationEventPublisher events) {
    this.events = events;
  }

  /// Called for each new system.
  void watch(ActorSystem system) {
    watched = system;
    if (isBroken) {
      isBroken = false;
      AvailabilityChangeEvent.publish(events, this, LivenessState.CORRECT);
    }
    Thread _ = Thread.ofVirtual().name("talma-liveness").start(() -> awaitEnd(system));
  }

  /// Called before Spring or a bean closes the system.
  void expectEnd() {
    watched = null;
  }

  private void awaitEnd(ActorSystem system) {
    try {
      boolean hasEnded = false;
      while (!hasEnded) {
        hasEnded = system.awaitTermination(Duration.ofDays(1));
      }
    } catch (InterruptedException _) {
      return;
    }
    if (system.equals(watched)) {
      isBroken = true;
      LOG.error(
          "The actor system has ended by itself, so the liveness of the application fails. The log has the cause before this line");
      AvailabilityChangeEvent.publish(events, this, LivenessState.BROKEN);
    }
  }

  /// Spring Boot declares each application live when it has started, even after such an end.
  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    if (isBroken) {
      AvailabilityChangeEvent.publish(events, this, LivenessState.BROKEN);
    }
  }
}
