package dev.talma.internal;

import dev.talma.ActorRef;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What one named actor records only for its handoffs and trial moves. Most actors never need this
/// object, so [ActorResources#handoff()] creates it on demand.
///
/// *Threading*: only the actor, with two exceptions. The spawning thread sets [#isOnTrial]. While
/// the actor waits for a permit, any thread may call [#hasWorkers()]: see
/// [HandoffDelay#staysForPermit].
final class HandoffBookkeeping {

  // --- the work of `ctx.async`: see [HandoffAsyncWork]

  /// The running workers that messages have started; null until the first one. A handoff waits for
  /// them.
  private @Nullable Set<ActorRef<?>> workers;

  /// A `ctx.async` of the initialization code, or its repetition.
  private record AsyncPoll(ActorRef<?> worker, Class<?> code) {}

  /// The poll that has ended last; null if there is none.
  private @Nullable AsyncPoll lastPoll;

  /// As [#lastPoll], for the work of a server's first events.
  private @Nullable AsyncPoll lastOfFirstEvents;

  // --- the old node: reasons to start the successor at once

  /// Whether the handoff has stopped children of the actor.
  boolean hadChildren;

  /// Whether the handoff has replaced a restart. The crash has ended all timers and subscriptions,
  /// so only the next start can show whether the actor has any.
  boolean wasRestarting;

  // --- the new node

  /// The timers that ran when the first moved timer came, by their
  /// [keys][dev.talma.internal.named.TimerKeyEncoder]; null before.
  @Nullable Map<String, Timer> keysOfInitialization;

  // --- trial moves: see [HandoffSimulatorForTests]

  /// Set before the actor starts, and never changed. So any thread may read it.
  boolean isOnTrial;

  /// Whether this run has had a message that the actor has not caused itself.
  boolean hasHadMessage;

  /// When the last trial move has stopped the timers, in nanoseconds of the system's time source.
  long trialMovedAt;

  Set<ActorRef<?>> workers() {
    if (workers == null) {
      workers = new HashSet<>(4);
    }
    return workers;
  }

  boolean hasWorkers() {
    return workers != null && !workers.isEmpty();
  }

  void onPollEnded(ActorRef<?> worker, Class<?> code) {
    lastPoll = new AsyncPoll(worker, code);
  }

  /// Whether a message is the result of a poll with this code.
  boolean repeatsPoll(@Nullable Envelope message, Class<?> code) {
    return repeats(lastPoll, message, code);
  }

  void onWorkOfFirstEventsEnded(ActorRef<?> worker, Class<?> code) {
    lastOfFirstEvents = new AsyncPoll(worker, code);
  }

  /// Whether a message is the result of work with this code, which the first events have begun.
  boolean repeatsWorkOfFirstEvents(@Nullable Envelope message, Class<?> code) {
    return repeats(lastOfFirstEvents, message, code);
  }

  private static boolean repeats(
      @Nullable AsyncPoll last, @Nullable Envelope message, Class<?> code) {
    return last != null
        && message instanceof MessageFromRuntime
        && message.sender == last.worker
        && code == last.code;
  }

  /// Forgets what belongs to the run that has ended.
  void endRun() {
    workers = null;
    hasHadMessage = false;
  }
}
