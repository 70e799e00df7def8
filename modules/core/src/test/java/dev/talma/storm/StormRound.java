package dev.talma.storm;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ActorSystem;
import dev.talma.SystemSettings;
import dev.talma.observation.SystemEvent;
import dev.talma.plumbing.Held;
import java.time.Duration;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// The state of one round: a system, its actors, and all objects that the random calls have
/// created.
final class StormRound {
  static final int PLACES = 20;

  final ActorSystem system;
  final SentCounter sent = new SentCounter();
  final ActorRef<SystemEvent> listener;
  final @Nullable ActorSystem[] others = new ActorSystem[100_000];
  final AtomicInteger nextOther = new AtomicInteger();
  final Queue<ActorScope> scopes = new ConcurrentLinkedQueue<>();
  final Queue<Held<Job>> held = new ConcurrentLinkedQueue<>();

  /// Threads that have recently run the code of an actor. [Storm] interrupts these threads.
  final Queue<Thread> interrupts = new ArrayBlockingQueue<>(PLACES);

  private final AtomicReferenceArray<ActorRef<Job>> places = new AtomicReferenceArray<>(PLACES);

  /// True at the end of the round: the round throws no more errors, and the actors only reply to
  /// requests.
  volatile boolean over;

  private final AtomicLong seeds;

  /// @param calm another system, in which no errors are thrown
  StormRound(ActorSystem calm, long seed) {
    seeds = new AtomicLong(seed);
    system = ActorSystem.create("storm", StormRound::patience);
    listener = calm.spawn(Actor.handler(() -> (event, ctx) -> {}));
    for (int place = 0; place < PLACES; place++) {
      places.set(place, system.spawn(FaultyActor.actor(this, place)));
    }
  }

  static SystemSettings patience(SystemSettings settings) {
    return settings
        .withAskTimeout(Duration.ofMillis(100))
        .withStopTimeout(Duration.ofMillis(100))
        .withShutdownTimeout(Duration.ofSeconds(1));
  }

  /// {@return a new random generator}
  SplittableRandom random() {
    return new SplittableRandom(seeds.addAndGet(0x9E37_79B9_7F4A_7C15L));
  }

  ActorRef<Job> at(int place) {
    return places.get(place);
  }

  void put(int place, ActorRef<Job> ref) {
    places.set(place, ref);
  }
}
