package dev.talma.storm;

import dev.talma.Actor;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Overflow;
import dev.talma.Restart;
import dev.talma.Selection;
import dev.talma.Supervision;
import dev.talma.plumbing.BehaviourContext;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

/// An actor whose code throws errors and overflows the stack, in its factory and in each of its
/// methods.
final class FaultyActor implements Handler<Job> {
  private static final int CAPACITY = 16;
  private static final Backoff QUICK = Backoff.between(Duration.ZERO, Duration.ofMillis(3));

  private final StormRound round;
  private final SplittableRandom random;

  private FaultyActor(StormRound round) {
    this.round = round;
    this.random = round.random();
    trouble(32, new RandomCalls(round, random, null));
  }

  static Actor<Job> actor(StormRound round, int place) {
    Actor<Job> plain =
        place % 2 == 0
            ? Actor.handler(() -> new FaultyActor(round))
            : (mailbox, ctx) -> {
              FaultyActor victim = new FaultyActor(round);
              victim.init(ctx);
              for (Job job : mailbox) {
                victim.handle(job, ctx);
                if (job.dice() % 8 == 0) {
                  var _ = mailbox.receive(next -> victim.choose(next, ctx), Duration.ZERO);
                }
              }
              victim.terminate(ExitReason.normal(), ctx);
            };
    Actor<Job> supervised = plain.supervised(supervision(place));
    return overflow(place)
        .map(overflow -> supervised.bounded(CAPACITY, overflow))
        .orElse(supervised);
  }

  private static Supervision supervision(int place) {
    return switch (place / 2 % 4) {
      case 0 -> Supervision.stop();
      case 1 -> place < StormRound.PLACES ? Restart.upTo(3).backoff(QUICK) : Supervision.escalate();
      default -> Restart.always().backoff(QUICK);
    };
  }

  private static Optional<Overflow> overflow(int place) {
    return switch (place % 5) {
      case 0 -> Optional.of(Overflow.REJECT);
      case 1 -> Optional.of(Overflow.DROP_OLDEST);
      default -> Optional.empty();
    };
  }

  private void trouble(int seldom, RandomCalls calls) {
    if (round.over) {
      return;
    }
    round.interrupts.offer(Thread.currentThread());
    int dice = random.nextInt(4 * seldom);
    if (dice == 0) {
      RandomErrors.any(random);
    } else if (dice <= 2) {
      new StackOverflows(calls, random).go();
    }
  }

  private Selection<Job> choose(Job job, Context<Job> ctx) {
    trouble(8, new RandomCalls(round, random, ctx));
    return random.nextBoolean() ? Selection.take(job) : Selection.skip();
  }

  @Override
  public void init(Context<Job> ctx) {
    trouble(32, new RandomCalls(round, random, ctx));
  }

  @Override
  public void handle(Job job, Context<Job> ctx) {
    RandomCalls calls = new RandomCalls(round, random, ctx);
    if (random.nextInt(4) == 0) {
      calls.any();
    }
    trouble(8, calls);
    if (BehaviourContext.of(ctx).isReplyWanted()) {
      ctx.reply(job, "yes");
    }
  }

  @Override
  public void terminate(ExitReason reason, Context<Job> ctx) {
    trouble(16, new RandomCalls(round, random, ctx));
  }
}
