package dev.talma.store;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.NodeLostException;
import dev.talma.SystemClosedException;
import dev.talma.durable.Event;
import dev.talma.durable.StoreException;
import dev.talma.observation.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The actor that keeps a [Projection] running on one node. Threads of its own poll the store,
/// because commits happen in real time, whatever the clock of the system does.
final class ProjectionDriver implements Handler<ProjectionCommand> {
  private static final int MOST_EVENTS = 2_000;

  /// The pauses while there is nothing to do.
  private static final Backoff IDLE =
      new Backoff(Duration.ofMillis(10), Duration.ofMillis(100), 2, 0);

  private static final Backoff FAILING =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(30), 2, 0.2);

  private final EventFeed<?> feed;
  private final ProjectionTarget target;
  private final boolean isDurable;
  private final Semaphore hurries = new Semaphore(0);
  private final CountDownLatch stop = new CountDownLatch(1);
  private final List<Thread> threads = new ArrayList<>(2);
  private volatile Optional<Projection.Failure> failure = Optional.empty();

  /// Ends with this run of the actor. After a kill, there is no [#terminate] to stop the threads.
  private volatile @Nullable ActorRef<?> run;

  /// The position as it was last seen; negative before the first look.
  private volatile long position = -1;

  // Only the thread that applies events uses these fields.
  private boolean isPositionSure;
  private long head;
  private int limit = MOST_EVENTS;
  private int idleRounds;
  private int failures;

  private ProjectionDriver(EventFeed<?> feed, ProjectionTarget target, boolean isDurable) {
    this.feed = feed;
    this.target = target;
    this.isDurable = isDurable;
  }

  /// @param isDurable whether the actor shares a durable type with its target
  static Actor<ProjectionCommand> actor(
      EventFeed<?> feed, ProjectionTarget target, boolean isDurable) {
    return Actor.handler(() -> new ProjectionDriver(feed, target, isDurable));
  }

  @Override
  public void init(Context<ProjectionCommand> ctx) {
    if (isDurable && ctx.saved(Long.class).isEmpty()) {
      ctx.save(0L); // a durable actor that never saves would be reported
    }
    run = ctx.adapt(ProjectionCommand.class, command -> command);
    ActorSystem system = ctx.system();
    Thread.Builder builder = Thread.ofVirtual().name("talma-" + feed.actorType());
    threads.add(builder.start(() -> apply(system)));
    threads.add(builder.start(() -> watch(system)));
  }

  @Override
  public void handle(ProjectionCommand command, Context<ProjectionCommand> ctx) {
    switch (command) {
      case ProjectionCommand.ShowFailure show ->
          ctx.reply(show, new ProjectionCommand.Shown(failure));
      case ProjectionCommand.Hurry(boolean evenIfFailing) -> {
        if (evenIfFailing || failure.isEmpty()) {
          hurries.release();
        }
      }
      default ->
          throw new IllegalArgumentException(command + " is not for the driver of a projection");
    }
  }

  @Override
  public void terminate(ExitReason reason, Context<ProjectionCommand> ctx)
      throws InterruptedException {
    stop.countDown();
    hurries.release();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private boolean isStopped() {
    return stop.getCount() == 0 || Objects.requireNonNull(run).isEnding();
  }

  private void watch(ActorSystem system) {
    var watch = new ProjectionWatch(feed, system);
    try {
      while (!stop.await(1, TimeUnit.SECONDS) && !isStopped()) {
        try {
          if (position >= 0) {
            watch.look(position, () -> failure.isPresent());
          }
        } catch (StoreException _) {
          // the system reports the outage of its store
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      watch.end();
    }
  }

  private void apply(ActorSystem system) {
    try {
      while (!isStopped()) {
        Duration pause = round(system);
        if (pause.isPositive() && hurries.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS)) {
          int _ = hurries.drainPermits();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// {@return the pause before the next round}
  private Duration round(ActorSystem system) {
    try {
      idleRounds = step(system) ? 0 : Math.min(idleRounds + 1, 10);
      failure = Optional.empty();
      failures = 0;
      return position < head ? Duration.ZERO : IDLE.delay(idleRounds, ThreadLocalRandom.current());
    } catch (Throwable thrown) { // also an Error of the program's code
      boolean _ = Thread.interrupted();
      return failed(system, thrown);
    }
  }

  /// {@return whether there were events}
  private boolean step(ActorSystem system) throws Exception {
    if (!isPositionSure) {
      long stored = target.position(system);
      if (position < 0) {
        feed.register(system, stored);
      }
      position = stored;
      isPositionSure = true;
    }
    if (position >= head) {
      head = feed.head(system);
    }
    if (position > head) {
      throw new IllegalStateException(
          "It has applied the events up to position %d, but the store has only %d. If the store was restored from a backup, build the projection again under a new name"
              .formatted(position, head));
    }
    if (position == head) {
      return false;
    }
    position = target.advance(system, position, head, limit);
    limit = Math.min(MOST_EVENTS, 2 * limit);
    return true;
  }

  /// After the failure of a page, the events come one at a time, so that the failing one is alone.
  private Duration failed(ActorSystem system, Throwable thrown) {
    boolean knowsEvent = isPositionSure;
    isPositionSure = false; // the commit may have worked, or an operator may skip the event
    if (isStopped()
        || limit > 1
        || thrown instanceof SystemClosedException
        || thrown instanceof NodeLostException) {
      limit = 1;
      return IDLE.delay(0, ThreadLocalRandom.current());
    }
    Optional<Map.Entry<Long, Event<String>>> event = Optional.empty();
    try {
      event = knowsEvent ? feed.next(system, position) : event;
    } catch (RuntimeException alsoFailed) {
      thrown.addSuppressed(alsoFailed);
    }
    String text =
        "The projection %s has stopped%s, and tries again: %s"
            .formatted(feed.name(), event.map(it -> " at " + feed.describe(it)).orElse(""), thrown);
    failure = Optional.of(new Projection.Failure(event.map(Map.Entry::getKey), text));
    system.problems().report(Problem.Kind.LAGGING_PROJECTION, feed.name(), text, thrown);
    return FAILING.delay(failures++, ThreadLocalRandom.current());
  }
}
