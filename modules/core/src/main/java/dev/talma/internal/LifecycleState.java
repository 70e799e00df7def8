package dev.talma.internal;

import dev.talma.ExitReason;
import dev.talma.internal.named.MessagesForSuccessor;
import org.jspecify.annotations.Nullable;

/// The state machine of an actor's life cycle: its stage, and the strongest *order* that another
/// thread has given it: to stop, to move to another node, or to die. An actor holds this value in
/// one volatile field. Each transition method returns the new value, or the same value if nothing
/// changes. The package documentation has a picture of the stages.
///
/// *Invariant*: the stage only advances, in the order of [Stage], except that a restart leads from
/// `RESTARTING` back to `RUNNING`. No transition changes a state whose stage is `ENDED`.
///
/// *Threading*: immutable. [ActorCell] replaces the value by compare-and-set.
///
/// @param stage the actor's stage in its life cycle
/// @param order what another thread has told the actor to do; a kill replaces a move, and a move
///   replaces a stop; null if no thread has told the actor anything
/// @param reason why the actor ends, from [Stage#ENDING] on
/// @param delay the wait before the next run, while the stage is [Stage#RESTARTING]
/// @param forSuccessor the messages that a named actor passes to the next actor with the same name
record LifecycleState(
    Stage stage,
    @Nullable Order order,
    @Nullable ExitReason reason,
    @Nullable RestartDelay delay,
    @Nullable MessagesForSuccessor forSuccessor) {

  /// The state of a running actor that no other thread has told to stop, move or die. All these
  /// actors share this value.
  static final LifecycleState RUNNING = new LifecycleState(Stage.RUNNING, null, null, null, null);

  /// The stages in the life of an actor.
  enum Stage {
    /// The actor has started, and takes messages.
    RUNNING,
    /// The actor has crashed and waits for its restart.
    RESTARTING,
    /// The actor takes no message any more. The children of the actor stop, and its clean-up runs.
    ENDING,
    /// The actor was killed, but its thread is still in the user's code. The runtime ends the actor
    /// without that thread. The thread notices the end of its actor when the user's code next calls
    /// the runtime.
    GIVEN_UP,
    /// The actor has ended, and its name is free.
    ENDED
  }

  /// What another thread has told the actor to do.
  sealed interface Order {
    /// {@return the exit reason of an actor that follows this order}
    ExitReason reason();

    /// The actor has to stop. The stop signal waits in the mailbox behind earlier messages.
    ///
    /// @param reason the reason of the first call of `stop`
    record Stop(ExitReason reason) implements Order {}

    /// The actor has to end after its current message, and continues on another node.
    ///
    /// @param move gets the messages and the state of the actor
    record Move(Handoff move) implements Order {
      @Override
      public ExitReason reason() {
        return move.reason();
      }
    }

    /// The actor has to end at once.
    enum Kill implements Order {
      NOW;

      @Override
      public ExitReason reason() {
        return ExitReason.killed();
      }
    }
  }

  /// {@return the state after a call of `stop`} If another thread has already told the actor to
  /// stop, move or die, this call changes nothing.
  LifecycleState stop(ExitReason why) {
    return order == null && stage.compareTo(Stage.ENDING) < 0 ? with(new Order.Stop(why)) : this;
  }

  /// {@return the state after the cluster has told the actor to move to another node} If the actor
  /// was killed, or is already moving or ending, nothing changes.
  LifecycleState orderMove(Handoff move) {
    return order instanceof Order.Kill
            || order instanceof Order.Move
            || stage.compareTo(Stage.ENDING) >= 0
        ? this
        : with(new Order.Move(move));
  }

  /// {@return the state of an actor that ends by itself before its move has begun} A stop replaces
  /// the order to move. This is the only transition that weakens an order.
  LifecycleState stopInsteadOfMove(ExitReason why) {
    return move() != null && !isEnding() ? with(new Order.Stop(why)) : this;
  }

  /// {@return the state after a kill}
  LifecycleState kill() {
    return order instanceof Order.Kill || stage == Stage.ENDED ? this : with(Order.Kill.NOW);
  }

  /// {@return the state after a crash, while the actor waits for its next run} If another thread
  /// has told the actor to stop, move or die, nothing changes.
  LifecycleState restartAfter(RestartDelay wait) {
    return order == null && stage == Stage.RUNNING
        ? new LifecycleState(Stage.RESTARTING, null, null, wait, null)
        : this;
  }

  /// {@return the state at the beginning of the actor's next run} If another thread has told the
  /// actor to stop, move or die, nothing changes.
  LifecycleState runAgain() {
    return order == null && stage == Stage.RESTARTING ? RUNNING : this;
  }

  /// {@return the state when the actor begins to end, and takes no more messages}
  ///
  /// @param to gets the messages of the actor; null if they become dead letters
  LifecycleState beginEnding(ExitReason why, @Nullable MessagesForSuccessor to) {
    return stage.compareTo(Stage.ENDING) < 0
        ? new LifecycleState(Stage.ENDING, order, why, null, to)
        : this;
  }

  /// {@return the state of a killed actor that the runtime ends although its thread is still in the
  /// user's code}
  LifecycleState giveUp() {
    return isKilled() && stage.compareTo(Stage.GIVEN_UP) < 0
        ? new LifecycleState(Stage.GIVEN_UP, order, ExitReason.killed(), null, forSuccessor)
        : this;
  }

  /// {@return the state after the actor has ended} If the actor has already passed the stage `by`,
  /// nothing changes. So if the runtime has ended a killed actor without waiting for its thread,
  /// this thread cannot end the actor a second time.
  ///
  /// @param by the last stage from which the caller may end the actor
  LifecycleState finishEnding(ExitReason why, Stage by) {
    return stage.compareTo(by) <= 0
        ? new LifecycleState(Stage.ENDED, order, why, null, forSuccessor)
        : this;
  }

  private LifecycleState with(Order given) {
    return new LifecycleState(stage, given, reason, delay, forSuccessor);
  }

  // --- queries

  boolean isKilled() {
    return order instanceof Order.Kill;
  }

  /// {@return the move of this actor to another node; null if it does not move}
  @Nullable Handoff move() {
    return order instanceof Order.Move(Handoff move) ? move : null;
  }

  /// Whether another actor gets the messages that come after the mailbox has closed.
  boolean hasSuccessor() {
    return forSuccessor != null || order instanceof Order.Move;
  }

  /// {@return why the actor ends, as far as that is known now; null if it is not ending}
  @Nullable ExitReason endingReason() {
    return stage == Stage.ENDING && isKilled() ? ExitReason.killed() : reason;
  }

  /// Whether the actor takes no more messages: it is ending, or has already ended.
  boolean isEnding() {
    return stage.compareTo(Stage.ENDING) >= 0;
  }

  boolean hasEnded() {
    return stage == Stage.ENDED;
  }
}
