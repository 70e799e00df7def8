package dev.talma.testkit;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The chain of causes behind a throwable.
final class CauseChain {
  /// The greatest number of causes to follow. Without a limit, a chain that contains itself would
  /// never end. Real chains are shorter.
  private static final int LONGEST_CHAIN = 100;

  private CauseChain() {}

  /// {@return the throwable, its cause, the cause of this cause, and so on}
  static Stream<Throwable> of(Throwable throwable) {
    Stream.Builder<Throwable> chain = Stream.builder();
    @Nullable Throwable next = throwable;
    for (int i = 0; i < LONGEST_CHAIN && next != null; i++) {
      chain.add(next);
      next = next.getCause();
    }
    return chain.build();
  }
}
