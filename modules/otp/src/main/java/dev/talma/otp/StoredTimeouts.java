package dev.talma.otp;

import dev.talma.Context;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.EnterTimeouts;
import dev.talma.plumbing.StoredTimeout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Keeps the state timeout and the named timeouts of a durable machine as reminders.
///
/// A state timeout names its state, and never comes in another one. For example, a restore hook may
/// replace the state without a transition.
final class StoredTimeouts<M> {
  private final BehaviourContext<M> ctx;

  StoredTimeouts(BehaviourContext<M> ctx) {
    this.ctx = ctx;
  }

  /// @param state the state in which the machine is after the current transition
  @SuppressWarnings("unchecked") // only the server itself sees the message
  void set(TimeoutKey key, Duration time, Object content, Object state) {
    boolean isOfState = key.kind() == TimeoutKey.Kind.STATE;
    var timeout = new StoredTimeout(isOfState, isOfState ? nameOf(state) : key.name(), content);
    ctx.remind(reminderKey(key), time, (M) timeout);
  }

  void cancel(TimeoutKey key) {
    ctx.cancelReminder(reminderKey(key));
  }

  /// {@return when a timeout is due; empty if it is not set}
  Optional<Instant> due(TimeoutKey key, Object state) {
    Optional<? extends Context.Reminder<?>> reminder = ctx.reminder(reminderKey(key));
    return reminder
        .filter(it -> it.message() instanceof StoredTimeout timeout && belongsTo(timeout, state))
        .map(Context.Reminder::due);
  }

  /// Called at a transition, before its enter event, and if that event has set a timeout of zero.
  ///
  /// @param hasEnterEvent whether that event follows
  void onEntering(Object state, boolean hasEnterEvent) {
    ctx.setEnterTimeouts(hasEnterEvent ? new EnterTimeouts(nameOf(state), false, List.of()) : null);
  }

  /// Called when the enter event of a state has set these timeouts.
  void onEntered(Object state, Set<TimeoutKey> keys) {
    List<String> reminders = keys.stream().map(this::reminderKey).toList();
    ctx.setEnterTimeouts(keys.isEmpty() ? null : new EnterTimeouts(nameOf(state), true, reminders));
  }

  /// Called for an enter event that a start repeats. {@return whether an earlier run has set its
  /// timeouts} Unless the store says more, one of them that is still stored shows that.
  boolean onEnteredAgain(Object state, Set<TimeoutKey> keys) {
    Optional<Boolean> known =
        ctx.enterTimeouts()
            .filter(it -> it.state().equals(nameOf(state)))
            .map(EnterTimeouts::areSet);
    if (known.orElse(false)) {
      return true;
    }
    boolean wereSet = known.isEmpty() && keys.stream().anyMatch(it -> due(it, state).isPresent());
    if (wereSet) {
      onEntered(state, keys);
    }
    return wereSet;
  }

  static TimeoutKey keyOf(StoredTimeout timeout) {
    return timeout.isOfState() ? TimeoutKey.STATE : TimeoutKey.named(timeout.name());
  }

  /// Whether a timeout may come in a state. If the state has no constant or class with the stored name
  /// any more, that name was changed, and the timeout comes.
  static boolean belongsTo(StoredTimeout timeout, Object state) {
    return !timeout.isOfState()
        || timeout.name().equals(nameOf(state))
        || !(isOwnName(state) || namesBeside(state).contains(timeout.name()));
  }

  static String nameOf(Object state) {
    if (isOwnName(state)) {
      return state.toString();
    }
    return state instanceof Enum<?> constant ? constant.name() : state.getClass().getSimpleName();
  }

  private static boolean isOwnName(Object state) {
    return state instanceof String || state instanceof Integer || state instanceof Boolean;
  }

  /// {@return the names of the constants of a state's enum, or of the classes of its sealed interfaces}
  private static List<String> namesBeside(Object state) {
    return state instanceof Enum<?> constant
        ? Stream.of(constant.getDeclaringClass().getEnumConstants())
            .map(StoredTimeouts::nameOf)
            .toList()
        : Stream.of(state.getClass().getInterfaces())
            .filter(Class::isSealed)
            .flatMap(it -> Stream.of(it.getPermittedSubclasses()))
            .map(Class::getSimpleName)
            .toList();
  }

  /// Equal texts of different classes, as of `7` and `"7"`, are different names. A class of the program
  /// may have been renamed since the timeout was set, so its stored key comes first.
  private String reminderKey(TimeoutKey key) {
    if (key.kind() == TimeoutKey.Kind.STATE) {
      return "talma:state timeout";
    }
    Object name = key.name();
    return name.getClass().getClassLoader() == null
        ? newKey(name)
        : ctx.keyOfStoredTimeout(name).orElseGet(() -> newKey(name));
  }

  private String newKey(Object name) {
    if (name instanceof Enum<?> constant) {
      return "talma:timeout "
          + constant.getDeclaringClass().getSimpleName()
          + "."
          + constant.name();
    }
    String prefix = "talma:timeout " + name.getClass().getSimpleName() + " ";
    if (name.getClass().getClassLoader() == null) {
      return prefix + name;
    }
    // The string of a record can be long, and another record can have the same one.
    int number = name.toString().hashCode();
    while (ctx.reminder(prefix + number).isPresent()) {
      number++;
    }
    return prefix + number;
  }
}
