package dev.talma.codec.format.json;

import dev.talma.ExitReason;
import dev.talma.codec.RemoteCause;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.ThrowableCodec;
import dev.talma.codec.format.types.TypeGraphWalker;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts exceptions and exit reasons to JSON. This class first converts exceptions and exit
/// reasons to the records [Cause] and [Reason].
final class JsonThrowableConverter {
  private static final Pattern FRAME = Pattern.compile("(.*)\\.([^.]*)\\((.*):(-?\\d{1,9})\\)");

  /// The type [Cause].
  static final JavaType CAUSE = type(Cause.class);

  /// The type [Reason].
  static final JavaType REASON = type(Reason.class);

  private JsonThrowableConverter() {}

  private static JavaType type(Class<?> type) {
    return new TypeGraphWalker(UnaryOperator.identity(), false).type(type, type.getName());
  }

  /// Contains the data of an exception.
  ///
  /// @param type the class name of the exception
  /// @param stack the stack trace, with elements such as `shop.Cart.add(Cart.java:12)`
  record Cause(
      String type,
      Optional<String> message,
      List<String> stack,
      Optional<Cause> cause,
      List<Cause> suppressed) {

    private static Cause of(Throwable thrown) {
      return ofCopy(ThrowableCodec.copy(thrown));
    }

    private static Cause ofCopy(RemoteCause thrown) {
      return new Cause(
          thrown.type(),
          Optional.ofNullable(thrown.getMessage()),
          Arrays.stream(thrown.getStackTrace()).map(Cause::text).toList(),
          Optional.ofNullable((RemoteCause) thrown.getCause()).map(Cause::ofCopy),
          Arrays.stream(thrown.getSuppressed()).map(it -> ofCopy((RemoteCause) it)).toList());
    }

    private static String text(StackTraceElement frame) {
      return frame.getClassName()
          + "."
          + frame.getMethodName()
          + "("
          + (frame.getFileName() == null ? "" : frame.getFileName())
          + ":"
          + frame.getLineNumber()
          + ")";
    }

    private static StackTraceElement frame(String text) {
      Matcher parts = FRAME.matcher(text);
      return parts.matches()
          ? new StackTraceElement(
              parts.group(1),
              parts.group(2),
              parts.group(3).isEmpty() ? null : parts.group(3),
              Integer.parseInt(parts.group(4)))
          : new StackTraceElement(text, "", "", -1);
    }

    private RemoteCause exception() {
      RemoteCause exception =
          new RemoteCause(
              type,
              message.orElse(""),
              message.isPresent(),
              stack.stream().map(Cause::frame).toArray(StackTraceElement[]::new));
      cause.ifPresent(it -> exception.initCause(it.exception()));
      suppressed.forEach(it -> exception.addSuppressed(it.exception()));
      return exception;
    }
  }

  /// Contains the data of an [ExitReason]. The details of the exit reason are converted to strings.
  sealed interface Reason {
    record Normal() implements Reason {}

    record Shutdown(Optional<String> detail) implements Reason {}

    record Killed() implements Reason {}

    record Crashed(Cause cause) implements Reason {}

    record NoProcess() implements Reason {}

    record NoConnection() implements Reason {}

    private static Reason of(ExitReason reason) {
      return switch (reason) {
        case ExitReason.Normal() -> new Normal();
        case ExitReason.Shutdown(Optional<Object> detail) ->
            new Shutdown(detail.map(it -> String.valueOf(ThrowableCodec.said(it, it::toString))));
        case ExitReason.Killed() -> new Killed();
        case ExitReason.Crashed(Throwable cause) -> new Crashed(Cause.of(cause));
        case ExitReason.NoProcess() -> new NoProcess();
        case ExitReason.NoConnection() -> new NoConnection();
      };
    }

    private ExitReason reason() {
      return switch (this) {
        case Normal() -> ExitReason.normal();
        case Shutdown(Optional<String> detail) ->
            detail.<ExitReason>map(ExitReason::shutdown).orElseGet(ExitReason::shutdown);
        case Killed() -> ExitReason.killed();
        case Crashed(Cause cause) -> ExitReason.crashed(cause.exception());
        case NoProcess() -> ExitReason.noProcess();
        case NoConnection() -> ExitReason.noConnection();
      };
    }
  }

  /// {@return the converter for exceptions}
  ///
  /// @param records the converter for the record [Cause]
  static ValueToJsonConverter causes(ValueToJsonConverter records) {
    return ValueToJsonConverters.mapped(
        records, it -> Cause.of((Throwable) it), it -> ((Cause) it).exception());
  }

  /// {@return the converter for exit reasons}
  ///
  /// @param records the converter for the record [Reason]
  static ValueToJsonConverter reasons(ValueToJsonConverter records) {
    return ValueToJsonConverters.mapped(
        records, it -> Reason.of((ExitReason) it), it -> ((Reason) it).reason());
  }
}
