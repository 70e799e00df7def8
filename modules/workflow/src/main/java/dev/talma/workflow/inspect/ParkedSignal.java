package dev.talma.workflow.inspect;

import java.util.Map;
import java.util.Optional;

/// A parked signal for a workflow, without its stored envelope.
///
/// @param json its contents
/// @param isUnread whether the workflow has confirmed the signal, and has ended without reading it
public record ParkedSignal(String messageClass, String id, String json, boolean isUnread) {
  /// {@return the signal in a stored message; empty for any other message}
  public static Optional<ParkedSignal> in(String message) {
    Map<String, String> values = JsonValues.of(message);
    String messageClass = values.get("/messageClass");
    String id = values.get("/id");
    String json = values.get("/message/json");
    return "Deliver".equals(values.get("/type"))
            && messageClass != null
            && id != null
            && json != null
        ? Optional.of(
            new ParkedSignal(
                messageClass, id, json.strip(), Boolean.parseBoolean(values.get("/isUnread"))))
        : Optional.empty();
  }

  /// Whether a stored message is the cancellation of a workflow.
  public static boolean isCancellation(String message) {
    Map<String, String> values = JsonValues.of(message);
    return "Cancel".equals(values.get("/type")) && values.containsKey("/isFromActor");
  }

  /// {@return the signal in words, without its contents}
  public String words() {
    return "the signal %s with the id \"%s\"".formatted(messageClass, id);
  }
}
