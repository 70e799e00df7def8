package dev.talma.internal.durable;

import dev.talma.ActorStoppingException;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.Journal;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.durable.commit.Step;
import dev.talma.internal.support.StackReserve;
import dev.talma.internal.work.Courier;
import dev.talma.internal.work.Need;
import dev.talma.internal.work.Output;
import dev.talma.internal.work.Steps;
import dev.talma.internal.work.Work;
import dev.talma.remote.AskFailure;
import dev.talma.spi.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state, the reminders and the outputs of one durable actor.
///
/// The work of the actor is divided into *steps*. Usually, a step is the handling of one message. A
/// blocking ask, a selective receive and `ctx.stored()` end the step early. During a step, the
/// [outputs][Output] are only collected. At its end, [Commits] stores them with the new state, and
/// then sends them. If a step crashes, its outputs are dropped, and the state does not change.
///
/// *Threading*: only the actor, unless a comment says otherwise.
public final class Durability implements Steps {
  /// How many messages of the inbox share one commit.
  private static final int MOST_TAKEN = 500;

  private final ActorHost actor;
  private volatile Commits commits;

  /// Null until the actor has read the loaded data.
  private @Nullable Parts parts;

  private Step step = new Step();

  /// The work that the present step has handled completely.
  private final List<Work> finished = new ArrayList<>();

  /// Whether the run has not begun to take messages.
  private boolean isStarting;

  /// Whether the actor has handled a message.
  private boolean hasHandled;

  /// Returns the state that a behaviour keeps; null if the actor's code calls `save` itself.
  private @Nullable Supplier<?> stateSource;

  /// Gives the behaviour another state; null if it takes none.
  private @Nullable Consumer<Object> stateRestorer;

  /// The objects that live from one load of the state to the next.
  private record Parts(
      StoredState state,
      Reminders reminders,
      Arrivals arrivals,
      Requests requests,
      @Nullable StoredJournal journal,
      @Nullable EmittedEvents events) {

    boolean hasWork() {
      return journal != null && journal.hasWork();
    }

    void discardChanges() {
      state.discardStep();
      if (journal != null) {
        journal.discardStep();
      }
      if (events != null) {
        events.discardStep();
      }
    }
  }

  /// Begins to load the stored data. Called before the actor starts.
  public Durability(ActorHost actor, ActorType<?> type, String name, DurableSystem system) {
    this.actor = actor;
    this.commits = new Commits(actor, type, new ActorId(type.name(), name), system);
  }

  public ActorId id() {
    return commits.id;
  }

  private Parts parts() {
    return Objects.requireNonNull(parts);
  }

  // --- waiting for the store; any thread may call these methods

  @Override
  public boolean has(Need need) {
    return commits.has(need);
  }

  @Override
  public void await(Need need, Runnable callback) {
    commits.await(need, callback);
  }

  @Override
  public void killed() {
    commits.killed();
  }

  @Override
  public boolean isBehind() {
    return commits.isBehind();
  }

  @Override
  public boolean isBusy() {
    return commits.isBusy() || commits.outbox.isSending();
  }

  /// Lets a shared store confirm that the actor still owns its state, before [Need#SETTLED] is
  /// true. An earlier batch is not enough: the store may have accepted it before another actor
  /// loaded the state.
  public void checkOwner() {
    if (commits.system.writer.isShared()) {
      commits.addAside(new Step());
    }
  }

  @Override
  public boolean requireStored() {
    commits.requireStored();
    return !commits.isOver();
  }

  // --- runs

  @Override
  public void beginRun() {
    commits.requireStored();
    isStarting = true;
    if (parts != null) {
      return;
    }
    StoreWriter.Data data = commits.loaded();
    var loaded = data.stored().state().map(text -> load(data.translator(), text)).orElse(null);
    Object state = loaded == null ? null : loaded.state();
    if (state != null) {
      commits.system.unsaved.saves(commits.type);
    }
    var reminders = new Reminders(commits);
    Step aside = new Step();
    reminders.load(data, aside);
    var handled = new HandledIds(commits);
    Commits present = commits;
    parts =
        new Parts(
            new StoredState(commits.type, commits.id, data.translator(), state),
            reminders,
            new Arrivals(actor, handled, answer -> present.addAside(Step.of(answer))),
            new Requests(commits, handled),
            commits.type.hasJournal() ? new StoredJournal(commits, data.journal()) : null,
            data.events().map(events -> new EmittedEvents(present, events)).orElse(null));
    commits.begin(reminders.wake(), loaded == null ? null : loaded.writer());
    commits.outbox.begin(commits, data);
    if (aside.hasChange()) {
      commits.addAside(aside);
    }
  }

