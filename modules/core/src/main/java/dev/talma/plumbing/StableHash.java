package dev.talma.plumbing;

/// Hash functions of 64 bits whose values are the same in each JVM and each release. They decide
/// where a named actor lives, and which routee gets a key.
public final class StableHash {
  /// The increment of SplitMix64.
  public static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private StableHash() {}

  /// {@return the FNV-1a hash of the characters} With its 64 bits, two names practically never have
  /// the same hash. With the 32 bits of `hashCode`, this can happen.
  public static long of(CharSequence text) {
    long hash = 0xCBF29CE484222325L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
    }
    return hash;
  }

  /// Applies the finalizer of SplitMix64 (G. Steele, D. Lea, C. Flood, OOPSLA 2014): each bit of the
  /// input changes about half of the bits of the result. Without this mixing, the keys 1, 2 and 3 would
  /// be neighbours on a ring.
  public static long mix(long value) {
    long z = value + GOLDEN_RATIO;
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }
}
