package dev.talma.benchmarks.durable;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Request;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/// Work that a first system leaves in a store, and that a second system does. The time runs from
/// the start of the second system until it has closed, and so has stored everything.
enum Backlog {
  /// Each stored actor is loaded and changed once.
  ACTORS,
  /// Each stored actor has a reminder. All reminders were due at the same moment.
  REMINDERS,
  /// One actor has stored all messages, for one receiver.
  MESSAGES;

  private static final int AT_ONCE = 1_000;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /// @param longestWait the longest time that a change of another actor has taken, in milliseconds
  record Result(double seconds, double longestWait) {}

  sealed interface Message {
    /// The reply is the number of earlier changes.
    record Change() implements Message, Request<Message, Long> {}

    record Plan() implements Message, Request<Message, Long> {}

    /// Sends [#AT_ONCE] ticks to the actor `receiver`.
    record Send() implements Message, Request<Message, Long> {}

    record Tick() implements Message {}
  }

  /// A clock that shows one moment of yesterday.
  private record Yesterday(Instant now) implements TimeSource {
    @Override
    public long nanoTime() {
      return System.nanoTime();
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
      return TimeSource.system().schedule(delay, task);
    }
  }

  private static ActorType<Message> type(Runnable onTick) {
    var type = new AtomicReference<ActorType<Message>>();
    Actor<Message> counter =
        Actor.stateful(
            () -> 0L,
            (count, message, ctx) -> {
              switch (message) {
                case Message.Change change -> ctx.reply(change, count);
                case Message.Plan plan -> {
                  ctx.remind("tick", Duration.ofHours(1), new Message.Tick());
                  ctx.reply(plan, count);
                }
                case Message.Send send -> {
                  var receiver = ctx.system().actor(Objects.requireNonNull(type.get()), "receiver");
                  for (int i = 0; i < AT_ONCE; i++) {
                    receiver.send(new Message.Tick());
                  }
                  ctx.reply(send, count);
                }
                case Message.Tick _ -> onTick.run();
              }
              return count + 1;
            });
    var made =
        ActorType.of("counter", Message.class, () -> counter)
            .withState(Long.class)
            .durable()
            .withIdleTimeout(Duration.ofMillis(100));
    type.set(made);
    return made;
  }

  Result measure(Database database, int count) throws InterruptedException {
    prepare(database, count);
    var ticks = new CountDownLatch(this == ACTORS ? 0 : count);
    var type = type(ticks::countDown);
    long begin = System.nanoTime();
    double longestWait;
    try (var system = start(database, type, TimeSource.system())) {
      var done = new CompletableFuture<Boolean>();
      var waits = CompletableFuture.supplyAsync(() -> watch(system, type, done));
      if (this == ACTORS) {
        askAll(system, type, count, new Message.Change(), 1);
      }
      ticks.await();
      done.complete(true);
      longestWait = waits.join();
      if (this == MESSAGES) {
        expect(count, system.actor(type, "receiver").ask(new Message.Change()));
      }
    }
    return new Result((System.nanoTime() - begin) / 1e9, longestWait);
  }

  private void prepare(Database database, int count) throws InterruptedException {
    var type = type(Backlog::hang);
    var yesterday = new Yesterday(Instant.now().minus(Duration.ofDays(1)));
    try (var system = start(database, type, yesterday)) {
      switch (this) {
        case ACTORS -> askAll(system, type, count, new Message.Change(), 0);
        case REMINDERS -> askAll(system, type, count, new Message.Plan(), 0);
        case MESSAGES -> {
          for (int i = 0; i < count / AT_ONCE; i++) {
            expect(i, system.actor(type, "sender").ask(new Message.Send()));
          }
        }
      }
    }
  }

  /// Waits until the close of the system kills the actor.
  private static void hang() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException killed) {
      throw new IllegalStateException("the receiver handles no message yet", killed);
    }
  }

  private static ActorSystem start(Database database, ActorType<?> type, TimeSource time) {
    return ActorSystem.create(
        "backlog",
        settings ->
            settings
                .withStore(database.store())
                .withTypes(type)
                .withTimeSource(time)
                .withAskTimeout(PATIENCE)
                .withShutdownTimeout(Duration.ofSeconds(3)));
  }

  private static void askAll(
      ActorSystem system,
      ActorType<Message> type,
      int count,
      Request<Message, Long> request,
      long expected)
      throws InterruptedException {
    var room = new Semaphore(AT_ONCE);
    var failure = new CompletableFuture<Throwable>();
    for (int i = 0; i < count; i++) {
      room.acquire();
      var _ =
          system
              .actor(type, "actor-" + i)
              .askAsync(request)
              .thenAccept(changes -> expect(expected, changes))
              .whenComplete((_, why) -> {
                if (why != null) {
                  failure.complete(why);
                }
                room.release();
              });
    }
    room.acquire(AT_ONCE);
    if (failure.isDone()) {
      throw new IllegalStateException("an ask has failed", failure.join());
    }
  }

  private static void expect(long expected, long changes) {
    if (changes != expected) {
      throw new IllegalStateException("an actor has " + changes + " changes, not " + expected);
    }
  }

  /// Changes another actor again and again. {@return the longest time for that, in milliseconds}
  private static double watch(
      ActorSystem system, ActorType<Message> type, CompletableFuture<Boolean> done) {
    long longest = 0;
    for (long i = 0; !done.isDone(); i++) {
      long begin = System.nanoTime();
      expect(i, system.actor(type, "other").ask(new Message.Change()));
      longest = Math.max(longest, System.nanoTime() - begin);
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    return longest / 1e6;
  }
}
