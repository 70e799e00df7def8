package dev.talma.codec.format.types;

import dev.talma.codec.RemoteCause;
import dev.talma.durable.RepeatedFailure;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Rebuilds a [registered][RegisteredExceptions] exception from the text that a store keeps, such as
/// `com.shop.NoFunds: 5 cents; caused by java.io.IOException`.
public final class StoredExceptions {
  private StoredExceptions() {}

  /// {@return the exception with its causes, and without stack traces; empty unless a class in it
  /// is registered} If only a cause is registered, the result is a [RepeatedFailure] with that cause.
  public static Optional<Throwable> read(String text) {
    RemoteCause chain = null;
    for (String each : List.of(text.split("; caused by ", -1)).reversed()) {
      String[] parts = each.split(": ", 2);
      var effect =
          new RemoteCause(
              parts[0], parts[parts.length - 1], parts.length == 2, new StackTraceElement[0]);
      effect.initCause(chain);
      chain = effect;
    }
    Throwable restored = RegisteredExceptions.restore(Objects.requireNonNull(chain));
    return Stream.iterate(restored, Objects::nonNull, Throwable::getCause)
        .filter(it -> !(it instanceof RemoteCause))
        .findFirst()
        .map(it -> restored instanceof RemoteCause ? new RepeatedFailure(text).initCause(it) : it);
  }
}
