package dev.talma.internal;

import dev.talma.Done;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.durable.Translator;
import dev.talma.plumbing.SafeToString;
import dev.talma.remote.AskFailure;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The content of an envelope of the [InstanceRelay]. Instances of two releases read each other's
/// messages, so the names of the kinds and the order of the fields must stay.
///
/// @param number pairs an answer with its question
/// @param fields in a question, the first two are the type and the name of the receiver
record InstanceRelayMessage(Kind kind, long number, List<String> fields) {
  enum Kind {
    MESSAGE,
    REQUEST,
    STORED,
    PROBE,
    RETRY,
    REPLY,
    FAILED,
    HANDLED_BEFORE,

    /// The actor has not answered, through no fault of the question.
    LOST
  }

  static InstanceRelayMessage parse(String text) {
    List<String> all =
        Stream.of(text.split(" ", -1))
            .map(it -> URLDecoder.decode(it, StandardCharsets.UTF_8))
            .toList();
    return new InstanceRelayMessage(
        Kind.valueOf(all.get(0)), Long.parseLong(all.get(1)), all.subList(2, all.size()));
  }

  String text() {
    return fields.stream()
        .map(it -> URLEncoder.encode(it, StandardCharsets.UTF_8))
        .collect(Collectors.joining(" ", kind + " " + number + " ", ""));
  }

  private static InstanceRelayMessage of(Kind kind, long number, Object... fields) {
    return new InstanceRelayMessage(kind, number, Stream.of(fields).map(String::valueOf).toList());
  }

  boolean isAnswer() {
    return kind.compareTo(Kind.REPLY) >= 0;
  }

  ActorId receiver() {
    return new ActorId(fields.get(0), fields.get(1));
  }

  /// {@return an envelope as a question; empty if it concerns only an actor in this process}
  static Optional<InstanceRelayMessage> question(
      long number, ActorId to, Envelope envelope, Translator translator) {
    return Optional.ofNullable(
        switch (envelope.message()) {
          case Delivery<?> it ->
              of(
                  Kind.STORED,
                  number,
                  to.type(),
                  to.name(),
                  it.id().sender().type(),
                  it.id().sender().name(),
                  it.id().number(),
                  translator.writeMessage(it.message()),
                  it.after(),
                  it.retries());
          case DeliveryProbe(MessageId id) ->
              of(
                  Kind.PROBE,
                  number,
                  to.type(),
                  to.name(),
                  id.sender().type(),
                  id.sender().name(),
                  id.number());
          case RetryParked(String id) -> of(Kind.RETRY, number, to.type(), to.name(), id);
          case Object _ when envelope.isSystem() -> null;
          default ->
              of(
                  envelope.ask().isPresent() ? Kind.REQUEST : Kind.MESSAGE,
                  number,
                  to.type(),
                  to.name(),
                  translator.writeMessage(envelope.message));
        });
  }

  /// {@return the envelope of this question}
  ///
  /// @param asks makes the ask that gets the answer to a request
  Envelope envelope(Translator translator, Function<Object, PendingAsk> asks) {
    return switch (kind) {
      case STORED -> {
        var delivery =
            new Delivery<>(
                messageId(),
                true,
                translator.readMessage(fields.get(5)),
                Long.parseLong(fields.get(6)),
                Integer.parseInt(fields.get(7)));
        yield new DurableMessageEnvelope(delivery, null, asks.apply(delivery), false, false);
      }
      case PROBE -> {
        var probe = new DeliveryProbe(messageId());
        yield new DeliveryProbe.InMailbox(probe, null, asks.apply(probe));
      }
      case RETRY -> {
        var retry = new RetryParked(fields.get(2));
        yield new AskEnvelope.OfSystem(retry, null, asks.apply(retry));
      }
      case REQUEST -> {
        Object request = translator.readMessage(fields.get(2));
        yield new AskEnvelope(request, null, asks.apply(request));
      }
      default -> new Envelope(translator.readMessage(fields.get(2)), null);
    };
  }

  private MessageId messageId() {
    return new MessageId(new ActorId(fields.get(2), fields.get(3)), Long.parseLong(fields.get(4)));
  }

  /// {@return the answer to this question}
  InstanceRelayMessage answer(Object request, Object outcome, Translator translator) {
    return switch (outcome) {
      case AskFailure.Failed(Throwable cause) -> failed(cause);
      case AskFailure.Stopped(_, ExitReason.Crashed(Throwable cause)) when kind == Kind.REQUEST ->
          failed(cause);
      case AskFailure.HandledBefore(Object why) -> of(Kind.HANDLED_BEFORE, number, why);
      case AskFailure _ -> of(Kind.LOST, number, "");
      default ->
          of(
              Kind.REPLY,
              number,
              kind == Kind.REQUEST
                  ? translator.writeReply((Request<?, ?>) request, outcome)
                  : outcome);
    };
  }

  InstanceRelayMessage failed(Throwable cause) {
    return of(Kind.FAILED, number, SafeToString.of(cause));
  }

  /// {@return the reply or the failure in this answer, which is not [Kind#LOST]}
  Object outcome(Kind question, Object request, Translator translator) {
    String value = fields.getFirst();
    return switch (kind) {
      case FAILED ->
          new AskFailure.Failed(
              new IllegalStateException("In the instance that runs the actor: " + value));
      case HANDLED_BEFORE -> new AskFailure.HandledBefore(value);
      default ->
          switch (question) {
            case REQUEST -> translator.readReply((Request<?, ?>) request, value);
            case RETRY -> Boolean.valueOf(value);
            default -> Done.DONE;
          };
    };
  }
}
