package dev.talma.internal.durable;

import dev.talma.ActorStoppingException;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where an actor has forwarded a request with an id. If the forwarder has stored effects, its
/// handler must not run again. So a repeated request without an outcome takes this way at once.
///
/// The store keeps it as a further field in the JSON of [dev.talma.durable.RequestNote#request()].
/// Older nodes ignore that field.
///
/// @param message the forwarded request
public record Forward(ActorId to, Object message) {
  private static final String BEGIN = "{\"forwarded as\":\"";

  /// Whether the target remembers ids, so that it may get the request twice.
  boolean isRepeatable(Commits commits) {
    ActorType<?> type = commits.system.host.type(to.type());
    return type != null && type.isDurable();
  }

  /// {@return the text of a request, with this forward if that can be stored}
  Optional<String> addTo(Optional<String> request, Commits commits) {
    String text;
    try {
      text = translator(commits, to).writeMessage(message);
    } catch (IllegalArgumentException | CompletionException | ActorStoppingException _) {
      return request;
    }
    String fields =
        request.filter(it -> it.startsWith("{\"")).map(it -> "," + it.substring(1)).orElse("}");
    return Optional.of(
        Stream.of(to.type(), to.name(), text)
            .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8))
            .collect(Collectors.joining(" ", BEGIN, "\"" + fields)));
  }

  /// {@return the text that [#addTo] has got}
  static Optional<String> requestIn(String stored) {
    if (!stored.startsWith(BEGIN)) {
      return Optional.of(stored);
    }
    String fields = stored.substring(endOf(stored) + 2);
    return fields.isEmpty() ? Optional.empty() : Optional.of("{" + fields);
  }

  /// {@return empty if the text has no forward, or if this node cannot read it}
  static Optional<Forward> read(String stored, Commits commits) {
    if (!stored.startsWith(BEGIN)) {
      return Optional.empty();
    }
    List<String> parts =
        Stream.of(stored.substring(BEGIN.length(), endOf(stored)).split(" ", -1))
            .map(part -> URLDecoder.decode(part, StandardCharsets.UTF_8))
            .toList();
    var to = new ActorId(parts.get(0), parts.get(1));
    try {
      return Optional.of(new Forward(to, translator(commits, to).readMessage(parts.get(2))));
    } catch (IllegalArgumentException | UnreadableStateException _) {
      return Optional.empty();
    }
  }

  private static int endOf(String stored) {
    return stored.indexOf('"', BEGIN.length());
  }

  private static Translator translator(Commits commits, ActorId to) {
    ActorType<?> type = commits.system.host.type(to.type());
    if (type == null) {
      throw new IllegalArgumentException("the system does not know the type of " + to);
    }
    return commits.answerTo(commits.system.writer.translator(type));
  }
}
