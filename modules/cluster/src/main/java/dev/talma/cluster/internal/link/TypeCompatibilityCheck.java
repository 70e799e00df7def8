package dev.talma.cluster.internal.link;

import dev.talma.ActorType;
import dev.talma.cluster.NodeId;
import dev.talma.codec.format.types.ProtocolAlignment;
import dev.talma.codec.format.wire.PeerCodec;
import dev.talma.plumbing.LogOnce;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the actor types of this node with the actor types of another node when the two nodes
/// connect, and logs the differences. A node does not join a cluster if actors would lose their
/// states when they move from the members to this node.
///
/// *Threading*: every thread may call every method.
public final class TypeCompatibilityCheck {

  private final NodeId self;
  private final Map<String, Type> states = new HashMap<>();
  private final Map<String, PeerTypeCatalog.Kind> kinds;
  private final Consumer<Mismatch> log;
  private final LogOnce said = new LogOnce();

  private record Said(NodeId peer, String why) {}

  /// A difference between the actor types of this node and another node.
  ///
  /// @param why the difference, and what to do
  /// @param here whether this node cannot join a cluster of the other node
  /// @param there whether the other node cannot join a cluster of this node
  public record Mismatch(String why, boolean here, boolean there) {
    public boolean isHarmless() {
      return !here && !there;
    }
  }

  /// @param types the types of this node
  /// @param own the data that this node sends to other nodes
  /// @param log writes a line to the log
  public TypeCompatibilityCheck(
      NodeId self, Map<String, ActorType<?>> types, PeerTypeCatalog own, Consumer<Mismatch> log) {
    this.log = log;
    this.self = self;
    types.forEach((name, type) -> type.stateType().ifPresent(state -> states.put(name, state)));
    this.kinds =
        own.kinds().stream().collect(Collectors.toMap(PeerTypeCatalog.Kind::type, kind -> kind));
  }

  /// {@return the two protocols of each actor type that this node and another node have}
  public List<ProtocolAlignment> protocols(PeerTypeCatalog catalog) {
    return catalog.kinds().stream()
        .flatMap(theirs ->
            Stream.ofNullable(kinds.get(theirs.type()))
                .map(ours -> new ProtocolAlignment(ours.protocol(), theirs.protocol())))
        .toList();
  }

  /// {@return the differences between this node and another node}
  public List<Mismatch> compare(NodeId peer, PeerTypeCatalog catalog, PeerCodec codec) {
    List<Mismatch> all = new ArrayList<>();
    for (PeerTypeCatalog.Kind theirs : catalog.kinds()) {
      PeerTypeCatalog.Kind ours = kinds.get(theirs.type());
      if (ours != null) {
        compare(ours, theirs, peer.name(), codec, all);
      }
    }
    return all;
  }

  /// Logs differences. For each run of the other node, each difference is logged once.
  public void log(NodeId peer, List<Mismatch> mismatches) {
    mismatches.stream()
        .filter(mismatch -> said.isFirst(new Said(peer, mismatch.why())))
        .forEach(log);
  }

  private void compare(
      PeerTypeCatalog.Kind ours,
      PeerTypeCatalog.Kind theirs,
      String peer,
      PeerCodec codec,
      List<Mismatch> all) {
    if (!codec.matches(new ProtocolAlignment(ours.protocol(), theirs.protocol()))) {
      String why =
          differ("protocol", ours.type(), ours.protocol(), theirs.protocol(), peer)
              + ". Such nodes cannot be in one cluster. Start the wrong node with the protocol of the"
              + " other nodes, or give the changed type another name";
      all.add(new Mismatch(why, true, true));
      return;
    }
    if (!ours.role().equals(theirs.role())) {
      String why =
          differ(
                  "role",
                  ours.type(),
                  ours.role().orElse("none"),
                  theirs.role().orElse("none"),
                  peer)
              + ". Its actors move when all nodes have the same role for it";
      all.add(new Mismatch(why, false, false));
    }
    if (!ours.livesHere() || !theirs.livesHere()) {
      return; // no actor of this type moves between the two nodes
    }
    if (!ours.state().equals(theirs.state())) {
      String why =
          differ(
                  "state",
                  ours.type(),
                  ours.state().orElse("none"),
                  theirs.state().orElse("none"),
                  peer)
              + ". An actor that moves between them would lose its state. Use the same withState(…)"
              + " on all nodes, or give the changed type another name";
      all.add(new Mismatch(why, theirs.state().isPresent(), ours.state().isPresent()));
    } else if (ours.state().isPresent()) {
      Type state = Objects.requireNonNull(states.get(ours.type()));
      String here = "this node, " + self.name();
      codec
          .mismatchThere(state)
          .ifPresent(why -> all.add(new Mismatch(lost(ours, here, peer, why), false, true)));
      codec
          .mismatchHere(state)
          .ifPresent(why -> all.add(new Mismatch(lost(ours, peer, here, why), true, false)));
    }
  }

  private String differ(String what, String type, String ours, String theirs, String peer) {
    return String.format(
        "The %s of the actor type \"%s\" is %s on this node, %s, and %s on %s",
        what, type, ours, self.name(), theirs, peer);
  }

  private static String lost(PeerTypeCatalog.Kind kind, String from, String to, String why) {
    return String.format(
        "The state of the actor type \"%s\", %s, cannot be handed over from %s to %s: %s. An actor"
            + " that moves in this direction would lose its state. Give all nodes versions that can"
            + " read each other's state",
        kind.type(), kind.state().orElseThrow(), from, to, why);
  }
}
