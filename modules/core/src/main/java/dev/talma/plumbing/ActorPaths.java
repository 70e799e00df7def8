package dev.talma.plumbing;

import dev.talma.internal.support.ActorNames;

/// Lets Talma itself compute the path of an actor that may not run yet.
public final class ActorPaths {
  private ActorPaths() {}

  /// {@return the last part of the path of a spawned actor} For example, `50%` becomes `50%25`.
  ///
  /// @param name the name of the actor
  public static String segment(String name) {
    return ActorNames.checkedSegment(name);
  }
}
