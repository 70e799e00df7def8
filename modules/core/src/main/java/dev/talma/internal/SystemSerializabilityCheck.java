package dev.talma.internal;

import dev.talma.ActorType;
import dev.talma.durable.Rows;
import dev.talma.durable.Storage;
import dev.talma.internal.support.LossySerializationCheck;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the classes of the actor types in the settings, before the first actor runs. It needs no
/// database, so it also works during an outage.
public final class SystemSerializabilityCheck {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// The check of the system that this thread is starting.
  private static final ScopedValue<SystemSerializabilityCheck> OF_START = ScopedValue.newInstance();

  private final Set<String> warnings = new LinkedHashSet<>();

  /// What stops the start. One exception names all of it, so that one run is enough to fix it.
  private final Set<String> refusals = new LinkedHashSet<>();

  private SystemSerializabilityCheck() {}

  /// Checks the registered types.
  ///
  /// @param registration registers the types, and lets their libraries [report][#report] further classes
  /// @throws IllegalArgumentException if the state of a durable type cannot be stored, or if it is
  ///   unclear whether a field is to be stored
  public static void run(LocalSystem system, Runnable registration) {
    SystemSerializabilityCheck checks = new SystemSerializabilityCheck();
    ScopedValue.where(OF_START, checks).run(registration);
    system.settings().types().forEach(type -> checks.check(system, type));
    checks.finish();
  }

  /// Implements [ClassCheck#report].
  public static void report(Type type, String place) {
    SystemSerializabilityCheck checks = OF_START.orElse(new SystemSerializabilityCheck());
    checks.refusal(type, place, true).ifPresent(checks::unstorable);
    if (!OF_START.isBound()) {
      checks.finish();
    }
  }

  private void check(LocalSystem system, ActorType<?> type) {
    boolean isStored = type.isDurable();
    if (!isStored && system.extension().isPresent()) {
      return; // the node has refused what it cannot send
    }
    String of = " of the actor type \"" + type.name() + "\"";
    Optional<String> state =
        type.stateType().flatMap(it -> refusal(it, "the state" + of, isStored));
    Optional<String> protocol = refusal(type.protocol(), "the protocol" + of, isStored);
    if (!isStored) {
      Stream.concat(state.stream(), protocol.stream())
          .forEach(why -> warnings.add("It works here, but a cluster could not send it. " + why));
    } else if ((state.isPresent() || protocol.isPresent()) && storeRefuses(system, type)) {
      state.ifPresent(why ->
          refusals.add("The system does not start, because a state cannot be stored. " + why));
      protocol.ifPresent(this::unstorable);
    }
    for (Rows<?> rows : type.rows()) {
      refusal(rows.values().type(), "the " + rows + of, true)
          .ifPresent(why ->
              refusals.add("The system does not start, because rows cannot be stored. " + why));
    }
    type.events().flatMap(it -> refusal(it, "an event" + of, true)).ifPresent(this::unstorable);
  }

  /// A store of the program may have a format of its own.
  private static boolean storeRefuses(LocalSystem system, ActorType<?> type) {
    try {
      var _ =
          system.settings().store().orElseThrow().translator(type, Storage.of(system).references());
      return false;
    } catch (RuntimeException e) {
      return e instanceof IllegalArgumentException;
    }
  }

  private Optional<String> refusal(Type type, String place, boolean isStored) {
    try {
      refusals.addAll(LossySerializationCheck.CODEC.check(type, place, isStored));
      return Optional.empty();
    } catch (IllegalArgumentException | TypeNotPresentException | LinkageError e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private void unstorable(String why) {
    warnings.add("It cannot be stored, so its use will fail. " + why);
  }

  private void finish() {
    warnings.forEach(it -> LOG.warn("A class needs attention. {}", it));
    if (!refusals.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", refusals));
    }
  }
}
