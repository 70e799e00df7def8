package dev.talma.cluster.internal.node;

import dev.talma.cluster.ClusterSettings;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Which settings the program has set, also if it has chosen the default value.
///
/// @param hasClusterName whether the program has called [ClusterSettings#withClusterName]
/// @param hasLeaveTimeout whether the program has called [ClusterSettings#withLeaveTimeout]. Only then
///   does the timeout end the wait for states in memory
public record ExplicitSettings(boolean hasClusterName, boolean hasLeaveTimeout) {
  private static volatile @Nullable Function<ClusterSettings, ExplicitSettings> reader;

  /// Called when the class [ClusterSettings] is initialized, which shows these facts to no program.
  public static void install(Function<ClusterSettings, ExplicitSettings> value) {
    reader = value;
  }

  public static ExplicitSettings of(ClusterSettings settings) {
    return Objects.requireNonNull(reader).apply(settings);
  }
}
