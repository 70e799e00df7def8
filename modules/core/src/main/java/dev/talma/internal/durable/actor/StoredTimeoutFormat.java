package dev.talma.internal.durable.actor;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.ActorType;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.plumbing.StoredTimeout;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes and reads the stored text of a [StoredTimeout], such as
/// `[{"timeout":"java.lang.String:expiry","content":"java.time.Duration:PT15M"}]`.
///
/// The text is an array, because a reader that knows no timeouts could treat an object with unknown
/// fields as a message of the protocol.
public final class StoredTimeoutFormat {
  private static final Pattern TEXT =
      Pattern.compile(
          "\\[\\{\"(timeout|timeout of state)\":\"([^\"]*)\",(?:\"content\":\"([^\"]*)\"|\"message\":(.*))}]",
          Pattern.DOTALL);

  private static final Map<String, Function<String, Object>> PARSERS =
      Map.of(
          String.class.getName(), text -> text,
          Integer.class.getName(), Integer::valueOf,
          Long.class.getName(), Long::valueOf,
          Double.class.getName(), Double::valueOf,
          BigDecimal.class.getName(), BigDecimal::new,
          Boolean.class.getName(), Boolean::valueOf,
          UUID.class.getName(), UUID::fromString,
          Duration.class.getName(), Duration::parse,
          Instant.class.getName(), Instant::parse);

  private StoredTimeoutFormat() {}

  /// @throws IllegalArgumentException if the name or the content cannot be stored
  static String write(StoredTimeout timeout, DurableActorDependencies actor) {
    Object content = timeout.content();
    return "[{\"%s\":\"%s\",%s}]"
        .formatted(
            timeout.isOfState() ? "timeout of state" : "timeout",
            writeValue(timeout.name(), "name", actor),
            actor.type().protocol().isInstance(content)
                ? "\"message\":" + actor.translator().writeMessage(content)
                : "\"content\":\"" + writeValue(content, "content", actor) + "\"");
  }

  /// {@return the text of a name or a content; empty if it has none} A moving timeout uses it, too.
  public static Optional<String> textOf(Object value) {
    if (value instanceof Enum<?> constant) {
      return Optional.of(constant.getDeclaringClass().getName() + ":" + constant.name());
    }
    String className = value.getClass().getName();
    return PARSERS.containsKey(className)
        ? Optional.of(className + ":" + URLEncoder.encode(value.toString(), UTF_8))
        : Optional.empty();
  }

  private static String writeValue(Object value, String role, DurableActorDependencies actor) {
    Optional<String> text = textOf(value);
    if (text.isPresent()) {
      return text.get();
    }
    throw new IllegalArgumentException(
        "%s is durable, and cannot store a timeout whose %s is a %s, so a restart would lose that timeout. Use a String, an enum, a Long, a UUID or a Duration; a content may also be a message of the machine's protocol"
            .formatted(actor.host(), role, value.getClass().getName()));
  }

  /// {@return empty if the text is that of another reminder}
  ///
  /// @throws UnreadableStateException if the current classes lack the name or the content
  static Optional<StoredTimeout> read(String stored, ActorType<?> type, Translator translator) {
    Matcher parts = TEXT.matcher(stored);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new StoredTimeout(
            !parts.group(1).equals("timeout"),
            readValue(parts.group(2), type),
            parts.group(3) != null
                ? readValue(parts.group(3), type)
                : translator.readMessage(parts.group(4))));
  }

  /// {@return the value with this [text][#textOf]}
  ///
  /// @throws UnreadableStateException if the current classes lack the constant of an enum
  public static Object readValue(String text, ActorType<?> type) {
    String className = text.substring(0, text.indexOf(':'));
    String value = URLDecoder.decode(text.substring(className.length() + 1), UTF_8);
    Function<String, Object> parser = PARSERS.get(className);
    if (parser != null) {
      return parser.apply(value);
    }
    try {
      ClassLoader loader = Thread.currentThread().getContextClassLoader();
      Object[] constants = Class.forName(className, false, loader).getEnumConstants();
      return Arrays.stream(constants == null ? new Object[0] : constants)
          .filter(it -> ((Enum<?>) it).name().equals(value))
          .findAny()
          .orElseThrow(ClassNotFoundException::new);
    } catch (ClassNotFoundException missing) {
      throw new UnreadableStateException(
          "A stored timeout of the type \"%s\" has the constant %s.%s, which the program lacks"
              .formatted(type.name(), className, value),
          missing);
    }
  }
}
