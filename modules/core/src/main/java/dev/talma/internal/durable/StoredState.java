package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The state of a durable actor, and the decision when a step has to write it.
///
/// *Threading*: only the actor.
final class StoredState {
  /// A step that changes nothing renews the expiry after this part of it has passed.
  private static final int RENEWALS = 100;

  private final ActorType<?> type;

  /// The state after the last step; null if there is none.
  private @Nullable Object state;

  /// Whether the store lacks `state`, and has to get it before an output can show it.
  private boolean isMissing;

  /// Whether the state was deleted, and has not changed since.
  private boolean isDeleted;

  /// When the state was last written; null if it was only loaded.
  private @Nullable Instant written;

  /// The state with which the behaviour would begin if there were no stored state.
  private @Nullable Object initial;

  /// The state that the behaviour had at the end of the last step.
  private @Nullable Object sampled;

  /// The argument of the last `save` in the present step; null if there was none.
  private @Nullable Object saved;

  private boolean deletes;

  /// Whether a state was loaded, and the program has not looked at it.
  private boolean isUnread;

  StoredState(ActorType<?> type, @Nullable Object loaded) {
    this.type = type;
    this.state = loaded;
    this.isUnread = loaded != null;
  }

  boolean isUnread() {
    return isUnread;
  }

  Optional<Object> get() {
    isUnread = false;
    return Optional.ofNullable(saved != null || deletes ? saved : state);
  }

  void save(Object value) {
    saved = checked(value);
    deletes = false;
  }

  void delete() {
    isUnread = false;
    saved = null;
    deletes = true;
  }

  /// Called when a behaviour has made its initial state, and has not yet read the stored state.
  void beginsWith(Object value) {
    initial = value;
    sampled = state == null ? value : state;
    if (state == null) {
      state = value;
      isMissing = !type.hasConstantInitialState();
    }
  }

  private Object checked(Object value) {
    Class<?> expected = type.state().orElseThrow();
    if (expected.isInstance(value)) {
      return value;
    }
    String advice =
        value.getClass().getName().equals("dev.talma.otp.StateAndData")
            ? "for a GenStateMachine, write withGenericState(StateAndData.class, State.class, Data.class)"
            : "name its class in withState, or save another value";
    throw new IllegalArgumentException(
        "The type \"%s\" stores states of %s, and this is a %s; %s"
            .formatted(type.name(), expected.getName(), value.getClass().getName(), advice));
  }

  /// Whether the behaviour has the state of the last step. If not, a handler has saved a state, has
  /// stored it at an ask, and has crashed afterwards.
  boolean agreesWith(Object present) {
    return present == state;
  }

  /// Puts the new state into a step that ends. {@return whether the state has changed}
  ///
  /// @param present the state of the behaviour; null if there is none
  /// @param isComplete false if the actor is in the middle of a message. A behaviour gets its next
  ///   state only afterwards, so a saved state is newer
  /// @throws IllegalArgumentException if the state has the wrong class; nothing has changed then
  boolean endStep(Step step, @Nullable Object present, boolean isComplete) {
    boolean isSaved = saved != null;
    Object next = saved;
    if (present != null && (isComplete || present != sampled)) {
      next = checked(present);
      sampled = present;
    }
    boolean changes = deletes || (next != null && (next != state || isSaved));
    if (changes) {
      // A handler that goes on with the deleted state, or with a constant one, shows nothing new.
      isMissing =
          deletes
              && next != null
              && next != state
              && !next.equals(initial)
              && !type.hasConstantInitialState();
      isDeleted = deletes;
      state = next;
      step.state = deletes ? Step.DELETED : next;
    }
    discardStep();
    return changes;
  }

  /// Adds the unchanged state to a step, if the step can show a state that the store lacks, or that
  /// may have expired there.
  void secure(Step step, TimeSource time) {
    Optional<Duration> expiry = type.stateExpiry();
    if (step.state == null && state != null && (step.hasChange() || !step.outputs.isEmpty())) {
      boolean isInitial = state == initial && type.hasConstantInitialState();
      if (isMissing
          || (expiry.isPresent()
              && !isDeleted
              && !isInitial
              && (step.hasChange() || isOld(expiry.get(), time)))) {
        step.state = state;
      }
    }
    if (step.state != null && step.state != Step.DELETED) {
      isMissing = false;
      isDeleted = false;
      written = expiry.isPresent() ? time.now() : null;
    }
  }

  private boolean isOld(Duration expiry, TimeSource time) {
    return written == null
        || Duration.between(written, time.now()).compareTo(expiry.dividedBy(RENEWALS)) > 0;
  }

  /// Called before a restart. The next run must not find a state that was deleted.
  void endRun() {
    if (isDeleted) {
      state = null;
      isMissing = false;
    }
  }

  void discardStep() {
    saved = null;
    deletes = false;
  }
}
