package dev.talma.internal.support;

import static java.nio.charset.StandardCharsets.UTF_8;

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

/// Writes and reads the name or the content of a timeout as a text, such as `java.time.Duration:PT15M`.
/// Stored timeouts and moving timeouts have the same texts, so their list of classes never changes. Any
/// other value is written as JSON.
public final class TimeoutValueFormat {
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

  private TimeoutValueFormat() {}

  /// {@return the text of a name or a content; empty if it has none}
  public static Optional<String> write(Object value) {
    if (value instanceof Enum<?> constant) {
      return Optional.of(constant.getDeclaringClass().getName() + ":" + constant.name());
    }
    String className = value.getClass().getName();
    return PARSERS.containsKey(className)
        ? Optional.of(className + ":" + URLEncoder.encode(value.toString(), UTF_8))
        : Optional.empty();
  }

  /// {@return the value with this text}
  ///
  /// @throws ClassNotFoundException if the program lacks the enum, or its constant
  public static Object read(String text) throws ClassNotFoundException {
    String className = text.substring(0, text.indexOf(':'));
    String value = URLDecoder.decode(text.substring(className.length() + 1), UTF_8);
    Function<String, Object> parser = PARSERS.get(className);
    if (parser != null) {
      return parser.apply(value);
    }
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Object[] constants = Class.forName(className, false, loader).getEnumConstants();
    return Arrays.stream(constants == null ? new Object[0] : constants)
        .filter(it -> ((Enum<?>) it).name().equals(value))
        .findAny()
        .orElseThrow(() -> new ClassNotFoundException(className + "." + value));
  }
}
