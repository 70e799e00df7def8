package dev.talma.plumbing;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// Lets a checked exception of a callback pass through code that declares no exceptions. The
/// exception becomes the reason of a crash, so it must not be wrapped in another exception.
public final class SneakyThrow {
  private SneakyThrow() {}

  /// Code that may throw.
  public interface Action {
    void run() throws Exception;
  }

  public static void run(Action action) {
    try {
      action.run();
    } catch (Exception e) {
      throw of(e);
    }
  }

  public static <T> T call(Callable<T> work) {
    try {
      return work.call();
    } catch (Exception e) {
      throw of(e);
    }
  }

  /// Throws the exception. Declares a result so that the caller can write `throw
  /// SneakyThrow.of(e)`.
  public static RuntimeException of(@Nullable Throwable cause) {
    throw SneakyThrow.<RuntimeException>as(cause);
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // callers need not declare E
  private static <E extends Throwable> RuntimeException as(@Nullable Throwable cause) throws E {
    throw (E) cause;
  }
}
