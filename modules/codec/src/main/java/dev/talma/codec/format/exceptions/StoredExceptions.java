package dev.talma.codec.format.exceptions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.codec.RemoteCause;
import dev.talma.codec.format.json.ActorJsonCodec;
import dev.talma.codec.format.types.ExceptionMapping.Parts;
import dev.talma.codec.format.types.ThrowableCodec;
import dev.talma.durable.RepeatedFailure;
import dev.talma.plumbing.Causes;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Writes and reads the exceptions that a store keeps, without their stack traces.
///
/// The answer to a request is a text such as `com.shop.NoFunds: 5 cents; caused by java.io.IOException`.
/// If that text would give another exception, for example one without its fields, the exception follows
/// as JSON. The JSON looks like a further cause, and is in Base64, because release 13 shows the whole
/// text as the message of a [RepeatedFailure].
public final class StoredExceptions {
  private static final String CAUSE = "; caused by ";
  private static final String EXACT = CAUSE + "dev.talma.codec.Fields: ";
  private static final Pattern BEFORE_CAUSE =
      Pattern.compile(CAUSE + "(?=[\\p{javaJavaIdentifierPart}.]+(: |$|" + CAUSE + "))");
  private static final ActorJsonCodec.Kind JSON = ActorJsonCodec.ofValue(Form.class, "exception");

  /// The stored form of an exception.
  ///
  /// @param fields the values as JSON, by the names of the fields
  record Form(
      String type, Optional<String> message, Map<String, String> fields, Optional<Form> cause) {

    private static Form of(Throwable thrown, int depth) {
      return new Form(
          ThrowableCodec.typeOf(thrown),
          Optional.ofNullable(ThrowableCodec.said(thrown, thrown::getMessage)),
          KnownExceptions.MAPPING.fieldsOf(thrown),
          Optional.ofNullable(Causes.next(thrown))
              .filter(_ -> depth < ThrowableCodec.DEPTH)
              .map(cause -> of(cause, depth + 1)));
    }

    private static Form parse(String text) {
      Optional<Form> chain = Optional.empty();
      for (String each : List.of(BEFORE_CAUSE.split(text, ThrowableCodec.DEPTH)).reversed()) {
        String[] parts = each.split(": ", 2);
        Optional<String> message = Stream.of(parts).skip(1).findFirst();
        chain = Optional.of(new Form(parts[0], message, Map.of(), chain));
      }
      return chain.orElseThrow();
    }

    private Throwable exception() {
      var parts =
          new Parts(type, message.orElse(null), fields, cause.map(Form::exception).orElse(null));
      return ThrowableCodec.assemble(
          parts, KnownExceptions.MAPPING, new StackTraceElement[0], List.of());
    }
  }

  private StoredExceptions() {}

  /// {@return the class, the message, the fields and the causes of an exception, as JSON}
  public static String write(Throwable thrown) {
    return JSON.write(Form.of(thrown, 1));
  }

  /// {@return the exception that [#write] has written} An unknown class gives a [RemoteCause].
  public static Throwable read(String json) {
    return ((Form) JSON.read(json)).exception();
  }

  /// {@return what the store keeps of the exception with which a request has failed}
  ///
  /// @param text the classes and messages of the exception and its causes
  public static String writeAnswer(Throwable thrown, String text) {
    Form exact = Form.of(thrown, 1);
    return exact.equals(Form.parse(text)) && !text.contains(EXACT)
        ? text
        : text + EXACT + Base64.getEncoder().encodeToString(JSON.write(exact).getBytes(UTF_8));
  }

  /// {@return the exception that [#writeAnswer] has written} An unknown class gives a
  /// [RepeatedFailure], whose cause is the first known exception in the chain.
  public static Throwable readAnswer(String stored) {
    int end = stored.lastIndexOf(EXACT);
    Optional<Form> exact =
        end < 0 ? Optional.empty() : decode(stored.substring(end + EXACT.length()));
    String text = exact.isPresent() ? stored.substring(0, end) : stored;
    Throwable restored = exact.orElseGet(() -> Form.parse(text)).exception();
    if (!(restored instanceof RemoteCause)) {
      return restored;
    }
    var repeated = new RepeatedFailure(text);
    Causes.of(restored)
        .filter(it -> !(it instanceof RemoteCause))
        .findFirst()
        .ifPresent(repeated::initCause);
    return repeated;
  }

  private static Optional<Form> decode(String base64) {
    try {
      return Optional.of((Form) JSON.read(new String(Base64.getDecoder().decode(base64), UTF_8)));
    } catch (RuntimeException endOfAMessage) {
      return Optional.empty();
    }
  }

  /// {@return the exception for a [RepeatedFailure] of another node} That node may not have known a
  /// class that this node knows.
  static Throwable readRepeated(Parts parts) {
    String text = String.valueOf(parts.message());
    Throwable known = text.contains(RepeatedFailure.class.getName()) ? null : readAnswer(text);
    return known == null || (known instanceof RepeatedFailure && parts.cause() != null)
        ? new RepeatedFailure(text).initCause(parts.cause())
        : known;
  }
}
