package dev.talma.otp;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A lock that lets only one function run at a time. The functions should be short.
final class Mutex {
  private final ReentrantLock lock = new ReentrantLock();

  void run(Runnable step) {
    boolean _ =
        get(
            () -> {
              step.run();
              return true;
            });
  }

  <T extends @Nullable Object> T get(Supplier<T> step) {
    lock.lock();
    try {
      return step.get();
    } finally {
      lock.unlock();
    }
  }
}
