package dev.talma.actors.paths;

import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.ExitReason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// One thing that an actor has set up. The test *fires* it: for example, it ends the monitored peer. A tie
/// that still works then *delivers*.
final class Tie {
  /// The delay of a timer.
  static final Duration DELAY = Duration.ofSeconds(20);

  final TieCell cell;
  final int number;

  /// The number of the actor's run that has set up this tie.
  final int run;

  /// Names the peer, the topic or the lock of this tie.
  final String name;

  /// What the actor does for a [TieMessage.Fire].
  volatile Consumer<Context<TieMessage>> inActor = _ -> {};

  /// The actor calls this after the delivery, for a tie that does not end by itself.
  volatile Cancellable end = () -> {};

  private final CompletableFuture<Void> fired = new CompletableFuture<>();
  private volatile boolean hasDelivered;

  Tie(TieCell cell, int number, int run) {
    this.cell = cell;
    this.number = number;
    this.run = run;
    this.name = cell.name + "-" + number;
  }

  TieMessage message() {
    return new TieMessage.Delivered(number);
  }

  /// The clock fires all timers at once, so the timer of a first round must not wait for that.
  Duration delay() {
    return number == 0 && cell.origin.hasFirstRound() ? Duration.ZERO : DELAY;
  }

  ActorRef<TieMessage> peer(Context<?> ctx) {
    return ctx.system().actor(cell.systems().peers, name);
  }

  /// All asks of a cell have one target, because only that makes them a poll.
  ActorRef<TieMessage> askedPeer(Context<?> ctx) {
    return cell.ties.getFirst().peer(ctx);
  }

  void onFire(Runnable action) {
    var _ = fired.thenRun(action);
  }

  void onFireInActor(Consumer<Context<TieMessage>> action) {
    inActor = action;
    onFire(() -> cell.actor().send(new TieMessage.Fire(number)));
  }

  void onFireStopPeer() {
    onFire(() -> cell.system().actor(cell.systems().peers, name).send(new TieMessage.Fire(number)));
  }

  boolean isEndOfPeer(ExitReason reason) {
    return reason.equals(ExitReason.shutdown(name));
  }

  void fire() {
    fired.complete(null);
  }

  void deliverIf(boolean works) {
    if (works) {
      hasDelivered = true;
    }
  }

  boolean hasDelivered() {
    return hasDelivered;
  }
}