  /// A newer node may have added its classes to the store since the translator was made.
  private Translator.LoadedState load(Translator translator, String text) {
    try {
      return translator.loadState(text);
    } catch (UnreadableStateException unreadable) {
      try {
        return commits
            .answerTo(commits.system.newTranslator(commits.id, commits.type))
            .loadState(text);
      } catch (CompletionException _) {
        throw unreadable;
      }
    }
  }

  /// Called when a behaviour has made its initial state.
  public void stateFrom(Supplier<?> source, @Nullable Consumer<Object> restorer) {
    stateSource = source;
    stateRestorer = restorer;
    Object state = Objects.requireNonNull(presentState());
    parts().state.beginsWith(state, commits.system.initialStates);
    commits.system.unsaved.saves(commits.type);
  }

  @Override
  public void started() {
    isStarting = false;
  }

  @Override
  public boolean canResume() {
    Object present = presentState();
    return present != null
        && !commits.isOver()
        && parts().state.agreesWith(present)
        && (stateRestorer != null || !parts().state.hasChangedInPlace());
  }

  @Override
  public void resume() {
    parts().state.rollBack();
    Object state = parts().state.get().orElseThrow();
    if (stateRestorer != null) {
      stateRestorer.accept(state);
    }
  }

  private @Nullable Object presentState() {
    return stateSource == null ? null : Objects.requireNonNull(stateSource.get(), "the state");
  }

  @Override
  public void prepareRestart() {
    stateSource = null;
    stateRestorer = null;
    if (commits.hasFailed()) {
      endParts();
      parts = null;
      Commits former = commits;
      former.tellDropped(ExitReason.shutdown());
      commits = new Commits(actor, former.type, former.id, former.system);
    } else if (parts != null) {
      parts.state.endRun();
      parts.requests.endRun();
    }
  }

  private void endParts() {
    if (parts != null) {
      parts.reminders.end();
      parts.requests.endRun();
    }
  }

  @Override
  public void passWork(ExitReason reason) {
    if (parts != null && !isStarting && parts.hasWork()) {
      boolean hasCrashed = reason instanceof ExitReason.Crashed;
      commits.system.wakeIfSoon(commits.id, commits.system.host.time().now(), !hasCrashed);
    }
  }

  @Override
  public void end(boolean wasIdle) {
    endParts();
    commits.outbox.release(commits);
    if (hasHandled) {
      commits.system.unsaved.handled(commits.id, commits.type, true);
    }
    if (parts != null && !isStarting) {
      parts
          .reminders
          .wake()
          .time()
          .ifPresent(due -> commits.system.wakeIfSoon(commits.id, due, wasIdle));
    }
  }

  @Override
  public boolean isAtRest() {
    return !commits.outbox.hasStored() && !parts().hasWork() && !isDueWithin(DueActors.PERIOD);
  }

  private boolean isDueWithin(Duration time) {
    Instant soon = commits.system.host.time().now().plus(time);
    return parts().reminders.wake().time().filter(soon::isAfter).isPresent();
  }

  /// Called when the store's wake-up time for this actor has come. If the actor knows of no work,
  /// it writes its own wake-up time. The store refuses that change if it was restored meanwhile.
  public void woken() {
    commits.outbox.readMore(); // other senders may have made room
    parts().reminders.followClock();
    if (!commits.outbox.hasStored() && !isDueWithin(DueActors.AFTER_CRASH) && !commits.isBusy()) {
      Step aside = new Step();
      aside.isForced = true;
      commits.addAside(aside);
    }
  }

  // --- the calls of the program

  public Optional<Object> state() {
    commits.system.unsaved.reads(commits.type);
    return parts().state.get();
  }

  public void save(Object value) {
    commits.system.unsaved.saves(commits.type);
    if (parts().state.isUnread()) {
      commits.system.unsaved.replacesUnread(commits.id);
    }
    parts().state.save(value);
  }

