package dev.talma.actors.stress;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Mailbox;
import dev.talma.Supervision;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// An actor of the [Crowd]. A random number in each message decides what the actor does. The actor
/// replies to most messages. After some messages, the actor crashes, stops, asks another actor,
/// defers the reply, forwards the message, or does not reply.
final class CrowdActor implements Handler<Job> {
  private static final int MOST_CHILDREN = 6;
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final Crowd crowd;
  private final MessageTracker tracker;
  private final int place;
  private final Optional<Mailbox<Job>> mailbox;
  private final List<Held<Job>> held = new ArrayList<>();
  private final List<ActorRef<Job>> children = new ArrayList<>();

  private CrowdActor(Crowd crowd, int place, Optional<Mailbox<Job>> mailbox) {
    this.crowd = crowd;
    this.tracker = crowd.tracker;
    this.place = place;
    this.mailbox = mailbox;
  }

  static Actor<Job> actor(Crowd crowd, int place, ActorStyle style) {
    return switch (style) {
      case HANDLER -> Actor.handler(() -> new CrowdActor(crowd, place, Optional.empty()));
      case LOOP ->
          (mailbox, ctx) -> {
            CrowdActor actor = new CrowdActor(crowd, place, Optional.of(mailbox));
            actor.init(ctx);
            for (Job job : mailbox) {
              actor.handle(job, ctx);
            }
          };
    };
  }

  @Override
  public void init(Context<Job> ctx) {
    SplittableRandom random = crowd.random();
    if (random.nextInt(50) == 0) {
      throw new Boom();
    }
    if (place < Crowd.PLACES && Crowd.hasFamily(place)) {
      child(Crowd.ofChildren(), ActorStyle.HANDLER, ctx);
      child(Crowd.ofChildren(), ActorStyle.LOOP, ctx);
      child(
          Supervision.escalate(), random.nextBoolean() ? ActorStyle.LOOP : ActorStyle.HANDLER, ctx);
    }
  }

  private ActorRef<Job> child(Supervision supervision, ActorStyle style, Context<Job> ctx) {
    ActorRef<Job> child =
        ctx.spawn(CrowdActor.actor(crowd, Crowd.NOWHERE, style).supervised(supervision));
    ctx.monitor(child, down -> Job.TICK);
    children.add(child);
    return child;
  }

  @Override
  public void handle(Job job, Context<Job> ctx) {
    if (job.id() == Job.NOTICE) {
      putBack();
    } else if (act(job, new SplittableRandom(job.dice()), ctx)) {
      crowd.ledger.finished(job.id());
    }
  }

  /// {@return whether the message is completely handled}
  private boolean act(Job job, SplittableRandom random, Context<Job> ctx) {
    int dice = random.nextInt(1_000);
    if (dice < 3) {
      throw new Boom();
    } else if (dice < 4) {
      tracker.reply(job, ctx);
      ctx.stopNow();
    } else if (dice < 14) {
      return !hold(job, ctx);
    } else if (dice < 44) {
      sendToChild(random, ctx);
      tracker.reply(job, ctx);
    } else if (dice < 74) {
      passOn(job, random, ctx);
    } else if (dice < 84) {
      Crowd.above(place, random).ifPresent(above -> ask(above, random));
      tracker.reply(job, ctx);
    } else if (dice < 114) {
      askAsync(random);
      tracker.reply(job, ctx);
    } else if (dice < 200) {
      tracker.defer(job, ctx);
    } else if (dice < 210) {
      tracker.fail(job, ctx);
    } else if (dice < 250) {
      takeAnother(ctx);
      tracker.reply(job, ctx);
    } else if (dice < 350) {
      tracker.send(crowd.at(Crowd.target(place, random)), random.nextInt());
      tracker.reply(job, ctx);
    } else if (dice > 400) {
      tracker.reply(job, ctx);
    } // in the remaining cases, the actor does not reply
    return true;
  }

  private boolean hold(Job job, Context<Job> ctx) {
    if (!crowd.ledger.held(job.id())) {
      tracker.reply(job, ctx);
      return false;
    }
    held.add(BehaviourContext.of(ctx).hold());
    ctx.schedule(Job.TICK, MOMENT);
    return true;
  }

  private void putBack() {
    held.forEach(Held::redeliver);
    held.clear();
  }

  private void sendToChild(SplittableRandom random, Context<Job> ctx) {
    if (place == Crowd.NOWHERE) {
      return; // children have no children
    }
    children.removeIf(child -> !child.isAlive());
    if (children.size() < MOST_CHILDREN) {
      child(Crowd.ofChildren(), random.nextBoolean() ? ActorStyle.LOOP : ActorStyle.HANDLER, ctx);
    }
    ActorRef<Job> child = children.get(random.nextInt(children.size()));
    tracker.send(child, random.nextInt());
    tracker.send(child, random.nextInt());
    if (random.nextInt(4) == 0) {
      child.stop();
    }
  }

  private void passOn(Job job, SplittableRandom random, Context<Job> ctx) {
    MessageTracker.Address to;
    if (!children.isEmpty() && random.nextBoolean()) {
      to = new MessageTracker.Address(children.get(random.nextInt(children.size())), false, true);
    } else {
      int target = Crowd.target(place, random);
      to = new MessageTracker.Address(crowd.at(target), Crowd.blocks(target), true);
    }
    if (!tracker.forward(job, to, random.nextInt(), ctx)) {
      tracker.reply(job, ctx);
    }
  }

  /// Asks another actor, except if the mailbox of that actor blocks senders when it is full. If
  /// this actor were killed while it waits for room, the test could not know whether the request
  /// was sent.
  private void ask(int target, SplittableRandom random) {
    if (!Crowd.blocks(target)) {
      tracker.ask(
          new MessageTracker.Address(crowd.at(target), false, true),
          random.nextInt(),
          Duration.ofMillis(random.nextInt(1, 15)));
    }
  }

  private void askAsync(SplittableRandom random) {
    int target = random.nextInt(Crowd.PLACES);
    if (!Crowd.blocks(target)) {
      tracker.askAsync(
          new MessageTracker.Address(crowd.at(target), false, true),
          random.nextInt(),
          Duration.ofMillis(random.nextInt(1, 100)),
          random.nextInt(8) == 0);
    }
  }

  /// Takes a second message before the actor has finished the first message. Only loop actors can
  /// do this. The runtime counts both messages as handled when the loop continues.
  private void takeAnother(Context<Job> ctx) {
    mailbox
        .flatMap(each -> each.poll(Duration.ZERO))
        .ifPresent(other -> {
          if (other.id() == Job.NOTICE) {
            putBack();
          } else {
            tracker.reply(other, ctx);
            crowd.ledger.finished(other.id());
          }
        });
  }
}
