package dev.talma.plumbing;

import org.jspecify.annotations.Nullable;

/// A handler of Talma that runs an object of the program. A [LiveActor] shows that object instead.
///
/// *Threading*: any thread. The methods only read a field.
public interface HandlerWrapper {
  /// {@return the program's handler, server or function; or a further wrapper}
  Object wrapped();

  /// {@return the state that this wrapper keeps for the program; null if there is none}
  default @Nullable Object stateIfAny() {
    return null;
  }
}
