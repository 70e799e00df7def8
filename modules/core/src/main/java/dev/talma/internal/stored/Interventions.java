package dev.talma.internal.stored;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.admin.Operable;
import dev.talma.admin.Operation;
import dev.talma.admin.Operation.Verb;
import dev.talma.admin.Operator;
import dev.talma.admin.UndeliveredMessageException;
import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreException;
import dev.talma.durable.StoredFailure;
import dev.talma.internal.LocalSystem;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.PlainText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes an operator's [Intervention], and records it in the [ActionLog]. This class handles
/// parked work, retry lanes and erasure itself, and delegates all other operations to the
/// [Operable] of the type. Methods that return an `Optional<String>` return the reason for a
/// rejection, or empty on success. For a preview, they return its answer instead, and nothing is
/// recorded.
public final class Interventions {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final int MAX_STRING_LENGTH = 8_000;
  private static final Pattern CLASS_OF_PART = Pattern.compile(" ?\\{\"type\" ?: ?\"(\\w+)\"");

  private final Intervention wanted;
  private final ActorSystem system;
  private final Operator operator;

  private Interventions(Intervention wanted, ActorSystem system) {
    this.wanted = wanted;
    this.system = system;
    this.operator = Operator.of(wanted.by());
  }

  /// See [Operable#in].
  public static Map<String, Operable> operables(ActorSystem system) {
    Map<String, Operable> all = new TreeMap<>();
    if (system.settings().store().isPresent()) {
      for (ActorType<?> type : Erasure.local(system).registry().knownTypes()) {
        Operable.of(type).ifPresent(it -> all.put(type.name(), it));
      }
    }
    return all;
  }

  /// See [Intervention#attempt].
  public static Optional<String> attempt(Intervention wanted, ActorSystem system) {
    return new Interventions(wanted, system).attempt();
  }

  private Optional<String> attempt() {
    String what = PlainText.of(wanted.toString());
    Optional<Operation> operation = Operation.of(wanted);
    try {
      if (operation.isPresent() && operation.get().isQuestion()) {
        return operable(operation.get()).perform(system, operation.get());
      }
      Optional<String> rejection = operation.map(this::perform).orElseGet(this::changeParkedWork);
      LOG.info(
          "An operator ({}) has asked to {}: {}",
          operator,
          what,
          rejection.map(why -> "not possible. " + PlainText.of(forRecord(why))).orElse("done"));
      return rejection;
    } catch (RuntimeException failure) {
      LOG.warn(
          "An operator ({}) has asked to {}, which has failed: {}",
          operator,
          what,
          SafeToString.of(failure));
      throw failure;
    }
  }

  private ActorId actor(Operation operation) {
    return new ActorId(wanted.type(), operation.arguments().getFirst());
  }

  private Operable operable(Operation operation) {
    return Operable.of(Erasure.local(system).registry().known(actor(operation)))
        .filter(it -> it.has(operation.verb()))
        .orElseThrow(() -> operation.notFor(wanted.type()));
  }

  private Optional<String> perform(Operation operation) {
    if (operation.isRetired()) {
      return Optional.of(Operation.NO_RESTART);
    }
    ActorId actor = actor(operation);
    if (operation.isErasure()) {
      ActorId erased = ActionLog.erased(actor);
      return runRecorded(
          List.of(entry(erased, operation.word(), "", new Operable.Before("", "", ""))),
          erased,
          () -> erase(actor, operation.verb() == Verb.ERASE_WITH_MESSAGES));
    }
    if (operation.verb() == Verb.RELEASE_RETRIES) {
      var before = new Operable.Before("", "", "");
      return runRecorded(
          List.of(entry(actor, operation.word(), wanted.toString(), before)),
          actor,
          () -> releaseRetries(actor));
    }
    Operable operable = operable(operation);
    Supplier<Optional<String>> change = () -> operable.perform(system, operation);
    List<ActionLog.Entry> entries = new ArrayList<>();
    BiConsumer<ActorId, Operable.Before> add =
        (each, before) -> entries.add(entry(each, operation.word(), wanted.toString(), before));
    operable.before(system, actor.name()).ifPresent(it -> add.accept(actor, it));
    operable.others(system, operation).forEach(add);
    return runRecorded(entries, actor, change);
  }

  private Optional<String> erase(ActorId actor, boolean dropsMessages) {
    try {
      return rejectionUnless(
          Erasure.erase(system, actor, dropsMessages), "The store has no data of " + actor);
    } catch (UndeliveredMessageException | Erasure.OpenWorkException rejected) {
      return Optional.of(String.valueOf(rejected.getMessage()));
    }
  }

