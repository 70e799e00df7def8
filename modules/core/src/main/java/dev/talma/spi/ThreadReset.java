package dev.talma.spi;

/// Clears thread-locals before a thread runs the next actor. Handlers share their threads, so one
/// actor could otherwise see the login of another. Talma finds the implementations with a
/// [java.util.ServiceLoader], in its own class loader.
public interface ThreadReset {
  /// Clears the values of the calling thread. The call must be fast, and must not throw.
  void reset();
}
