package dev.talma.cluster.internal.link;

import dev.talma.cluster.NodeId;

/// Handles the frames from another node, one after the other, in order. The work runs on a virtual
/// thread, which exists only while there is something to do. So code of the program, such as
/// constructors of records and factories of actors, never runs on the threads of the network.
///
/// The thread of this executor must not wait for room on a connection. Otherwise, two nodes could
/// wait for each other: a node confirms frames only when it has handled them.
public final class InboundFrameExecutor extends SerialExecutor {
  /// Bound while the thread belongs to an [InboundFrameExecutor].
  private static final ScopedValue<Boolean> IS_CURRENT = ScopedValue.newInstance();

  /// How many links use this executor. `PeerLinkRegistry` guards this field.
  public int links;

  public InboundFrameExecutor(NodeId peer) {
    super(Thread.ofVirtual().name("talma-from-" + peer.name()));
  }

  /// Returns whether the calling thread belongs to an [InboundFrameExecutor].
  public static boolean isCurrent() {
    return IS_CURRENT.isBound();
  }

  @Override
  void run() {
    ScopedValue.where(IS_CURRENT, true).run(super::run);
  }
}
