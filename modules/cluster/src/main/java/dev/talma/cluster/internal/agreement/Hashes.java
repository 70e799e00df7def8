package dev.talma.cluster.internal.agreement;

/// Hashes of 64 bits that are the same on every node.
public final class Hashes {
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
  private static final long FNV_OFFSET = 0xCBF29CE484222325L;
  private static final long FNV_PRIME = 0x100000001B3L;

  private Hashes() {}

  /// Returns the FNV-1a hash of a text, mixed once more. Without the mixing, texts that differ only
  /// in the last character would have neighbouring hashes.
  static long of(String text) {
    long hash = FNV_OFFSET;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * FNV_PRIME;
    }
    return mix(hash);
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

  /// The final mixing function of SplitMix64 (G. Steele, D. Lea, C. Flood, OOPSLA 2014). If one bit
  /// of the input changes, about half of the bits of the result change.
  private static long mix(long value) {
    long z = value + GOLDEN_RATIO;
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }
}
