package dev.talma.cluster.internal.transport;

/// A session between two nodes that had no session before. The peer never confirms a frame.
public abstract class StubSession implements Session {
  @Override
  public int version() {
    return 1;
  }

  @Override
  public byte[] handshakeData() {
    return new byte[0];
  }

  @Override
  public void handled(int bytes) {}

  @Override
  public long confirmed() {
    return 0;
  }

  @Override
  public ChannelResumeState resumeState() {
    return ChannelResumeState.NONE;
  }

  @Override
  public ChannelResumeState peerResumeState() {
    return ChannelResumeState.NONE;
  }

  @Override
  public boolean isAllConfirmed() {
    return true;
  }
}
