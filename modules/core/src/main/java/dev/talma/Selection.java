package dev.talma;

import java.util.Objects;

/// The decision of a selector about one message: take it, or skip it. A skipped message keeps its
/// place in the mailbox.
///
/// {@snippet :
/// int n = mailbox.receive(m -> switch (m) {
///   case Answer.Pong(int id, int value) when id == 7 -> take(value);
///   default -> skip();
/// });
/// }
///
/// @param <T> the type of the value that the receive returns
public sealed interface Selection<T> {

  /// Takes the message. The receive returns the value.
  ///
  /// @param value what the receive returns
  /// @param <T> the type of the value
  record Take<T>(T value) implements Selection<T> {
    /// Rejects null.
    public Take {
      Objects.requireNonNull(value, "the value to take");
    }
  }

  /// Leaves the message in its place in the mailbox.
  ///
  /// @param <T> the type of the value that the receive returns
  record Skip<T>() implements Selection<T> {
    private static final Skip<?> INSTANCE = new Skip<>();
  }

  /// {@return the decision to take the message}
  ///
  /// @param value what the receive returns
  /// @param <T> the type of the value
  static <T> Selection<T> take(T value) {
    return new Take<>(value);
  }

  /// {@return the decision to leave the message in its place}
  ///
  /// @param <T> the type of the value that the receive returns
  @SuppressWarnings("unchecked") // Skip holds no T
  static <T> Selection<T> skip() {
    return (Selection<T>) Skip.INSTANCE;
  }
}
