package dev.talma.internal;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What one named actor records only for its handoffs and trial moves. Most actors never need this
/// object, so [ActorResources#handoff()] creates it on demand.
///
/// *Threading*: only the actor. The spawning thread sets [#isOnTrial].
final class HandoffBookkeeping {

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
}
