package dev.talma.cluster.internal.link;

import dev.talma.ActorType;
import dev.talma.cluster.ClusterSettings;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The data that two nodes exchange when they connect: their types of named actors, and the table
/// of all classes that they can send.
///
/// @param kinds the types of named actors
/// @param table the bytes of the table
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PeerTypeCatalog(List<Kind> kinds, byte[] table) {
  /// The greatest size of this data, in bytes. The handshake refuses larger data.
  private static final int LIMIT = 4 << 20;

  /// A type of named actors, as a node knows it.
  ///
  /// @param type the name of the type
  /// @param protocol the class of the messages
  /// @param state the class of the saved state that moves with the actors; empty if there is none,
  ///   or if it is in a store
  /// @param role the role of the nodes on which actors of the type may live
  /// @param livesHere whether actors of the type may live on the node that sends this data
  record Kind(
      String type,
      String protocol,
      Optional<String> state,
      Optional<String> role,
      boolean livesHere) {

    static Kind of(ActorType<?> type, ClusterSettings settings) {
      return new Kind(
          type.name(),
          SerializableTypeRegistry.nameOf(type.protocol()),
          type.isDurable() ? Optional.empty() : type.state().map(SerializableTypeRegistry::nameOf),
          type.role(),
          !settings.isClient() && settings.roles().containsAll(type.role().stream().toList()));
    }
  }

  public static PeerTypeCatalog of(ClusterSettings settings, byte[] table) {
    return new PeerTypeCatalog(
        settings.types().stream().map(type -> Kind.of(type, settings)).toList(), table);
  }

  public byte[] bytes() {
    ByteOutput out = new ByteOutput(LIMIT);
    out.varint(kinds.size());
    for (Kind kind : kinds) {
      out.text(kind.type);
      out.text(kind.protocol);
      optional(kind.state, out);
      optional(kind.role, out);
      out.u8(kind.livesHere ? 1 : 0);
    }
    out.bytes(table);
    return out.toBytes();
  }

  private static void optional(Optional<String> text, ByteOutput out) {
    out.u8(text.isPresent() ? 1 : 0);
    text.ifPresent(out::text);
  }

  /// {@return the catalog that some bytes contain}
  ///
  /// @throws MalformedException if the bytes are malformed
  public static PeerTypeCatalog read(byte[] bytes) {
    ByteInput in = ByteInput.of(bytes);
    int count = in.count();
    List<Kind> kinds = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      kinds.add(new Kind(in.text(), in.text(), optional(in), optional(in), in.u8() != 0));
    }
    byte[] table = in.bytes();
    if (in.remaining() > 0) {
      throw new MalformedException("Its first message is too long");
    }
    return new PeerTypeCatalog(List.copyOf(kinds), table);
  }

  private static Optional<String> optional(ByteInput in) {
    return in.u8() == 0 ? Optional.empty() : Optional.of(in.text());
  }
}
