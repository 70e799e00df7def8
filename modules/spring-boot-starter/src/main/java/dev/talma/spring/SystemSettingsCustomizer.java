package dev.talma.spring;

import dev.talma.SystemSettings;

/// Changes the settings of the actor system, after the properties `talma.*` were applied. Declare a
/// bean of this type for settings that properties cannot express:
///
/// {@snippet :
/// @Bean
/// SystemSettingsCustomizer clock(TimeSource clock) {
///   return settings -> settings.withTimeSource(clock);
/// }
/// }
///
/// `@Order` decides the order of several customizers.
@FunctionalInterface
public interface SystemSettingsCustomizer {

  /// {@return the changed settings}
  ///
  /// @param settings the current settings
  SystemSettings customize(SystemSettings settings);
}
