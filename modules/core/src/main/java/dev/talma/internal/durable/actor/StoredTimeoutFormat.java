package dev.talma.internal.durable.actor;

import dev.talma.ActorType;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.support.TimeoutValueFormat;
import dev.talma.plumbing.StoredTimeout;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes and reads the stored text of a [StoredTimeout], such as
/// `[{"timeout":"java.lang.String:expiry","content":"java.time.Duration:PT15M"}]`.
///
/// The text is an array, because a reader that knows no timeouts could treat an object with unknown
/// fields as a message of the protocol.
final class StoredTimeoutFormat {
  private static final Pattern TEXT =
      Pattern.compile(
          "\\[\\{\"(timeout|timeout of state)\":\"([^\"]*)\",(?:\"content\":\"([^\"]*)\"|\"message\":(.*))}]",
          Pattern.DOTALL);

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

  private static String writeValue(Object value, String role, DurableActorDependencies actor) {
    Optional<String> text = TimeoutValueFormat.write(value);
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

  private static Object readValue(String text, ActorType<?> type) {
    try {
      return TimeoutValueFormat.read(text);
    } catch (ClassNotFoundException missing) {
      throw new UnreadableStateException(
          "A stored timeout of the type \"%s\" has the constant %s, which the program lacks"
              .formatted(type.name(), text.replace(':', '.')),
          missing);
    }
  }
}
