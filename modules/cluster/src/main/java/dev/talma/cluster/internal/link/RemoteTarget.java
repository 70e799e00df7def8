package dev.talma.cluster.internal.link;

import dev.talma.codec.format.types.ByteOutput;
import dev.talma.remote.Gateway;
import org.jspecify.annotations.Nullable;

/// The receiver of a message between nodes.
public sealed interface RemoteTarget {

  /// A named actor, on whichever node it lives. The hash and the bytes of a target are cached,
  /// because every message needs them.
  final class Named implements RemoteTarget {
    private final String type;
    private final String name;
    private final int hash;
    private volatile byte @Nullable [] bytes;

    public Named(String type, String name) {
      this.type = type;
      this.name = name;
      this.hash = 31 * type.hashCode() + name.hashCode();
    }

    public String type() {
      return type;
    }

    public String name() {
      return name;
    }

    @Override
    public String path() {
      return Gateway.path(type, name);
    }

    /// {@return the encoded type and name} The caller must not change the array.
    byte[] bytes() {
      byte[] known = bytes;
      if (known == null) {
        ByteOutput out = new ByteOutput(MessageFrameCodec.MAX_FRAME);
        out.text(type);
        out.text(name);
        known = out.toBytes();
        bytes = known;
      }
      return known;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other
          || (other instanceof Named named
              && hash == named.hash
              && name.equals(named.name)
              && type.equals(named.type));
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public String toString() {
      return path();
    }
  }

  /// An actor that is not named, on the node that gets the message.
  ///
  /// @param number the number of the actor on its node
  /// @param path the path of the actor, for logs
  record Single(long number, String path) implements RemoteTarget {}

  /// {@return the path of the actor}
  String path();
}
