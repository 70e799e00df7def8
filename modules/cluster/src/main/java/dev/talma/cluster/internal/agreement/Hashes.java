package dev.talma.cluster.internal.agreement;

import static dev.talma.plumbing.StableHash.mix;

import dev.talma.plumbing.StableHash;

/// Hashes of 64 bits that are the same on every node.
public final class Hashes {
  private Hashes() {}

  /// Returns the FNV-1a hash of a text, mixed once more. Without the mixing, texts that differ only
  /// in the last character would have neighbouring hashes.
  static long of(String text) {
    return mix(StableHash.of(text));
  }

  /// Returns the hash of a named actor.
  ///
  /// @param type the name of the actor type
  /// @param name the name of the actor
  public static long of(String type, String name) {
    return of(of(type), of(name));
  }

  /// Combines two hashes. Their order matters.
  static long of(long first, long second) {
    return mix(mix(first) + second);
  }
}
