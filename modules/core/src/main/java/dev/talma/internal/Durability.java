package dev.talma.internal;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Manages the state, the reminders and the outputs of a durable actor.
///
/// The work of a durable actor is divided into *steps*. Usually, a step is the handling of one
/// message. A blocking ask, a selective receive and `ctx.stored()` end the step early, and the next
/// step begins. During a step, the [outputs][Output] of the actor are only collected. At the end of
/// the step, [Commits] stores the outputs together with the new state, and then sends them. If a
/// step crashes, its outputs are dropped, and the state does not change.
///
/// *Threading*: only the actor calls these methods.
final class Durability {
  final Commits commits;
  private final ActorRuntime<?> cell;
  private final ActorType<?> type;
  private Reminders reminders;
  private List<Output> said = new ArrayList<>();
  private List<StoredReply> applied = new ArrayList<>();
  private final List<RepeatableAsk> requests = new ArrayList<>();

  /// The message that the actor was handling when it last asked another durable actor. The field
  /// `asks` counts the earlier asks during the same message.
  private @Nullable Envelope askedDuring;

  private int asks;

  /// The state after the last step; null if there is no state yet.
  private @Nullable Object state;

  /// The state that the present step has saved; null if the step has saved no state.
  private @Nullable Object saved;

  /// Whether the actor has called `save` in this step. After a call of `save`, the state is stored
  /// even if it is the same object as before.
  private boolean savedByCall;

  /// Whether the present step deletes the stored state.
  private boolean deletes;

  /// Whether the actor has deleted its state, and has not saved a new state since.
  private boolean isDeleted;

  private boolean decoded;

  Durability(ActorRuntime<?> cell, ActorType<?> type, String name, StoreWriter writer) {
    this.cell = cell;
    this.type = type;
    this.reminders = new Reminders(cell);
    this.commits = new Commits(cell, type, new ActorId(type.name(), name), writer);
  }

  // --- runs

  /// Called when a run begins. Reads the data that were loaded from the store, unless an earlier
  /// run has read them.
  void beginRun() {
    commits.requireStored();
    if (decoded) {
      return;
    }
    Loaded from = commits.loaded();
    Translator reads = commits.translator();
    state = from.state().map(reads::readState).orElse(null);
    isDeleted = false;
    reminders.load(from.timers(), reads::readMessage);
    commits.begin(reminders.earliest());
    commits.outbox().sendAgain(from.outbox());
    decoded = true;
  }

  /// Called when a run has begun. If the actor has no state yet, this method remembers the first
  /// state, but does not store it.
  void began() {
    Supplier<?> source = cell.resources().stateSource;
    if (state == null && source != null) {
      state = source.get();
    }
  }

  /// Called before the actor restarts. The next run continues with the state that the actor had
  /// after its last complete step. If the store has refused that state, the next run begins with
  /// the stored state.
  void prepareRestart() {
    if (commits.loadAgain()) {
      reminders.end();
      reminders = new Reminders(cell);
      state = null;
      decoded = false;
    }
  }

  /// Called when the actor has ended.
  void end() {
    if (Idleness.hasEnded(cell) && isRemindedSoon()) {
      cell.system.storeWriter(type).searchDueActors(); // the actor still ran at the last search
    }
    reminders.end();
  }

  // --- steps

  Optional<Object> state() {
    return Optional.ofNullable(saved != null || deletes ? saved : state);
  }

  void save(Object value) {
    take(value);
    savedByCall = true;
    deletes = false;
  }

  void deleteState() {
    saved = null;
    savedByCall = false;
    deletes = true;
  }

  private void take(Object value) {
    Class<?> expected = type.state().orElseThrow();
    if (!expected.isInstance(value)) {
      throw new IllegalArgumentException(
          "The type \""
              + type.name()
              + "\" stores states of "
              + expected.getName()
              + ", and this is a "
              + value.getClass().getName()
              + "; name its class in withState, or save another value");
    }
    saved = value;
  }

  /// Sets a reminder, or replaces the reminder with the same key.
  void remind(String key, long delayNanos, @Nullable Duration period, Object message) {
    String text = commits.translator().writeMessage(message);
    Instant due = reminders.due(delayNanos);
    reminders.set(new StoredTimer(key, due, Optional.ofNullable(period), text), message);
  }

  /// Returns whether a reminder is due so soon that the actor should not end before that time.
  boolean isRemindedSoon() {
    Instant soon = cell.system.time().now().plus(DueActors.PERIOD);
    return reminders.earliest().filter(due -> due.isBefore(soon)).isPresent();
  }

  void cancelReminder(String key) {
    reminders.cancel(key);
  }

  /// Sends a message at the end of the step. If the receiver is a named actor, the store keeps the
  /// message until the receiver has handled it.
  void send(AbstractActorRef<?> target, Object message) {
    ActorId to = cell.system.typedActors().named(target);
    say(
        to == null
            ? new Output.Sent(target, Envelope.sent(cell.system, message, cell, cell, false))
            : new Mail(commits.outbox(), cell, target, to, message));
  }

  /// Adds an output to the present step. The output is sent when the step is stored.
  void say(Output output) {
    said.add(output);
  }

  /// Called when the actor has handled a message that may arrive again.
  void applied(Delivered message) {
    if (message.isRecorded) {
      return;
    }
    message.isRecorded = true;
    applied.add(commits.outbox().handled(message));
    say(new Output.Reply(message.pending, Done.DONE));
  }

  /// Called when the actor has handled a request that may arrive again.
  void handled(RepeatableAsk request) {
    if (!request.isRecorded) {
      request.isRecorded = true;
      requests.add(request);
    }
  }

