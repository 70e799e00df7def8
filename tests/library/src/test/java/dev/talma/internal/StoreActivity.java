package dev.talma.internal;

import dev.talma.spi.TimeSource;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/// Shows a test whether stores have work.
public final class StoreActivity {
  private StoreActivity() {}

  /// {@return the idle stamp of each open system with a given clock} A store that is down is left out,
  /// because its calls wait for the test.
  public static List<OptionalLong> stamps(TimeSource clock) {
    return SystemRegistry.all().stream()
        .filter(system -> system.time().equals(clock))
        .map(LocalSystem::storageIfAny)
        .filter(Objects::nonNull)
        .filter(storage -> !storage.isFailing())
        .map(storage -> storage.durable.writer.idleStamp())
        .toList();
  }
}
