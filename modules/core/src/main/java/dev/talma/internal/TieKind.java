package dev.talma.internal;

import java.util.List;
import java.util.Locale;

/// The table of ties: what a move, a restart, a rejection, an idle timeout and a shutdown do with each
/// kind of [Tie]. A cell describes a tie that a message has set up. [Tie] has the rule for other origins.
///
/// A rejection reports the first row that it loses. A run ends its ties from the last row to the first,
/// so a caller learns of the end last.
enum TieKind {
  DEFERRED_REPLY(Move.FAILS, Restart.ENDS, Rejection.LOST, Idle.AWAKE, Close.ENDS),
  /// The deferred requests through which the readers of a stream notice its end. They subscribe again.
  READERS(Move.IGNORED, Restart.ENDS, Rejection.LOST, Idle.AWAKE, Close.ENDS),
  ASYNC_WORK(Move.WAITS, Restart.ENDS, Rejection.LOST, Idle.AWAKE, Close.TASK),
  CHILD(Move.REPORTED, Restart.ENDS, Rejection.LOST, Idle.AWAKE_FOR_NOW, Close.ENDS),
  MONITOR(Move.REFUSED, Restart.ENDS, Rejection.RESTORED, Idle.AWAKE, Close.ENDS),
  TIMER(Move.REFUSED, Restart.ENDS, Rejection.RESTORED, Idle.AWAKE, Close.ENDS),
  /// To events or to a stream, or one that a library has made.
  SUBSCRIPTION(Move.REFUSED, Restart.ENDS, Rejection.RESTORED, Idle.PINNED, Close.ENDS),
  /// The child through which the actor has subscribed to a topic.
  TOPIC_SUBSCRIPTION(
      Move.REFUSED, Restart.ENDS, Rejection.RESTORED, Idle.AWAKE_FOR_NOW, Close.ENDS),
  ADAPTER(Move.REFUSED, Restart.ENDS, Rejection.RESTORED, Idle.AWAKE, Close.ENDS),
  /// By `ctx.ask` or `ctx.askAll`.
  ASK(Move.WAITS, Restart.ENDS, Rejection.LOST, Idle.AWAKE, Close.WAITS),
  KEYED_TIMER(Move.MOVES, Restart.ENDS, Rejection.KEPT, Idle.AWAKE, Close.ENDS),
  LINK(Move.REFUSED, Restart.KEPT, Rejection.KEPT, Idle.AWAKE_FOR_NOW, Close.ENDS),
  /// The asks by `askAsync`, of an actor that can end when it is idle.
  FUTURE(Move.IGNORED, Restart.KEPT, Rejection.KEPT, Idle.AWAKE_FOR_NOW, Close.ENDS),
  LOCK(Move.ENDS, Restart.ENDS, Rejection.ENDS, Idle.PINNED, Close.ENDS),
  /// See [dev.talma.plumbing.BehaviourContext#ofRun].
  LIBRARY_OBJECT(Move.ENDS, Restart.ENDS, Rejection.ENDS, Idle.PINNED, Close.ENDS),
  /// A child that Talma has started for another tie, such as the worker of a `ctx.async`.
  HELPER(Move.ENDS, Restart.ENDS, Rejection.ENDS, Idle.AWAKE_FOR_NOW, Close.ENDS);

  enum Move {
    /// The successor gets the tie. Only a timer has a form that can be sent.
    MOVES,
    /// The [move waits][HandoffDelay] until the tie is over.
    WAITS,
    /// The tie ends, so its call is [refused][HandoffRestoreCheck], unless the actor has `onRestore`.
    REFUSED,
    /// The tie ends. It is [reported][HandoffUnmovableChecks] if it outlasts its message, unless the actor
    /// has `onRestore`.
    REPORTED,
    /// The tie ends, and that is no loss.
    ENDS,
    /// The initialization code of the successor sets the tie up again. No row has this value.
    SET_UP_AGAIN,
    /// A caller gets a failure, so nothing is set up again. The tie is reported if it outlasts all work for which a move waits.
    FAILS,
    /// The tie does not even make the successor start before its first message, as all above but [#FAILS] do.
    IGNORED
  }

  /// What the restart after a crash does.
  enum Restart {
    ENDS,
    KEPT
  }

  /// What a [RejectionRestart] does.
  enum Rejection {
    KEPT,
    /// The tie ends, and that is no loss.
    ENDS,
    /// As [#LOST], unless the actor has `onRestore`.
    RESTORED,
    /// The tie ends, so the rejection counts as a crash.
    LOST
  }

  /// What the tie means for [NamedActorPassivation].
  enum Idle {
    /// The actor is neither passivated nor evicted.
    AWAKE,
    /// As [#AWAKE], but the tie can end without waking the actor. So an eviction has to ask each time.
    AWAKE_FOR_NOW,
    /// The actor is not evicted, but its idle timeout ends it.
    PINNED
  }

  /// Whether the tie is [ShutdownAcceptedWork].
  enum Close {
    /// The tie ends with its actor.
    ENDS,
    /// The shutdown waits for the tie, as for a receive with a timeout.
    WAITS,
    /// The shutdown waits for the tie's worker, and throws if it has to kill that worker.
    TASK,
    /// The shutdown waits for the worker as for late work. No row has this value.
    LATE_TASK
  }

  static final List<TieKind> ALL = List.of(values());

  final Move move;
  final Restart restart;
  final Rejection rejection;
  final Idle idle;
  final Close close;

  TieKind(Move move, Restart restart, Rejection rejection, Idle idle, Close close) {
    this.move = move;
    this.restart = restart;
    this.rejection = rejection;
    this.idle = idle;
    this.close = close;
  }

  /// {@return how an error names such a tie}
  String what() {
    return switch (this) {
      case READERS -> "the readers of its stream";
      case ASYNC_WORK -> "the work of a ctx.async";
      case TIMER -> "a timer without a key";
      case TOPIC_SUBSCRIPTION -> SUBSCRIPTION.what();
      case ASK -> "the outcome of a ctx.ask";
      default ->
          (name().matches("[AEIOU].*") ? "an " : "a ")
              + name().toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }

  /// {@return the tie that a move would lose, and what the program can do about that}
  String lossWithRemedy() {
    return what()
        + switch (this) {
          case DEFERRED_REPLY ->
              ". Its ask fails at a move. A move waits for ctx.ask, ctx.askAll and ctx.async, so reply when their result comes. Otherwise let the caller repeat the request, or put the request on hold with a Stash";
          case CHILD -> ". Keep in the state what it is for, and create it again in ctx.onRestore";
          case MONITOR ->
              ". Keep the other actor's reference in the state, and monitor it again in ctx.onRestore; a durable state can keep only named actors. If the other actor only gets events from this one, let it call ActorStream.subscribe(ctx, ...) instead, which needs no monitor here";
          default -> ". Keep in the state what it is for, and set it up again in ctx.onRestore";
        };
  }
}
