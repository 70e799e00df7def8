package dev.talma.otp;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A lock that lets only one function run at a time. The functions should be short.
final class Mutex {
  private final ReentrantLock lock = new ReentrantLock();

  void run(Runnable action) {
    boolean _ =
        get(() -> {
          action.run();
          return true;
        });
  }

  <T extends @Nullable Object> T get(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }
}
