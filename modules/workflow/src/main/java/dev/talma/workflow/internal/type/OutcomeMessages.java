package dev.talma.workflow.internal.type;

import dev.talma.ActorRef;
import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueType;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Recipient;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/// Makes the messages that leave a workflow at its end.
///
/// @param <R> the type of the result
public record OutcomeMessages<R>(WorkflowRef<?, R> workflow) {
  /// {@return the recipient for an actor that starts the workflow}
  ///
  /// @throws IllegalArgumentException if the message does not contain the outcome once
  public Recipient starter(ActorId actor, Function<? super Outcome<R>, ?> toMessage) {
    WorkflowCodecs codecs = workflow.codecs();
    var status = new WorkflowStatus(Phase.RUNNING, UUID.randomUUID().toString(), Optional.empty());
    Outcome<R> placeholder = new Outcome<>(workflow.name(), status, Optional.empty());
    Object message = toMessage.apply(placeholder);
    String whole = codecs.storage().translator(actor.type()).writeMessage(message);
    String gap = codecs.write(workflow.type().outcome(), placeholder).json();
    int at = whole.indexOf(gap);
    if (at < 0 || at != whole.lastIndexOf(gap)) {
      throw new IllegalArgumentException(
          "The workflow %s was not started, because the message %s does not contain its outcome once. Give the message one component of the type Outcome, and pass the outcome unchanged"
              .formatted(workflow, message.getClass().getName()));
    }
    return new Recipient.Starter(actor, whole.substring(0, at), whole.substring(at + gap.length()));
  }

  /// Tells a recipient of the end, as a part of the calling actor's unit of work.
  ///
  /// @throws RuntimeException if the system does not know the recipient's type, or its classes
  ///   cannot read the message
  @SuppressWarnings("unchecked") // the message is of the protocol of the recipient's type
  public void tell(Recipient recipient, End end) {
    Object message = message(recipient, end);
    ((ActorRef<Object>) workflow.codecs().storage().references().refer(recipient.actor()))
        .send(message);
  }

  /// {@return the message that tells a recipient of an end}
  public Object message(Recipient recipient, End end) {
    WorkflowCodecs codecs = workflow.codecs();
    Translator translator = codecs.storage().translator(recipient.actor().type());
    return switch (recipient) {
      case Recipient.Parent parent -> new Command.Ended(parent.key(), end);
      case Recipient.Starter starter -> {
        Optional<R> result =
            end.result().map(value -> codecs.read(workflow.type().result(), value));
        var outcome = new Outcome<>(workflow.name(), end.status(), result);
        String json = codecs.writeResult(workflow.type().outcome(), outcome).json();
        yield translator.readMessage(starter.before() + json + starter.after());
      }
    };
  }

  /// {@return the value of a signal; empty if the classes cannot read it}
  public Optional<Object> read(Entry message) {
    try {
      return workflow
          .type()
          .messageClass(message.messageClass())
          .map(it -> workflow.codecs().read(ValueType.of(it), message.value()));
    } catch (UnreadableStateException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  public boolean isExpendable(Entry signal) {
    return workflow.type().isExpendable(signal.messageClass(), read(signal));
  }

  /// Makes a dead letter of an unread signal.
  public void discard(Object letter) {
    workflow.system().<Object>via(workflow.toString(), Optional::empty).send(letter);
  }
}
