package dev.talma.internal.durable.actor;

import dev.talma.ActorType;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.support.TimeoutValueFormat;
import dev.talma.plumbing.StoredTimeout;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes and reads the stored text of a [StoredTimeout], such as
/// `[{"timeout":"java.lang.String:expiry","content":"java.time.Duration:PT15M"}]`.
///
/// Such a text has only [simple values][TimeoutValueFormat], or a message as its content. It never
/// changes, because older releases read it. With any other name or content, the
/// [translator][Translator#writeValues] writes both: `[{"timeout":{"name":{…},"content":{…}}}]`.
///
/// The text is an array, because a reader that knows no timeouts could treat an object with unknown
/// fields as a message of the protocol.
final class StoredTimeoutFormat {
  private static final Pattern TEXT =
      Pattern.compile(
          "\\[\\{\"(timeout|timeout of state)\":(?:\"([^\"]*)\",(?:\"content\":\"([^\"]*)\"|\"message\":(.*))|(\\{.*}))}]",
          Pattern.DOTALL);

  private static final String NAME = "name";
  private static final String CONTENT = "content";

  private StoredTimeoutFormat() {}

  /// @throws IllegalArgumentException if the name or the content cannot be stored
  static String write(StoredTimeout timeout, DurableActorDependencies actor) {
    String kind = timeout.isOfState() ? "timeout of state" : "timeout";
    Object content = timeout.content();
    Optional<String> name = TimeoutValueFormat.write(timeout.name());
    if (name.isPresent()) {
      Optional<String> rest =
          actor.type().protocol().isInstance(content)
              ? Optional.of("\"message\":" + actor.translator().writeMessage(content))
              : TimeoutValueFormat.write(content).map(it -> "\"content\":\"" + it + "\"");
      if (rest.isPresent()) {
        return "[{\"%s\":\"%s\",%s}]".formatted(kind, name.get(), rest.get());
      }
    }
    try {
      Map<String, Object> values = new LinkedHashMap<>();
      values.put(NAME, timeout.name());
      values.put(CONTENT, content);
      String text = actor.translator().writeValues(values);
      StoredTimeout copy = of(timeout.isOfState(), actor.translator().readValues(text));
      if (!copy.name().equals(timeout.name())) {
        throw new IllegalArgumentException(
            "The name differs from its copy, so nothing could cancel the timeout");
      }
      return "[{\"%s\":%s}]".formatted(kind, text);
    } catch (IllegalArgumentException | UnreadableStateException e) {
      throw new IllegalArgumentException(
          "%s is durable, and cannot store a timeout whose content is a %s and whose name is a %s, so a restart would lose that timeout. %s"
              .formatted(
                  actor.host(),
                  content.getClass().getName(),
                  timeout.name().getClass().getName(),
                  e.getMessage()),
          e);
    }
  }

  /// {@return empty if the text is that of another reminder}
  ///
  /// @throws UnreadableStateException if the current classes lack the name or the content
  static Optional<StoredTimeout> read(String stored, ActorType<?> type, Translator translator) {
    Matcher parts = TEXT.matcher(stored);
    if (!parts.matches()) {
      return Optional.empty();
    }
    boolean isOfState = !parts.group(1).equals("timeout");
    if (parts.group(5) != null) {
      return Optional.of(of(isOfState, translator.readValues(parts.group(5))));
    }
    return Optional.of(
        new StoredTimeout(
            isOfState,
            readValue(parts.group(2), type, translator),
            parts.group(3) != null
                ? readValue(parts.group(3), type, translator)
                : translator.readMessage(parts.group(4))));
  }

  private static StoredTimeout of(boolean isOfState, Map<String, Object> values) {
    Object name = values.get(NAME);
    Object content = values.get(CONTENT);
    if (name == null || content == null) {
      throw new UnreadableStateException("A stored timeout lacks its name or its content");
    }
    return new StoredTimeout(isOfState, name, content);
  }

  private static Object readValue(String text, ActorType<?> type, Translator translator) {
    try {
      return TimeoutValueFormat.read(text);
    } catch (ClassNotFoundException missing) {
      int colon = text.indexOf(':');
      return translator
          .renamedConstant(text.substring(0, colon), text.substring(colon + 1))
          .orElseThrow(() ->
              new UnreadableStateException(
                  "A stored timeout of the type \"%s\" has the constant %s, which the program lacks"
                      .formatted(type.name(), text.replace(':', '.')),
                  missing));
    }
  }
}
