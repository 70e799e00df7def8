package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import io.netty.buffer.ByteBuf;
import java.util.List;

/// Gets the events of all sessions. For each session, the calls come in this order: [#resumeState],
/// [#onOpened], [#onFrame] for each frame, [#onUnconfirmed], [#onClosed]. A new session with a peer
/// is reported only after the end of the former session.
///
/// *Threading*: the event loop of the session calls the methods, so they must not block. If a
/// method throws an exception, the session is closed.
public interface SessionListener {

  /// {@return what the peer has to know about earlier sessions} Called before a session opens. The
  /// later calls for this session follow only if the session opens.
  ///
  /// @param peer the peer
  default ChannelResumeState resumeState(NodeId peer) {
    return ChannelResumeState.NONE;
  }

  /// {@return whether this node forwards connections of a node to an address} The node must be a
  /// member of the cluster, and the address must belong to a member.
  ///
  /// @param from the node that asks
  /// @param to the address
  default boolean forwards(NodeId from, Address to) {
    return false;
  }

  /// Called when a session has been opened, by this node or by the peer.
  ///
  /// @param session the session
  void onOpened(Session session);

  /// Called for each frame. If the frame belongs to [TrafficClass#MESSAGES], the listener has to
  /// call [Session#handled(int)] when it has handled the frame.
  ///
  /// @param session the session
  /// @param trafficClass the traffic class of the frame
  /// @param frame the bytes of the frame; valid only during the call
  void onFrame(Session session, TrafficClass trafficClass, ByteBuf frame);

  /// Called when the session has room again, after it has refused a frame of
  /// [TrafficClass#MESSAGES].
  ///
  /// @param session the session
  default void onCapacityAvailable(Session session) {}

  /// Called when a session has ended, with the frames of [TrafficClass#MESSAGES] that the peer has
  /// not confirmed. The peer may have received some of them. {@return true if the listener keeps
  /// these frames; otherwise, [Session.Frame#lost()] is called for each of them}
  ///
  /// @param session the session
  /// @param frames the frames, in the order of sending
  default boolean onUnconfirmed(Session session, List<Session.Frame> frames) {
    return false;
  }

  /// Called when a session has ended. Before this call, [#onUnconfirmed] was called.
  ///
  /// @param session the session
  /// @param why the reason in words
  void onClosed(Session session, String why);
}
