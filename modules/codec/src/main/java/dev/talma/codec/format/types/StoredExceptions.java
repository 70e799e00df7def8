package dev.talma.codec.format.types;

import dev.talma.codec.RemoteCause;
import java.util.List;
import java.util.Optional;

/// Rebuilds a [registered][RegisteredExceptions] exception from the text that a store keeps, such as
/// `com.shop.NoFunds: 5 cents; caused by java.io.IOException`.
public final class StoredExceptions {
  private StoredExceptions() {}

  /// {@return the exception with its causes, and without stack traces; empty unless its class is
  /// registered}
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
    return Optional.ofNullable(chain)
        .map(RegisteredExceptions::restore)
        .filter(it -> !(it instanceof RemoteCause));
  }
}
