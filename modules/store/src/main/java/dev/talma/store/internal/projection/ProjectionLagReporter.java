package dev.talma.store.internal.projection;

import dev.talma.ActorSystem;
import dev.talma.observation.Gauge;
import dev.talma.observation.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/// Reports how far a [Projection] has come: to the metrics, the problems, and the retention of the
/// events. It runs beside the [ProjectionDriver], because the program's code may hang there.
///
/// *Threading*: one thread at a time calls [#look].
final class ProjectionLagReporter {
  /// How long an event may wait before the projection counts as lagging. This is real time.
  private static final Duration LAG = Duration.ofSeconds(30);

  private final EventFeed<?> feed;
  private final ActorSystem system;
  private long registered = -1;

  /// The highest position at an earlier look, and the time of that look.
  private long goal;

  private long goalSeen;

  ProjectionLagReporter(EventFeed<?> feed, ActorSystem system) {
    this.feed = feed;
    this.system = system;
  }

  /// @param isFailing whether the driver has reported a failure, which says more than a lag
  /// @throws StoreException if the store cannot be reached
  void look(long position, BooleanSupplier isFailing) {
    long head = feed.head(system);
    if (registered != position && position <= head) { // a restored store keeps its own position
      feed.register(system, position);
      registered = position;
    }
    if (position >= goal) {
      goal = head;
      goalSeen = System.nanoTime();
    }
    Instant now = system.settings().timeSource().now();
    Instant oldest =
        position >= head
            ? now
            : feed.next(system, position).map(next -> next.getValue().time()).orElse(now);
    publish(Math.max(0, Duration.between(oldest, now).toMillis() / 1e3));
    if (isFailing.getAsBoolean()) {
      return;
    }
    if (position < goal && System.nanoTime() - goalSeen > LAG.toNanos()) {
      String detail =
          "The projection %s is %d events behind, and for more than %d s"
              .formatted(feed.name(), head - position, LAG.toSeconds());
      system.problems().report(Problem.Kind.LAGGING_PROJECTION, feed.name(), detail);
    } else {
      system.problems().clear(Problem.Kind.LAGGING_PROJECTION, feed.name());
    }
  }

  /// Called when this node does not run the projection any more.
  void end() {
    system.problems().clear(Problem.Kind.LAGGING_PROJECTION, feed.name());
    publish(0);
  }

  private void publish(double seconds) {
    system.problems().publish(Gauge.PROJECTION_LAG, feed.name(), seconds);
  }
}
