package dev.talma.cluster.internal.transport;

/// What a node tells its peer at the beginning of a session, so that both nodes can resume their
/// reliable channels where the last session has ended.
///
/// @param id the number of the sender's channel; 0 if the sender keeps no frames between sessions
/// @param peerId the number of the peer's channel, as the sender knows it; 0 if it knows none
/// @param received how many frames of the channel `peerId` the sender has received
public record ChannelResumeState(long id, long peerId, long received) {
  /// The state of a node that keeps no frames between sessions.
  public static final ChannelResumeState NONE = new ChannelResumeState(0, 0, 0);

  /// {@return how many frames of a channel the sender of this state has received}
  ///
  /// @param channelId the number of the channel
  public long receivedFrom(long channelId) {
    return peerId == channelId ? received : 0;
  }
}