  /// {@return a request to another durable actor, with an id; null if the request needs no id} The
  /// request needs an id if the actor is handling a message that may arrive again: the actor would
  /// then send the request a second time.
  ///
  /// If the message arrives again, the request gets the same id, as long as the actor sends its
  /// requests in the same order.
  @Nullable RepeatableRequest<?> repeatable(AbstractActorRef<?> target, Object request) {
    Envelope inHand = cell.latest();
    String id;
    boolean repeated;
    switch (inHand) {
      case Delivered message -> {
        id = message.delivery.id().toString();
        repeated = message.delivery.repeated();
      }
      case RepeatableAsk ask -> {
        id = ask.repeatable.id();
        repeated = ask.repeatable.repeated();
      }
      case Reminders.Tick tick -> {
        id = tick.id();
        repeated = true;
      }
      case null, default -> {
        return null;
      }
    }
    if (cell.system.typedActors().durable(target) == null) {
      return null;
    }
    asks = inHand == askedDuring ? asks + 1 : 0;
    askedDuring = inHand;
    String sender = commits.id().toString();
    // the length shows where `sender` ends, because `sender` and `id` may contain slashes
    String unique = sender.length() + "/" + sender + "/" + id + "/" + asks;
    return new RepeatableRequest<>(
        UUID.nameUUIDFromBytes(unique.getBytes(StandardCharsets.UTF_8)).toString(),
        repeated,
        request);
  }

  /// Called when the code of the actor has returned or thrown an exception.
  void concludeStep(@Nullable Throwable thrown) {
    if (thrown == null && !cell.isKilled()) {
      try {
        // The code has returned, so it has completely handled these messages.
        record(cell.received);
        record(cell.current);
        endStep();
        return;
      } catch (RuntimeException refused) { // the run has ended, so this is only logged
        Log.notStored(cell, refused);
      }
    }
    discardStep();
    if (cell.latest() instanceof Reminders.Tick tick && !cell.isKilled()) {
      tick.done(cell); // a reminder that has crashed its actor is not delivered again
      endCleanUp();
    }
  }

  /// Called at the end of a step. Records the messages that the actor is still handling, so that
  /// they count as handled. A step can end before its message is handled completely: at a blocking
  /// ask, at a selective receive, and at `ctx.stored()`. If such a step stores a part of the
  /// message's effects, the message must not be handled again.
  private void recordMessagesInHand() {
    if (cell.latest() != null
        && (saved != null || deletes || !said.isEmpty() || !reminders.changed().isEmpty())) {
      record(cell.received);
      record(cell.current);
    }
  }

  private void record(@Nullable Envelope inHand) {
    if (inHand instanceof Delivered delivered) {
      applied(delivered);
    } else if (inHand instanceof RepeatableAsk ask) {
      handled(ask);
    } else if (inHand instanceof Reminders.Tick tick) {
      tick.done(cell);
    }
  }

  /// Ends a step. In most cases, the step ends because the actor has just handled a message.
  void endStep() {
    StackReserve.require(3); // an overflow could lose a reply, or the end of a store call
    recordMessagesInHand();
    Supplier<?> source = cell.resources().stateSource;
    if (source != null) {
      take(Objects.requireNonNull(source.get(), "the state"));
    }
    endStepAsSaved();
  }

  /// Called when the actor ends after a crash, and its clean-up code has run. Sends the messages of
  /// the clean-up code, but does not store a new state.
  void endCleanUp() {
    saved = null;
    endStepAsSaved();
  }

  private void endStepAsSaved() {
    boolean changed = deletes || (saved != null && (saved != state || savedByCall));
    Set<String> reminded = reminders.changed();
    if (changed || !reminded.isEmpty() || !said.isEmpty() || !applied.isEmpty()) {
      Batch step = step(changed, reminded);
      // set the alarms before the replies are sent: a test may move its clock as soon as it gets a
      // reply
      reminders.endStep(reminded);
      commits.add(step, reminders.earliest());
    }
    saved = null;
    savedByCall = false;
    deletes = false;
    commits.requireStored();
  }

  private Batch step(boolean changed, Set<String> reminded) {
    Batch step = new Batch(said, applied);
    if (changed || !reminded.isEmpty() || !said.stream().allMatch(this::isRepeatable)) {
      requests.forEach(commits.outbox()::handled);
      step.requests.addAll(requests);
    }
    requests.clear();
    said = new ArrayList<>();
    applied = new ArrayList<>();
    if (changed) {
      state = saved;
      step.state = deletes ? Batch.DELETED : saved;
      isDeleted = deletes;
    }
    for (String key : reminded) {
      step.reminders.put(key, Optional.ofNullable(reminders.get(key)));
    }
    if (step.state == null && !isDeleted && type.stateExpiry().isPresent() && step.hasChange()) {
      step.state = state; // the state may have expired in the store
    }
    step.steps = 1;
    return step;
  }

  /// Whether the actor may produce this output a second time if a request arrives again. A second
  /// reply does no harm. A request to another durable actor may be repeated if the request has an
  /// id. The other actor recognizes this id.
  private boolean isRepeatable(Output output) {
    return output instanceof Output.Reply
        || (output instanceof Output.Sent(AbstractActorRef<?> target, Envelope envelope)
            && envelope instanceof RepeatableAsk
            && cell.system.typedActors().durable(target) != null);
  }

  /// Called when a step has crashed. Discards all effects of the step.
  void discardStep() {
    commits.drop(said);
    said = new ArrayList<>();
    applied = new ArrayList<>();
    requests.clear();
    saved = null;
    savedByCall = false;
    deletes = false;
    reminders.discardStep();
  }
}