  /// Called before `ctx.stored()` ends the step.
  public void saveChangesInPlace() {
    parts().state.saveChangesInPlace();
  }

  /// {@return a reply that later steps cannot change, even if it contains a list of the state}
  public Object detached(Object request, Object reply) {
    return parts != null
            && parts.state.canChangeInPlace()
            && request instanceof Request<?, ?> typed
            && !(reply instanceof AskFailure)
        ? commits.loaded().translator().copyReply(typed, reply)
        : reply;
  }

  /// As [#detached], for a message that was just written as text.
  private Object detachedFor(ActorType<?> receiver, Object message) {
    return parts().state.canChangeInPlace()
        ? commits.answerTo(commits.system.writer.translator(receiver)).copyMessage(message)
        : message;
  }

  public void deleteState() {
    parts().state.delete();
  }

  /// {@return the journal} Throws an exception if the type has none.
  public Journal journal() {
    StoredJournal journal = parts().journal;
    if (journal == null) {
      throw new IllegalStateException(
          actor + " has no journal; call withJournal() on its ActorType");
    }
    return journal;
  }

  public void emit(Object event) {
    events().emit(event);
  }

  public void deleteEvents() {
    events().deleteAll();
  }

  private EmittedEvents events() {
    EmittedEvents events = parts().events;
    if (events == null) {
      throw new IllegalStateException(actor + " has no events; call withEvents on its ActorType");
    }
    return events;
  }

  /// Blocks the actor until the store has answered a question.
  public <T> T answerTo(CompletableFuture<T> question) {
    return commits.answerTo(question);
  }

  /// Sets a reminder, or replaces the reminder with the same key.
  public void remind(String key, long delayNanos, @Nullable Duration period, Object message) {
    String text = commits.loaded().translator().writeMessage(message);
    Reminders reminders = parts().reminders;
    var timer = new StoredTimer(key, reminders.due(delayNanos), Optional.ofNullable(period), text);
    reminders.set(new ReminderEntry(timer, detachedFor(commits.type, message)), isStarting);
  }

