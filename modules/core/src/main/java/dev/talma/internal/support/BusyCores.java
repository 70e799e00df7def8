package dev.talma.internal.support;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Tells the store whether work waits for a core. The store must not depend on the dispatcher.
///
/// *Threading*: any thread.
public final class BusyCores {
  private static volatile @Nullable BooleanSupplier source;

  private BusyCores() {}

  /// Called once, by the dispatcher of all systems.
  public static void readFrom(BooleanSupplier dispatcher) {
    source = dispatcher;
  }

  /// {@return whether actors or virtual threads wait for a core}
  public static boolean now() {
    BooleanSupplier known = source;
    return known != null && known.getAsBoolean();
  }
}
