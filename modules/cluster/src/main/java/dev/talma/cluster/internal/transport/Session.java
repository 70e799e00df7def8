package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import java.time.Duration;

/// A connection with another node (the *peer*), from the end of the handshake to the end of the
/// connection. Frames of one traffic class arrive in the order of sending. If the connection is
/// lost, a new connection with the same peer is a new session.
///
/// The peer confirms each frame of [TrafficClass#MESSAGES] when it has handled the frame. Until
/// then, the frame takes up room in the queue. When the session ends,
/// [SessionListener#onUnconfirmed] gets the frames without confirmation.
///
/// *Threading*: every thread may call every method.
public interface Session {

  /// The two queues of a session. Frames of [#CONTROL] are sent before waiting frames of
  /// [#MESSAGES].
  enum TrafficClass {
    /// For the membership, and for messages about views.
    CONTROL,
    /// For messages and signals between actors, and for all frames that must keep their order
    /// relative to these messages.
    MESSAGES
  }

  /// A frame to send.
  interface Frame {
    /// {@return the bytes to send, which must not change any more}
    byte[] bytes();

    /// {@return how many of the bytes count against the limits of waiting frames}
    default int countedBytes() {
      return bytes().length;
    }

    /// Called if a frame of [TrafficClass#MESSAGES] is lost, because the session has ended before
    /// the peer has confirmed the frame. Called at most once. This method is not called for frames
    /// of [TrafficClass#CONTROL].
    void lost();

    /// Called instead of [#lost()] if the peer may have received this frame nevertheless.
    default void uncertain() {
      lost();
    }

    /// {@return whether this frame is a request whose asker has stopped waiting}
    default boolean isAbandoned() {
      return false;
    }
  }

  /// The result of offering a frame.
  enum Offer {
    /// The frame will be sent. If it is lost nevertheless, [Frame#lost()] is called.
    ACCEPTED,
    /// The queue is full.
    FULL,
    /// The session has ended.
    CLOSED
  }

  /// {@return the peer}
  NodeId peer();

  /// {@return the address at which other nodes reach the peer, as the peer has sent it}
  Address address();

  /// {@return the newest version of the protocol that both nodes know} All frames of the session
  /// are written in this version. All sessions with the same run of the peer have the same version.
  int version();

  /// {@return the further data that the peer has sent in the handshake} This package has not
  /// checked the data from the peer.
  byte[] handshakeData();

  /// Offers a frame without waiting. Frames that are offered before [SessionListener#onOpened] is
  /// called are sent after that call. {@return whether the frame was accepted}
  ///
  /// @param trafficClass the traffic class of the frame
  /// @param frame the frame
  /// @throws IllegalArgumentException if the frame is longer than both nodes allow
  Offer offer(TrafficClass trafficClass, Frame frame);

  /// {@return whether [TrafficClass#MESSAGES] has room for so many frames now}
  ///
  /// @param bytes the total length of the frames
  default boolean hasRoom(int frames, long bytes) {
    return true;
  }

  /// Called when a frame of [TrafficClass#MESSAGES] was handled. The session then confirms the
  /// frame, alone or together with others. Only one thread at a time may call this method.
  ///
  /// @param bytes the length of the frame
  void handled(int bytes);

  /// {@return how many frames of [TrafficClass#MESSAGES] the peer has confirmed}
  long confirmed();

  /// {@return whether the peer has confirmed each accepted frame of [TrafficClass#MESSAGES]}
  boolean isAllConfirmed();

  /// {@return what this node has told the peer about earlier sessions}
  ChannelResumeState resumeState();

  /// {@return what the peer has told this node about earlier sessions}
  ChannelResumeState peerResumeState();

  /// {@return whether another member forwards the bytes of this session, because the two nodes
  /// could not connect directly}
  default boolean isRelayed() {
    return false;
  }

  /// Says whether probes check the peer regularly. If so, an idle session has no heartbeats: the
  /// session is checked only after this node has sent a frame, and has received nothing since.
  ///
  /// @param now whether probes check the peer; false for a new session
  default void probed(boolean now) {}

  /// Sends a ping, and closes the session if nothing arrives in time.
  default void check(Duration patience) {}

  /// {@return whether the session is open}
  boolean isOpen();

  /// Ends the session at once.
  ///
  /// @param why the reason, for the peer and the [SessionListener]
  void close(String why);
}
