package dev.talma.actors.paths;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.ReplyTo;
import dev.talma.TaskResult;
import dev.talma.actors.paths.TieMessage.Failed;
import dev.talma.actors.paths.TieMessage.Question;
import dev.talma.actors.paths.TieMessage.SetUp;
import dev.talma.actors.paths.TieMessage.Watch;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Lease;
import dev.talma.streams.Subscribers;
import dev.talma.streams.Topic;
import dev.talma.testkit.Gate;
import java.util.concurrent.atomic.AtomicBoolean;

/// The things that an actor can set up, and how the test fires each of them.
enum TieKind {
  KEYED_TIMER,
  TIMER,
  MONITOR,
  /// A link of an actor that traps exits.
  LINK,
  /// A link whose exit signal ends the actor.
  FATAL_LINK,
  CHILD,
  /// `Cancellable.endingWithRun`, which the subscriptions to a system's events use, too.
  SUBSCRIPTION,
  TOPIC,
  /// The actor reads a stream.
  STREAM,
  ADAPTER,
  /// `ctx.ask`.
  ASK,
  ASK_ASYNC,
  /// `ctx.async`.
  TASK,
  DEFERRED_REPLY,
  /// Another actor reads the actor's stream.
  READER,
  /// `Subscribers` without a reader.
  LIBRARY_OBJECT,
  LOCK;

  /// Whether the tie is the open request that has set it up. Its reply is the delivery.
  boolean keepsRequest() {
    return this == DEFERRED_REPLY || this == READER;
  }

  /// @param message the current message; a [SetUp] in the initialization code
  void setUp(Tie tie, Context<TieMessage> ctx, TieMessage message) throws InterruptedException {
    switch (this) {
      case KEYED_TIMER -> ctx.timers().start("key", tie.message(), tie.delay());
      case TIMER -> ctx.schedule(tie.message(), tie.delay());
      case MONITOR -> {
        ctx.monitor(
            tie.peer(ctx), down -> tie.isEndOfPeer(down.reason()) ? tie.message() : new Failed());
        tie.onFireStopPeer();
      }
      case LINK, FATAL_LINK -> {
        ctx.link(tie.peer(ctx));
        tie.onFireStopPeer();
      }
      case CHILD -> {
        Actor<Done> code = (mailbox, _) -> tie.deliverIf(mailbox.iterator().hasNext());
        ActorRef<Done> child = ctx.spawn(code);
        tie.onFire(() -> child.send(Done.DONE));
      }
      case SUBSCRIPTION -> {
        var isActive = new AtomicBoolean(true);
        tie.end = Cancellable.endingWithRun(() -> isActive.set(false));
        tie.onFireInActor(self -> {
          if (isActive.get()) {
            self.self().send(tie.message());
          }
        });
      }
      case TOPIC -> tie.end = topic(tie, ctx).subscribe(ctx, news -> news);
      case STREAM ->
          tie.end = topic(tie, ctx).stream().subscribe(ctx, news -> news, _ -> new Failed());
      case ADAPTER -> {
        ActorRef<Done> adapter = ctx.adapt(Done.class, _ -> tie.message());
        tie.onFire(() -> adapter.send(Done.DONE));
      }
      case ASK ->
          ctx.ask(
              tie.askedPeer(ctx), new Question(tie.number), _ -> tie.message(), _ -> new Failed());
      case ASK_ASYNC -> {
        var _ =
            tie.askedPeer(ctx)
                .askAsync(new Question(tie.number))
                .thenRun(() -> tie.deliverIf(true));
      }
      case TASK -> {
        Gate gate = tie.cell.systems().newGate(tie.name);
        ctx.async(
            () -> {
              gate.pass();
              return Done.DONE;
            },
            result -> result instanceof TaskResult.Success ? tie.message() : new Failed());
        tie.onFire(gate::open);
      }
      case DEFERRED_REPLY -> {
        ReplyTo<Done> asker = ctx.deferReply((SetUp) message);
        tie.onFire(() -> asker.reply(Done.DONE));
      }
      case READER -> {
        readers(ctx).add((Watch) message);
        tie.onFireInActor(self -> readers(self).complete());
      }
      case LIBRARY_OBJECT -> {
        Subscribers<?> first = readers(ctx);
        tie.onFireInActor(self -> tie.deliverIf(first.equals(readers(self))));
      }
      case LOCK -> {
        Lease lease = ((Cluster) ctx.system()).lock(tie.name, PathSystems.PATIENCE).orElseThrow();
        tie.end = lease::close;
        tie.onFireInActor(self -> {
          if (lease.isHeld()) {
            self.self().send(tie.message());
          }
        });
      }
    }
  }

  private static Topic<TieMessage> topic(Tie tie, Context<?> ctx) {
    tie.onFire(() -> TieSystems.NEWS.on(tie.cell.system(), tie.name).publish(tie.message()));
    return TieSystems.NEWS.on(ctx.system(), tie.name);
  }

  private static Subscribers<TieMessage> readers(Context<TieMessage> ctx) {
    return Subscribers.of(ctx, Watch.class);
  }
}