  private Optional<String> releaseRetries(ActorId all) {
    LocalSystem local = Erasure.local(system);
    String type = local.registry().known(all).name();
    Objects.requireNonNull(local.storageIfAny()).releaseRetries(type);
    return Optional.empty();
  }

  private Optional<String> changeParkedWork() {
    String id = wanted.name();
    boolean isRetry = wanted.action() == Intervention.Action.RETRY;
    Supplier<Optional<String>> change =
        () ->
            rejectionUnless(
                isRetry ? system.parkedWork().retry(id) : system.parkedWork().discard(id),
                "No work with the id " + id + " is parked");
    StoredFailure work = admin().flatMap(it -> it.parked(id)).orElse(null);
    if (work == null) {
      return change.get();
    }
    var before = new Operable.Before("", work.summary(), work.trace().orElse(""));
    String what = wanted + ": " + describe(work);
    return runRecorded(
        List.of(entry(work.receiver(), isRetry ? "retry" : "discard", what, before)),
        work.owner(),
        change);
  }

  /// Such as `the message Sale from cart:7 to ledger:shop`. The record outlives the work and its id, but must
  /// not have the contents of a message.
  private String describe(StoredFailure work) {
    if (work.reminder().isPresent()) {
      return "the reminder \"%s\" of %s".formatted(work.reminder().get(), work.receiver());
    }
    String message =
        Erasure.local(system).registry().knownTypes().stream()
            .filter(it -> it.name().equals(work.receiver().type()))
            .findAny()
            .map(type ->
                Operable.of(type)
                    .flatMap(it -> it.describe(work.message()))
                    .orElseGet(() -> "the message " + classOf(work.message(), type)))
            .orElse("a message");
    String sender = work.owner().equals(work.receiver()) ? "" : " from " + work.owner();
    return message + sender + " to " + work.receiver();
  }

  private static String classOf(String message, ActorType<?> receiver) {
    Matcher part = CLASS_OF_PART.matcher(message);
    return receiver.protocol().isSealed() && part.lookingAt()
        ? part.group(1)
        : receiver.protocol().getSimpleName();
  }

  private static Optional<String> rejectionUnless(boolean isDone, String rejection) {
    return isDone ? Optional.empty() : Optional.of(rejection);
  }

  // --- the action log

  private Optional<StoreAdmin> admin() {
    return system.settings().store().flatMap(Store::admin);
  }

  /// Creates an entry whose outcome is still unknown. Its id begins with the real time, because the
  /// clock of a test may stand still.
  private ActionLog.Entry entry(ActorId actor, String verb, String what, Operable.Before before) {
    return new ActionLog.Entry(
        ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()) + "-" + UUID.randomUUID(),
        actor,
        before.instance(),
        system.settings().timeSource().now(),
        truncate(operator.name()),
        verb,
        truncate(what),
        truncate(operator.reason()),
        truncate(before.status()),
        truncate(before.trace()),
        ActionLog.Outcome.UNKNOWN,
        "");
  }

  private String forRecord(String rejection) {
    return Operation.of(wanted).map(it -> it.forRecord(rejection)).orElse(rejection);
  }

  private static String truncate(String text) {
    return SafeToString.cut(text, MAX_STRING_LENGTH);
  }

  /// Runs a change, and records it with its outcome, if the store has an action log.
  ///
  /// *Invariant*: the entries are stored before the change begins, so no crash leaves a change
  /// without an entry.
  private Optional<String> runRecorded(
      List<ActionLog.Entry> entries, ActorId owner, Supplier<Optional<String>> change) {
    ActionLog log = admin().flatMap(StoreAdmin::actions).orElse(null);
    if (log == null) {
      return change.get();
    }
    entries.forEach(it -> log.add(it, owner));
    try {
      Optional<String> rejection = change.get();
      recordOutcome(log, entries, rejection.map(this::forRecord));
      return rejection;
    } catch (IllegalArgumentException | IllegalStateException refused) {
      recordOutcome(log, entries, Optional.of(String.valueOf(refused.getMessage())));
      throw refused;
    }
  }

  /// Stores the outcome in the entries. The entry of an erasure does not get the reason for a
  /// rejection, which could contain the name of the erased actor.
  private static void recordOutcome(
      ActionLog log, List<ActionLog.Entry> entries, Optional<String> rejection) {
    try {
      for (ActionLog.Entry entry : entries) {
        log.settle(entry, rejection.map(why -> entry.what().isEmpty() ? "" : truncate(why)));
      }
    } catch (StoreException outage) { // the caller must still get the outcome
      LOG.debug("The outcome of an operator's action is not recorded", outage);
    }
  }
}
