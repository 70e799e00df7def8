package dev.talma.spring;

import dev.talma.cluster.ClusterSettings;

/// Changes the settings of the cluster node, after the properties `talma.cluster.*` were applied.
/// Declare a bean of this type for settings that properties cannot express. `@Order` decides the
/// order of several customizers. To change the settings of the actor system inside of the node, use
/// a [SystemSettingsCustomizer].
@FunctionalInterface
public interface ClusterSettingsCustomizer {

  /// {@return the changed settings}
  ///
  /// @param settings the current settings
  ClusterSettings customize(ClusterSettings settings);
}
