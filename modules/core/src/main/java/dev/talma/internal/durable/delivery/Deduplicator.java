package dev.talma.internal.durable.delivery;

import dev.talma.Done;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.internal.durable.commit.Step;
import dev.talma.internal.durable.io.ErrorTexts;
import dev.talma.internal.support.Lazy;
import dev.talma.internal.work.Courier;
import dev.talma.internal.work.Output;
import dev.talma.internal.work.Work;
import dev.talma.remote.AskFailure;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Decides which stored messages a named actor handles: each message once, and none before the
/// earlier messages of its sender.
///
/// *Threading*: only the actor.
public final class Deduplicator {
  /// The stored reply to a message that is completely handled. The reply to a partly done message
  /// is the number of its [retries][Courier.Header#retries()].
  private static final String COMPLETE = "";

  private final Object actor;
  private final HandledIds handled;
  private final Consumer<Output> answer;

  /// The messages that the actor is handling, has put on hold, or has skipped in a selective
  /// receive.
  private Map<String, Work.Message> admitted = Collections.emptyMap();

  /// The senders whose last message was known. Their next message may be known, too, even if it
  /// comes for the first time: an erasure marks all waiting messages as handled.
  private Set<ActorId> repeating = Collections.emptySet();

  /// For an actor that is not durable.
  ///
  /// @param actor names the actor
  public Deduplicator(Object actor) {
    this(actor, new HandledIds(), Output::release);
  }

  /// @param answer sends an answer that depends on the actor's earlier steps
  public Deduplicator(Object actor, HandledIds handled, Consumer<Output> answer) {
    this.actor = actor;
    this.handled = handled;
    this.answer = answer;
  }

  /// {@return whether the actor may handle a message now} If not, its sender gets an answer.
  public boolean admit(Work.Message message) {
    Courier.Header header = message.header();
    Work.Message copy = open(message.id());
    if (copy != message) {
      if (copy != null) {
        message.giveBack(actor, "an earlier copy of the message is still being handled");
        return false;
      }
      boolean mayBeOld = repeating.remove(header.id().sender()) || message.isRepeated();
      Optional<String> known = handled.message(message.id(), mayBeOld);
      if (known.isPresent() && known.get().equals(COMPLETE)) {
        repeating = Lazy.writable(repeating);
        repeating.add(header.id().sender());
        answer.accept(message.decide(Done.DONE));
        return false;
      }
      if (known.isPresent() && Integer.parseInt(known.get()) >= header.retries()) {
        answer.accept(message.decide(new AskFailure.HandledBefore(Failures.INTERRUPTED)));
        return false;
      }
      message.isRecorded = known.isPresent();
      message.isBegun = false;
    }
    if (header.after() != 0 && !hasTaken(new MessageId(header.id().sender(), header.after()))) {
      admitted.remove(message.id());
      message.giveBack(actor, "an earlier message of its sender has to come first");
      return false;
    }
    message.wasAdmitted = true;
    message.begin();
    admitted = Lazy.writable(admitted);
    admitted.put(message.id(), message);
    return true;
  }

  /// Whether the actor has handled or admitted a message, and has not failed it.
  public boolean hasTaken(MessageId message) {
    String id = message.toString();
    return open(id) != null || handled.message(id, true).isPresent();
  }

  private Work.@Nullable Message open(String id) {
    Work.Message message = admitted.get(id);
    return message == null || message.isOver() ? null : message;
  }

  /// Called when an actor that is not durable has handled a message.
  ///
  /// @return whether the sender still needs the confirmation
  public boolean handled(Work.Message message) {
    admitted.remove(message.id());
    handled.add(message.id(), COMPLETE);
    return !message.isOver();
  }

  /// Adds a completely handled message to a step.
  public void complete(Work.Message message, Step step, Instant now) {
    admitted.remove(message.id());
    record(message, COMPLETE, step, now);
    step.outputs.add(new Confirmation(message));
  }

  /// Marks a message as partly done, because a step stores a first part of its effects.
  public void begin(Work.Message message, Step step, Instant now) {
    record(message, Integer.toString(message.header().retries()), step, now);
  }

  private void record(Work.Message message, String reply, Step step, Instant now) {
    handled.add(message.id(), reply);
    var stored = new StoredReply(message.id(), reply, now, Optional.of(message.header().id()));
    step.add(new Step.Receipt(stored, Optional.empty(), !message.isRecorded));
    message.isRecorded = true;
    if (!message.isBegun) {
      step.works.add(message);
    }
    message.isBegun = true;
  }

  /// Called when the handler has not finished a message. Tells the sender why.
  ///
  /// @param thrown the exception of the handler
  /// @param isInterrupted whether a shutdown, a move or a kill has ended the handler
  public void failed(Work.Message message, Throwable thrown, boolean isInterrupted) {
    admitted = Lazy.writable(admitted);
    admitted.remove(message.id(), message);
    if (message.isOver()) {
      return;
    }
    AskFailure why;
    if (message.isBegun) {
      why =
          new AskFailure.HandledBefore(Failures.INTERRUPTED + ": " + ErrorTexts.withTrace(thrown));
    } else if (isInterrupted || message.isDisturbed()) {
      why = new AskFailure.NotSent(actor, ErrorTexts.text(thrown));
    } else {
      why = new AskFailure.Failed(thrown);
    }
    answer.accept(message.decide(why));
  }

  /// Confirms a message when its step is stored.
  record Confirmation(Work.Message message) implements Output {
    @Override
    public boolean isConfirmation() {
      return true;
    }

    @Override
    public void release() {
      message.decide(Done.DONE).release();
    }

    @Override
    public void discard(AskFailure failure) {
      message.giveBack(message.header().id(), "its effects were not stored");
    }
  }
}
