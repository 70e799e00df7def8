package dev.talma.cluster.internal.link;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.RefCodec;
import java.util.Optional;

/// Writes and reads the actor references in the messages of one link. For actors of the two nodes
/// of the link, this class omits the name of the node.
record ActorRefCodec(RefResolver resolver, NodeId peer, RecipientNameCache recent)
    implements RefCodec {
  private static final int NAMED = 0;
  private static final int OF_WRITER = 1;
  private static final int OF_READER = 2;
  private static final int OF_ANOTHER = 3;
  private static final int NAMED_IN_ROLE = 4;

  @Override
  public void write(ActorRef<?> ref, Class<?> protocol, ByteOutput out) {
    switch (resolver.of(ref, protocol)) {
      case RefResolver.Place.Anywhere(RemoteTarget.Named named, Optional<String> role) -> {
        out.u8(role.isEmpty() ? NAMED : NAMED_IN_ROLE);
        out.raw(named.bytes());
        role.ifPresent(out::text);
      }
      case RefResolver.Place.At(NodeId node, RemoteTarget.Single unnamed) -> {
        if (node.equals(resolver.self())) {
          out.u8(OF_WRITER);
        } else if (node.equals(peer)) {
          out.u8(OF_READER);
        } else {
          out.u8(OF_ANOTHER);
          node(node, out);
        }
        out.varlong(unnamed.number());
        out.text(unnamed.path());
      }
    }
  }

  @Override
  public ActorRef<?> read(ByteInput in, Class<?> protocol) {
    return read(in);
  }

  ActorRef<?> read(ByteInput in) {
    int tag = in.u8();
    return switch (tag) {
      case NAMED -> resolver.named(recent.read(in), Optional.empty());
      case NAMED_IN_ROLE -> resolver.named(recent.read(in), Optional.of(in.text()));
      case OF_WRITER -> resolver.unnamed(peer, readUnnamed(in));
      case OF_READER -> resolver.unnamed(resolver.self(), readUnnamed(in));
      case OF_ANOTHER -> resolver.unnamed(node(in), readUnnamed(in));
      default -> throw new MalformedException("Unknown kind of reference: " + tag);
    };
  }

  private static RemoteTarget.Single readUnnamed(ByteInput in) {
    return new RemoteTarget.Single(in.varlong(), in.text());
  }

  /// Writes the reference to the sender of a message. No field gives this reference a type, so
  /// other nodes may send all messages that the sender's own protocol allows.
  void writeSender(ActorRef<?> ref, ByteOutput out) {
    write(ref, Object.class, out);
  }

  static void node(NodeId node, ByteOutput out) {
    out.text(node.name());
    out.text(node.incarnation());
  }

  static NodeId node(ByteInput in) {
    return new NodeId(in.text(), in.text());
  }
}