  /// As [#remind], for a calendar reminder.
  public void remindOn(String key, Schedule schedule, Object message) {
    String text =
        ScheduledMessages.write(schedule, commits.loaded().translator().writeMessage(message));
    Instant due =
        schedule
            .nextAfter(commits.system.host.time().now())
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "The schedule \"%s\" of the reminder \"%s\" of %s is never due"
                            .formatted(schedule.text(), key, actor)));
    parts()
        .reminders
        .set(
            new ReminderEntry(
                new StoredTimer(key, due, Optional.empty(), text),
                detachedFor(commits.type, message)),
            isStarting);
  }

  public void cancelReminder(String key) {
    parts().reminders.cancel(key);
  }

  public Optional<Context.Reminder<Object>> reminder(String key) {
    return parts().reminders.find(key).map(Durability::shown);
  }

  public List<Context.Reminder<Object>> reminders() {
    return parts().reminders.all().stream().map(Durability::shown).toList();
  }

  private static Context.Reminder<Object> shown(ReminderEntry entry) {
    StoredTimer timer = entry.timer();
    return new Context.Reminder<>(timer.key(), timer.due(), timer.period(), entry.message());
  }

  /// Stores a message to a named actor with the present step.
  ///
  /// @return false if the message belongs to this process, and so is not stored: it contains a
  ///   reference to an actor without a name, or the receiver's protocol has no text
  /// @throws IllegalArgumentException if a value in the message cannot be stored
  public boolean send(
      ActorId to, ActorType<?> receiver, Object message, boolean isCast, Courier courier) {
    Optional<String> text = MessageTexts.write(commits, to, receiver, message);
    if (text.isPresent()) {
      Instant now = commits.system.host.time().now();
      store(
          new OutboxEntry.Stored(
              new StoredMessage(MessageNumbers.next(isCast), to, now, text.get()),
              courier,
              detachedFor(receiver, message)),
          step);
    }
    return text.isPresent();
  }

  private void store(OutboxEntry.Stored entry, Step with) {
    Commits from = commits;
    with.sent.add(entry.stored);
    with.outputs.add(() -> from.outbox.add(from, entry));
  }

  /// Adds an output to the present step.
  public void say(Output output) {
    step.outputs.add(output);
  }

  /// As [#say(Output)], for an output that must not overtake the stored messages to a named actor.
  public void say(ActorId to, Output output) {
    step.outputs.add(new InOrder(commits.outbox, to, output));
  }

  /// Lets an output wait behind the stored messages to a named actor. {@return false if there are
  /// none; the caller then sends the output}
  public boolean sendBehind(ActorId to, Output output) {
    return commits.outbox.addBehind(to, output);
  }

  private record InOrder(Outbox outbox, ActorId to, Output output) implements Output {
    @Override
    public void release() {
      if (!outbox.addBehind(to, output)) {
        output.release();
      }
    }

    @Override
    public void discard(AskFailure failure) {
      output.discard(failure);
    }

    @Override
    public boolean isRepeatable() {
      return output.isRepeatable();
    }
  }

  /// Stores the reply to a request with the present step.
  public void reply(Work.Request request, Object value) {
    parts().requests.reply(request, value);
  }

  /// Called when the actor defers the reply to a request, or forwards the request.
  public void postpone(Work.Request request, boolean isForwarded) {
    parts().requests.postpone(request, isForwarded);
  }

  // --- work

  /// {@return whether the actor may handle work now} If not, this method has dealt with the work.
  /// May wait for the store.
  public boolean admit(Work work) {
    try {
      return switch (work) {
        case Work.Message message -> parts().arrivals.admit(message);
        case Work.Request request -> parts().requests.admit(request);
        case Work.Reminder reminder -> parts().reminders.isWanted((DueReminder) reminder);
      };
    } catch (ActorStoppingException | CompletionException noAnswer) {
      String why = "its store has not said whether it is new";
      if (work instanceof Work.Message message) {
        message.giveBack(actor, why);
      } else if (work instanceof Work.Request request) {
        request.asker.fail(new AskFailure.NotSent(actor, why));
      }
      return false;
    }
  }

  /// See [Arrivals#hasTaken]. May wait for the store.
  public boolean hasTaken(MessageId message) {
    try {
      return parts().arrivals.hasTaken(message);
    } catch (ActorStoppingException | CompletionException noAnswer) {
      return false;
    }
  }

  @Override
  public void handled(@Nullable Work work) {
    hasHandled = true;
    if (work != null) {
      finished.add(work);
    }
  }

  /// Lets parked work of this actor come again. {@return false if it is not parked}
  ///
  /// @throws UnreadableStateException if the present classes cannot read the reminder
  public boolean retry(String id) {
    actor.await(Need.SETTLED);
    Optional<StoredFailure> parked =
        commits.answerTo(commits.system.writer.insist(commits.id, store -> store.parked(id)));
    if (parked.isEmpty()) {
      return false;
    }
    StoredFailure again = Failures.retried(parked.get(), commits.system.host.time().now());
    Step aside = new Step();
    aside.put(again);
    if (again.reminder().isPresent()) {
      parts()
          .reminders
          .release(
              again,
              commits
                  .loaded()
                  .translator()
                  .readMessage(ScheduledMessages.message(again.message())));
      aside.wake = parts().reminders.wake();
    } else {
      var message =
          new StoredMessage(again.number(), again.receiver(), again.origin(), again.message());
      var entry = new OutboxEntry.Stored(message, actor.courier(again.receiver()), null);
      entry.failure = again;
      store(entry, aside);
    }
    commits.addAside(aside);
    return true;
  }

  /// Moves the messages of transactions from the inbox into this actor's outbox, in one commit.
  /// From there, they come with the order, the retries and the parking of all stored messages.
  public void takeInbox() {
    ActorId id = commits.id;
    List<StoredMessage> page;
    try {
      actor.await(Need.SETTLED); // or the messages of the last call could be read again
      page =
          commits.answerTo(
              commits.system.writer.insist(id, store -> store.inbox().messages(id, MOST_TAKEN)));
    } catch (ActorStoppingException | CompletionException noAnswer) {
      return; // the messages stay in the inbox
    }
    if (!page.isEmpty()) {
      Step aside = new Step();
      aside.taken = page.stream().map(StoredMessage::number).toList();
      Instant now = commits.system.host.time().now();
      for (StoredMessage each : page) {
        var message = new StoredMessage(MessageNumbers.next(false), id, now, each.message());
        store(new OutboxEntry.Stored(message, actor.courier(id), null), aside);
      }
      commits.addAside(aside);
    }
  }

  // --- the end of a step

  @Override
  public void endStep() {
    StackReserve.require(3); // an overflow could lose a reply, or the end of a store call

    store(presentState(), actor.inHand(), !actor.isHandling());
  }

  /// Ends a step that has only a reply of the runtime. Such a reply shows nothing of the state, so
  /// an actor that has deleted its state does not store a new one for it.
  public void endStepOfRuntime() {
    Step reply = step;
    step = new Step();
    commits.addAside(reply);
  }

  private void store(@Nullable Object present, List<Work> inHand, boolean isComplete) {
    Parts all = parts();
    Step ending = step;
    boolean isShown = !ending.outputs.isEmpty() || !finished.isEmpty();
    boolean changesState = all.state.endStep(ending, present, isComplete, isShown);
    boolean changesJournal = all.journal != null && all.journal.endStep(ending);
    boolean changesEvents = all.events != null && all.events.endStep(ending);
    boolean changes =
        changesState
            || changesJournal
            || changesEvents
            || !ending.sent.isEmpty()
            || all.reminders.hasChanged();
    if (hasHandled && present == null) {
      commits.system.unsaved.handled(commits.id, commits.type, false);
    }
    List<Work> own =
        inHand.isEmpty() ? finished : Stream.concat(finished.stream(), inHand.stream()).toList();
    all.requests.endStep(
        ending,
        own,
        changes,
        !own.isEmpty() && !ending.outputs.stream().allMatch(Output::isRepeatable));
    for (Work work : own) {
      record(work, finished.contains(work), changes, all);
    }
    finished.clear();
    all.reminders.endStep(ending); // before the replies: a test may then move its clock at once
    all.state.secure(ending, commits.system.host.time());
    if (ending.hasChange() || !ending.outputs.isEmpty()) {
      step = new Step();
      ending.count = 1;
      ending.wake = all.reminders.wake();
      commits.add(ending);
    }
    commits.requireStored();
  }

  private void record(Work work, boolean isFinished, boolean changes, Parts all) {
    if (work.isFinished || (!isFinished && (!changes || work.isBegun))) {
      return;
    }
    work.isFinished = isFinished;
    if (work instanceof Work.Message message) {
      Instant now = commits.system.host.time().now();
      if (isFinished) {
        all.arrivals.complete(message, step, now);
      } else {
        all.arrivals.begin(message, step, now);
      }
    } else if (work instanceof DueReminder reminder) {
      if (isFinished) {
        all.reminders.complete(reminder, step);
      } else {
        all.reminders.begin(reminder, step);
      }
    }
  }

  @Override
  public void conclude() {
    if (parts == null) {
      return;
    }
    try {
      hasHandled |= actor.isHandling();
      finished.addAll(actor.inHand());
      store(presentState(), List.of(), true);
    } catch (RuntimeException refused) { // the run has ended, so this is only logged
      commits.system.log.notStored(commits.id, refused);
      abort(refused, false);
    }
  }

  @Override
  public void abort(Throwable thrown, boolean isInterrupted) {
    Parts all = parts;
    if (all == null) {
      return;
    }
    List<Work> own = Stream.concat(finished.stream(), actor.inHand().stream()).toList();
    finished.clear();
    commits.drop(step.outputs);
    step = new Step();
    all.discardChanges();
    all.state.spoil();
    all.reminders.discardStep();
    all.requests.discardStep();
    boolean isBlameless = isInterrupted || commits.isOver();
    Step aside = new Step();
    for (Work work : own) {
      if (work.isFinished) {
        continue;
      }
      work.isFinished = true;
      if (work instanceof Work.Message message) {
        all.arrivals.failed(message, thrown, isBlameless);
      } else if (work instanceof DueReminder reminder) {
        all.reminders.failed(reminder, thrown, isBlameless, aside);
      }
    }
    all.reminders.endStep(aside);
    if (aside.hasChange()) {
      aside.wake = all.reminders.wake();
      commits.addAside(aside);
    }
  }

  @Override
  public void endCleanUp() {
    parts().discardChanges();
    try {
      store(null, List.of(), true);
    } catch (RuntimeException refused) { // the store had refused a change before
      abort(refused, true);
    }
  }

  @Override
  public void tellDropped(ExitReason reason) {
    commits.tellDropped(reason);
  }
}
