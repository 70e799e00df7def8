package dev.talma.spring;

import dev.talma.ActorSystem;
import dev.talma.SystemSettings;

/// Creates the actor system of the application. By default, the application has a cluster node if
/// `talma-cluster` is on the class path, and a system without a cluster otherwise. Declare a bean
/// of this type only if the application needs another kind of system.
@FunctionalInterface
public interface ActorSystemFactory {

  /// {@return a new system} The application closes the system.
  ///
  /// @param name the name of the system
  /// @param settings the settings, with all customizers applied
  ActorSystem create(String name, SystemSettings settings);
}
