package dev.talma.internal.durable.actor;

import dev.talma.ActorStoppingException;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.durable.io.BlockingStoreReader;
import dev.talma.internal.work.ForwardedRequest;
import dev.talma.plumbing.SafeToString;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The stored format of a forwarded request. The store keeps a [ForwardedRequest] as a further
/// field in the JSON of [dev.talma.durable.RequestNote#request()].
public record ForwardedRequestFormat(
    Function<String, @Nullable ActorType<?>> types, BlockingStoreReader reader) {
  private static final String BEGIN = "{\"forwarded as\":\"";

  /// Whether the target remembers ids, so that it may get the request twice.
  boolean isRepeatable(ForwardedRequest forward) {
    ActorType<?> type = types.apply(forward.to().type());
    return type != null && type.isDurable();
  }

  /// {@return the text of a request, with a forward if that can be stored}
  Optional<String> addTo(Optional<String> request, ForwardedRequest forward) {
    ActorId to = forward.to();
    String text;
    try {
      text = translator(to).writeMessage(forward.message());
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
  Optional<ForwardedRequest> read(String stored) {
    if (!stored.startsWith(BEGIN)) {
      return Optional.empty();
    }
    List<String> parts =
        Stream.of(stored.substring(BEGIN.length(), endOf(stored)).split(" ", -1))
            .map(part -> URLDecoder.decode(part, StandardCharsets.UTF_8))
            .toList();
    var to = new ActorId(parts.get(0), parts.get(1));
    try {
      return Optional.of(new ForwardedRequest(to, translator(to).readMessage(parts.get(2))));
    } catch (IllegalArgumentException | UnreadableStateException _) {
      return Optional.empty();
    }
  }

  private static int endOf(String stored) {
    return stored.indexOf('"', BEGIN.length());
  }

  private Translator translator(ActorId to) {
    ActorType<?> type = types.apply(to.type());
    if (type == null) {
      throw new IllegalArgumentException(
          "the system does not know the type of " + SafeToString.of(to));
    }
    return reader.translator(type);
  }
}
