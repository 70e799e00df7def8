package dev.talma.storm;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.observation.SystemEvent;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Makes random calls of the public API, from an actor or from another thread.
final class RandomCalls {
  private static final int OF_ANYBODY = 20;
  private static final int OF_ACTORS = 16;
  private static final int LIVE_AT_MOST = 200;
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final StormRound round;
  private final SplittableRandom random;
  private final @Nullable Context<Job> ctx;

  /// @param ctx the context of the calling actor; null on another thread
  RandomCalls(StormRound round, SplittableRandom random, @Nullable Context<Job> ctx) {
    this.round = round;
    this.random = random;
    this.ctx = ctx;
  }

  /// Makes one random call. Catches exceptions, but not errors.
  void any() {
    if (round.over) {
      return;
    }
    try {
      if (ctx != null && random.nextInt(3) > 0) {
        ofActor(ctx, random.nextInt(OF_ACTORS));
      } else {
        ofAnybody(random.nextInt(OF_ANYBODY));
      }
    } catch (RuntimeException refused) {
      Thread.onSpinWait();
    }
  }

  private Job job() {
    return new Job(random.nextInt(Integer.MAX_VALUE));
  }

  /// Throws an exception if the system has too many actors. Actors start other actors, so without a
  /// limit the number of actors would grow.
  private void requireFew() {
    if (round.system.counters().live() > LIVE_AT_MOST) {
      throw new IllegalStateException("enough");
    }
  }

  private ActorRef<Job> target() {
    return round.at(random.nextInt(StormRound.PLACES));
  }

  private Actor<Job> actor() {
    requireFew();
    return FaultyActor.actor(round, random.nextInt(StormRound.PLACES));
  }

  /// {@return an actor that may pass its crashes to its owner}
  private Actor<Job> child() {
    requireFew();
    return FaultyActor.actor(round, random.nextInt(2 * StormRound.PLACES));
  }

  private void ofAnybody(int which) {
    ActorSystem system = round.system;
    switch (which) {
      case 0, 1, 2, 3 -> {
        round.sent.begun.incrementAndGet();
        target().send(job());
        round.sent.accepted.incrementAndGet();
      }
      case 4 -> {
        round.sent.begun.incrementAndGet();
        if (target().trySend(job())) {
          round.sent.accepted.incrementAndGet();
        }
      }
      case 5 -> {
        round.sent.begun.incrementAndGet();
        var _ = target().ask(job(), MOMENT);
      }
      case 6, 7 -> {
        round.sent.begun.incrementAndGet();
        var _ = target().askAsync(job(), Duration.ofMillis(random.nextInt(1, 100)));
      }
      case 8 -> round.put(random.nextInt(StormRound.PLACES), system.spawn(actor()));
      case 9 -> {
        int place = random.nextInt(StormRound.PLACES);
        round.put(place, system.spawn("at-" + place, actor()));
      }
      case 10 -> target().stop();
      case 11 -> target().kill();
      case 12 -> {
        int place = random.nextInt(StormRound.PLACES);
        var type = ActorType.of("type-" + place, Job.class, () -> FaultyActor.actor(round, place));
        round.put(place, system.actor(type, "one"));
      }
      case 13 -> {
        var subscription = system.subscribe(SystemEvent.class, round.listener);
        if (random.nextBoolean()) {
          subscription.cancel();
        }
      }
      case 14 -> {
        var _ = system.snapshot();
      }
      case 15 -> {
        var _ = system.counters();
      }
      case 16 -> {
        var _ = system.find("/at-" + random.nextInt(StormRound.PLACES));
      }
      case 17 -> inScope(system.scope());
      case 18 -> inSystem();
      default -> {
        var _ = system.onEvent(SystemEvent.Crashed.class, _ -> RandomErrors.any(random));
      }
    }
  }

  private void inScope(ActorScope scope) {
    round.scopes.add(scope);
    round.put(random.nextInt(StormRound.PLACES), scope.spawn(actor()));
    if (ctx == null && random.nextInt(4) == 0) {
      scope.close();
    }
  }

  private void inSystem() {
    if (random.nextInt(4) > 0) {
      return; // the start of a system takes long
    }
    int slot = round.nextOther.getAndIncrement();
    round.others[slot] =
        ActorSystem.create("other", StormRound::patience); // needs no further stack
    ActorSystem other = round.others[slot];
    var _ = other.spawn(Actor.<Job>handler(() -> (message, its) -> its.reply(message, "yes")));
    if (random.nextBoolean()) {
      other.close();
    }
  }

  private void ofActor(Context<Job> mine, int which) {
    switch (which) {
      case 0 -> {
        var _ = mine.spawn(child());
      }
      case 1 -> {
        var _ = mine.spawnLinked(child());
      }
      case 2 -> {
        var _ = mine.spawnMonitored(child(), _ -> news());
      }
      case 3 -> {
        var _ = mine.async(() -> answer(), _ -> news());
      }
      case 4 -> mine.link(target());
      case 5 -> mine.unlink(target());
      case 6 -> {
        var _ = mine.monitor(target(), _ -> news());
      }
      case 7 -> {
        var _ = mine.schedule(job(), Duration.ofMillis(random.nextInt(20)));
      }
      case 8 -> {
        var timer = mine.scheduleEvery(job(), Duration.ofMillis(random.nextInt(10, 50)));
        if (random.nextBoolean()) {
          timer.cancel();
        }
      }
      case 9 -> mine.trapExits(_ -> news());
      case 10 -> BehaviourContext.of(mine).onSignal(_ -> any());
      case 11 -> {
        Held<Job> held = BehaviourContext.of(mine).hold();
        round.held.add(held);
      }
      case 12 -> {
        Optional<Held<Job>> held = Optional.ofNullable(round.held.poll());
        held.ifPresent(Held::redeliver);
      }
      case 13 -> inScope(mine.scope());
      case 14 -> mine.stopNow();
      default -> {
        var _ = mine.children();
      }
    }
  }

  private String answer() {
    any();
    return "done";
  }

  /// Turns the end of a monitored actor into a message.
  private Job news() {
    int dice = round.over ? 2 : random.nextInt(16);
    if (dice == 0) {
      RandomErrors.any(random);
    } else if (dice == 1) {
      new StackOverflows(this, random).go();
    }
    return job();
  }
}
