package dev.talma.workflow.internal.run;

import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.NoProcessException;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.TargetStoppedException;
import dev.talma.codec.RemoteCause;
import dev.talma.codec.format.exceptions.StoredExceptions;
import dev.talma.durable.ReusedIdException;
import dev.talma.durable.Translator;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.type.WorkflowCodecs;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Converts the outcome of one of the [KeptCalls] into the values of its entries, and back.
///
/// A reply has one entry. An exception has a second entry if it carries more than its causes: the exception
/// with which the receiver has crashed, or the first reply to a reused id.
///
/// @param replies makes the translator of the receiver
/// @param <R> the type of the reply
record KeptOutcomeCodec<R>(Request<?, R> request, Supplier<Translator> replies) {
  Encoded writeReply(Object reply) {
    return WorkflowCodecs.checked(Encoded.REPLIED, replies.get().writeReply(request, reply));
  }

  List<Encoded> write(AskException failure) {
    Optional<Encoded> detail =
        switch (failure) {
          case TargetStoppedException it -> crash(it.reason());
          case NoProcessException it -> crash(it.reason());
          default ->
              failure.getCause() instanceof ReusedIdException reused
                  ? reused.firstReply().map(this::writeReply)
                  : Optional.empty();
        };
    return Stream.concat(Stream.of(thrown(failure)), detail.stream()).toList();
  }

  private static Optional<Encoded> crash(ExitReason reason) {
    return reason instanceof ExitReason.Crashed(Throwable cause)
        ? Optional.of(thrown(cause))
        : Optional.empty();
  }

  private static Encoded thrown(Throwable failure) {
    return new Encoded(Encoded.THREW, StoredExceptions.write(failure));
  }

  /// {@return code that returns the stored reply, or throws the stored exception}
  Supplier<R> read(List<Encoded> values) {
    if (values.getFirst().type().equals(Encoded.REPLIED)) {
      R reply = readReply(values.getFirst());
      return () -> reply;
    }
    AskException failure = readFailure(values, Optional.empty());
    return () -> {
      throw failure;
    };
  }

  @SuppressWarnings("unchecked") // the request determines the type of the reply
  private R readReply(Encoded value) {
    return (R) replies.get().readReply(request, value.json());
  }

  /// {@return the exception as it is stored, which the first execution and each replay get}
  ///
  /// @param original is added as a suppressed exception, for its stack trace
  AskException readFailure(List<Encoded> values, Optional<AskException> original) {
    AskException failure =
        switch (StoredExceptions.read(values.getFirst().json())) {
          case AskException known -> known;
          case RemoteCause standIn -> rebuild(standIn, values.stream().skip(1).findFirst());
          case Throwable other -> new AskException(String.valueOf(other.getMessage()), other);
        };
    original.ifPresent(failure::addSuppressed);
    return failure;
  }

  private AskException rebuild(RemoteCause standIn, Optional<Encoded> detail) {
    String message = String.valueOf(standIn.getMessage());
    Optional<Throwable> cause =
        Optional.ofNullable(standIn.getCause()).map(it -> rebuildCause(it, detail));
    if (is(standIn, RequestFailedException.class)) {
      return new RequestFailedException(message, cause.orElse(standIn));
    } else if (is(standIn, TargetStoppedException.class)) {
      return new TargetStoppedException(message, reason(detail).orElse(ExitReason.shutdown()));
    } else if (is(standIn, NoProcessException.class)) {
      return new NoProcessException(message, reason(detail).orElse(ExitReason.noProcess()));
    }
    AskException failure = withMessage(standIn.type(), message);
    cause.ifPresent(failure::initCause);
    return failure;
  }

  private Throwable rebuildCause(Throwable cause, Optional<Encoded> firstReply) {
    return is(cause, ReusedIdException.class)
        ? new ReusedIdException(
            String.valueOf(cause.getMessage()),
            firstReply.map(this::readReply),
            Optional.ofNullable(cause.getCause()))
        : cause;
  }

  private static Optional<ExitReason> reason(Optional<Encoded> crash) {
    return crash.map(it -> new ExitReason.Crashed(StoredExceptions.read(it.json())));
  }

  private static boolean is(Throwable stored, Class<?> type) {
    return stored instanceof RemoteCause standIn && standIn.type().equals(type.getName());
  }

  /// The other exceptions of an ask need only a message. Some are in the module of clusters, on which this
  /// module does not depend.
  private static AskException withMessage(String type, String message) {
    try {
      ClassLoader loader = Objects.requireNonNull(AskException.class.getClassLoader());
      return Class.forName(type, false, loader)
          .asSubclass(AskException.class)
          .getConstructor(String.class)
          .newInstance(message);
    } catch (ReflectiveOperationException | ClassCastException _) {
      return new AskException(message);
    }
  }
}
