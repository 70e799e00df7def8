package dev.talma.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.internal.stored.DurableSystemHost;
import dev.talma.internal.support.LossySerializationCheck;
import dev.talma.internal.support.TimeoutValueFormat;
import dev.talma.plumbing.ClassCheck;
import dev.talma.plumbing.Values;
import java.net.URLDecoder;
import java.net.URLEncoder;
import org.jspecify.annotations.Nullable;

/// Writes and reads the name or the content of a moving timeout. A value keeps its [short
/// text][TimeoutValueFormat] if it has one. Any other value is the JSON with which a durable machine stores it.
///
/// That JSON is wrapped like a short text, as in `value of shop.Hold:%7B…`. A node that knows only short
/// texts then finds no enum `value of shop.Hold`, logs the loss of that timeout, and keeps the machine. With
/// a bare JSON, the machine would crash there, and lose its state.
///
/// *Threading*: any thread. Each system has one object.
public final class HandoffValueFormat {
  private static final String JSON = "value of ";

  /// Null until the first value without a short text.
  private volatile ClassCheck.@Nullable MovedValueCodec codec;

  /// Makes the format of one system.
  public HandoffValueFormat() {}

  /// Reads the text back, so that the machine learns at the call what the next node would reject.
  ///
  /// @param code the class of the machine
  /// @param isName whether the machine finds its timeout by this value
  /// @throws IllegalArgumentException if the value cannot move
  String write(ActorRuntime<?> cell, Object value, Class<?> code, boolean isName) {
    return TimeoutValueFormat.write(value)
        .orElseGet(() -> {
          String json = codec(cell).write(value);
          Object copy = codec(cell).read(json, code);
          if (isName && !copy.equals(value)) {
            throw new IllegalArgumentException(
                "The name differs from its copy, so nothing could cancel the timeout");
          }
          return JSON
              + Values.declaredClass(value).getName()
              + ":"
              + URLEncoder.encode(json, UTF_8);
        });
  }

  /// @throws ClassNotFoundException if the program lacks an enum, or its constant
  /// @throws IllegalArgumentException if the program cannot read any other value
  Object read(ActorRuntime<?> cell, String text, Class<?> code) throws ClassNotFoundException {
    return text.startsWith(JSON)
        ? codec(cell).read(URLDecoder.decode(text.substring(text.indexOf(':') + 1), UTF_8), code)
        : TimeoutValueFormat.read(text);
  }

  private ClassCheck.MovedValueCodec codec(ActorRuntime<?> cell) {
    ClassCheck.MovedValueCodec known = codec;
    if (known == null) {
      known = LossySerializationCheck.CODEC.movedValues(new DurableSystemHost(cell.system));
      codec = known;
    }
    return known;
  }
}
