package dev.talma.durable.reminders;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.durable.MarkedStores;
import dev.talma.spi.TimeSource;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClockMovesMeanwhileTest {
  @Test
  @Tag("DU-12")
  void reminderComesIfTheClockPassesItWhileItsTimerIsSet() {
    var clock = new VirtualTime();
    Duration day = Duration.ofDays(1);
    var hasty =
        new TimeSource() {
          @Override
          public long nanoTime() {
            return clock.nanoTime();
          }

          @Override
          public Instant now() {
            return clock.now();
          }

          @Override
          public Cancellable schedule(Duration delay, Runnable task) {
            return () -> {};
          }

          @Override
          public Cancellable scheduleAt(long due, Runnable task) {
            if (due - clock.nanoTime() == day.toNanos()) {
              clock.advance(day);
            }
            return clock.scheduleAt(due, task);
          }
        };
    var hasCome = new AtomicBoolean();
    var type =
        ActorType.of(
                "alarm",
                String.class,
                () ->
                    Actor.<String>handler(() ->
                        (text, ctx) -> {
                          if (text.equals("set")) {
                            ctx.remind("ring", day, "ring");
                          } else {
                            hasCome.set(true);
                          }
                        }))
            .withState(Integer.class)
            .durable();
    try (var system =
        ActorSystem.create(
            "home", s -> s.withStore(MarkedStores.knowing("alarm")).withTimeSource(hasty))) {
      system.actor(type, "a").send("set");
      Await.until("the reminder", hasCome::get);
    }
  }
}
