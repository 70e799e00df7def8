package dev.talma.cluster.internal.link;

import dev.talma.codec.format.types.ByteInput;
import org.jspecify.annotations.Nullable;

/// Caches the types and names of the actors that got the last messages over a link. The next
/// message is often for one of these actors, so its name need not be decoded again.
///
/// *Threading*: only the thread that reads from the link calls the methods.
final class RecipientNameCache {
  private static final int SIZE = 64; // a power of two

  private final RemoteTarget.@Nullable Named[] recent = new RemoteTarget.@Nullable Named[SIZE];

  /// {@return the type and the name that come next in the input}
  RemoteTarget.Named read(ByteInput in) {
    int slot = in.hashOfTexts(2) & (SIZE - 1);
    RemoteTarget.Named there = recent[slot];
    if (there != null && in.skip(there.bytes())) {
      return there;
    }
    RemoteTarget.Named made = new RemoteTarget.Named(in.text(), in.text());
    recent[slot] = made;
    return made;
  }
}
