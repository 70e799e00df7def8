package dev.talma.cluster.internal.membership;

import dev.talma.cluster.NodeId;
import java.util.Optional;
import java.util.UUID;

/// A control frame that the memberships of two nodes exchange. [MemberFrameCodec] encodes it.
sealed interface MemberFrame {
  /// The published values of the sender.
  record Values(VersionedNodeValues published) implements MemberFrame {}

  /// Asks for [Values], because the sender has missed a rumour.
  record ValuesWanted() implements MemberFrame {}

  /// The published values of any member, which the nodes pass on by gossip.
  record Rumour(NodeId origin, VersionedNodeValues published) implements MemberFrame {}

  /// One phase of a SWIM probe.
  ///
  /// @param id is the same in all phases of a probe
  /// @param from the node that gets the answer
  /// @param to the probed member
  /// @param issuer the node for which `from` probes; empty in a direct probe
  /// @param version the version of the values that the sender of this frame has published
  record Probe(
      ProbePhase phase, UUID id, NodeId from, NodeId to, Optional<NodeId> issuer, long version)
      implements MemberFrame {}

  /// The phases of a probe.
  enum ProbePhase {
    /// Asks the probed member for an answer.
    PING,
    /// Asks another member to probe for the sender.
    PING_REQUEST,
    /// Answers one of the other phases.
    ACK
  }
}
