package dev.talma.cluster.internal.link;

import dev.talma.ActorRef;
import dev.talma.TalmaException;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.RefCodec;
import dev.talma.codec.format.wire.PeerCodec;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.plumbing.SystemMessage;
import org.jspecify.annotations.Nullable;

/// Measures a message that is not sent to another node, by encoding it as if it were.
///
/// *Threading*: any thread. Encoding calls code of the program, so the caller must hold no lock.
public final class MessageSizes {
  /// A reference takes no room, and is not exported.
  private static final RefCodec NO_REFERENCES =
      new RefCodec() {
        @Override
        public void write(ActorRef<?> ref, Class<?> protocol, ByteOutput out) {}

        @Override
        public ActorRef<?> read(ByteInput in, Class<?> protocol) {
          throw new UnsupportedOperationException("A measured message is not read");
        }
      };

  private final SerializableTypeRegistry schema;
  private final SystemMessageTypes systemMessageTypes;

  /// Null until the first message, because most nodes never need it.
  private volatile @Nullable PeerCodec codec;

  public MessageSizes(SerializableTypeRegistry schema, SystemMessageTypes systemMessageTypes) {
    this.schema = schema;
    this.systemMessageTypes = systemMessageTypes;
  }

  /// {@return the number of bytes of a message; 0 if no other node could get it}
  public int of(Object message) {
    PeerCodec own = codec;
    if (own == null) {
      own = schema.peer(schema.table(), "this node");
      codec = own;
    }
    var out = new ByteOutput(MessageFrameCodec.MAX_FRAME);
    try {
      if (message instanceof SystemMessage system) {
        own.write(system, systemMessageTypes.typeOf(system), out, NO_REFERENCES);
      } else {
        own.write(message, out, NO_REFERENCES);
      }
    } catch (TalmaException _) {
      return 0; // it still counts as a message
    }
    return out.size();
  }
}
