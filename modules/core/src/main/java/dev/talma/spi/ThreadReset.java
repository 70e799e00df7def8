package dev.talma.spi;

/// Clears thread-locals before a thread runs the next actor. Handlers share their threads, so one
/// actor could otherwise see the login of another. Talma finds the implementations with a
/// [java.util.ServiceLoader], in its own class loader. They serve all systems of the JVM, including
/// the temporary ones of a [warm-up][dev.talma.SystemSettings#withWarmUp].
public interface ThreadReset {
  /// Clears the values of the calling thread. The call must be fast, and must not throw.
  void reset();
}
