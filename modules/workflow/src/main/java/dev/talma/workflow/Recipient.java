package dev.talma.workflow;

import dev.talma.ActorRef;
import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/// An actor that gets a stored message at the end of a workflow.
sealed interface Recipient {
  ActorId actor();

  /// A workflow that awaits this one.
  ///
  /// @param key the key of its wait
  record Parent(ActorId actor, String key) implements Recipient {
    private static final String OF_PIVOT = "pivot";

    /// {@return a parent that has cancelled its child} It also hears when the child passes a pivot.
    static Parent ofPivot(ActorId actor) {
      return new Parent(actor, OF_PIVOT);
    }

    static boolean isOfPivot(String key) {
      return key.equals(OF_PIVOT);
    }

    /// {@return the key under which a workflow keeps the end of a workflow that it has started}
    ///
    /// @param id the id of the starting workflow
    /// @param call its start of the other workflow, or its wait for it
    /// @param number counts the starts of the other workflow, from 1
    static String keyOfStart(String id, Call call, int number) {
      return id + (number == 1 ? "" : "#" + number) + " " + call.name();
    }

    /// {@return the other workflow in a result of [#keyOfStart]; empty for any other key}
    static Optional<String> startedBy(String id, String key) {
      return Optional.of(key)
          .filter(_ -> key.startsWith(id + " ") || key.startsWith(id + "#"))
          .map(_ -> key.substring(key.indexOf(' ') + 1));
    }
  }

  /// The durable actor that has started the workflow. A function cannot be stored, so its message
  /// is stored instead, with a gap for the outcome.
  ///
  /// @param before the JSON of the message before the outcome
  /// @param after the JSON after the outcome
  record Starter(ActorId actor, String before, String after) implements Recipient {

    /// @throws IllegalArgumentException if the message does not contain the outcome once
    static <R> Starter of(
        ActorId actor,
        Codecs codecs,
        WorkflowType<?, R> type,
        String name,
        Function<? super Outcome<R>, ?> toMessage) {
      var status = WorkflowStatus.of(WorkflowStatus.Phase.RUNNING, UUID.randomUUID().toString());
      Outcome<R> placeholder = new Outcome<>(name, status, Optional.empty());
      Object message = toMessage.apply(placeholder);
      String whole = codecs.storage().translator(actor.type()).writeMessage(message);
      String gap = codecs.write(type.outcome(), placeholder).json();
      int at = whole.indexOf(gap);
      if (at < 0 || at != whole.lastIndexOf(gap)) {
        throw new IllegalArgumentException(
            "The workflow %s:%s was not started, because the message %s does not contain its outcome once. Give the message one component of the type Outcome, and pass the outcome unchanged"
                .formatted(type.name(), name, message.getClass().getName()));
      }
      return new Starter(actor, whole.substring(0, at), whole.substring(at + gap.length()));
    }
  }

  /// Sends the message, as a part of the calling actor's step.
  ///
  /// @throws RuntimeException if the system does not know the recipient's type, or its classes
  ///   cannot read the message
  @SuppressWarnings("unchecked") // the message is of the protocol of the recipient's type
  default <R> void tell(Codecs codecs, WorkflowType<?, R> type, String name, End end) {
    Object message = message(codecs, type, name, end);
    ((ActorRef<Object>) codecs.storage().references().refer(actor())).send(message);
  }

  /// {@return the message that tells of an end}
  default <R> Object message(Codecs codecs, WorkflowType<?, R> type, String name, End end) {
    Translator translator = codecs.storage().translator(actor().type());
    return switch (this) {
      case Parent parent -> new Command.Ended(parent.key, end);
      case Starter starter -> {
        Optional<R> result = end.result().map(value -> codecs.read(type.result(), value));
        Encoded outcome = codecs.write(type.outcome(), new Outcome<>(name, end.status(), result));
        yield translator.readMessage(starter.before + outcome.json() + starter.after);
      }
    };
  }
}
