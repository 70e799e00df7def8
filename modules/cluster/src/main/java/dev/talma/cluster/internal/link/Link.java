package dev.talma.cluster.internal.link;

import dev.talma.cluster.NodeId;
import dev.talma.codec.format.wire.Peer;
import dev.talma.remote.RoomClaim;
import dev.talma.spi.SystemMessage;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// What this node needs for the exchange with another node: the [Pipe] to that node, and the codec
/// that fits the classes of that node. If the connection between the two nodes ends and a new
/// connection follows, the link stays the same. The link ends when the other node is lost.
public final class Link {
  private final Pipe pipe;
  private final Peer codec;
  private final References references;
  private final RecentNames recent = new RecentNames();
  private final SystemMessages systemMessages;
  private final Intake intake;
  private final RoomQueue roomQueue;

  /// The actors of the other node for which too many messages wait there.
  private final Set<Target> busy = ConcurrentHashMap.newKeySet();

  /// Whether the other node is lost. Only the [Reader] of the other node uses this field.
  private boolean lost;

  private volatile boolean isNew;
  private volatile boolean isRetired;

  public Link(
      Pipe pipe, Peer codec, Addresses addresses, SystemMessages systemMessages, Intake intake) {
    this.pipe = pipe;
    this.codec = codec;
    this.references = new References(addresses, pipe.peer(), recent);
    this.systemMessages = systemMessages;
    this.intake = intake;
    this.roomQueue = new RoomQueue(pipe::hasRoom, pipe.maxBytes(), System::nanoTime);
  }

  /// Returns whether messages for named actors may use this link. They may not while the link is
  /// new, because the watches that have waited for the link go first.
  public boolean isUsable() {
    return !isNew && !isRetired;
  }

  /// Called when the other node was removed from the members. From now on, messages for named
  /// actors wait for the next owner.
  public void retire() {
    isRetired = true;
  }

  /// Returns whether [#retire()] was called.
  public boolean isRetired() {
    return isRetired;
  }

  public void isNew(boolean now) {
    isNew = now;
  }

  /// Called on the [Reader] of the other node when that node is lost.
  public void end() {
    lost = true;
  }

  /// Returns whether [#end()] was called.
  public boolean hasEnded() {
    return lost;
  }

  public NodeId peer() {
    return pipe.peer();
  }

  public Pipe pipe() {
    return pipe;
  }

  public Peer codec() {
    return codec;
  }

  /// Returns whether the other node can read a [Detour].
  public boolean knowsDetours() {
    return codec.problem(Detour.Fetch.class).isEmpty();
  }

  /// Returns whether the other node can read a [NameQuery]. A node of release 8 cannot.
  public boolean knowsNameQueries() {
    return codec.problem(NameQuery.Request.class).isEmpty();
  }

  public References references() {
    return references;
  }

  RecentNames recent() {
    return recent;
  }

  Intake intake() {
    return intake;
  }

  /// Returns whether too many messages wait for an actor on the other node.
  public boolean isBusy(Target target) {
    return !busy.isEmpty() && busy.contains(target);
  }

  /// {@return a claim on the room of the pipe, for the events of a stream that the target reads}
  public RoomClaim newRoomClaim(Target target, boolean queues) {
    return roomQueue.newClaim(queues, () -> isBusy(target));
  }

  /// {@return a text which says that too many messages wait for an actor on the other node}
  public String busyText() {
    return "too many messages wait for this actor on " + peer().name();
  }

  public void busy(Target target, boolean now) {
    boolean _ = now ? busy.add(target) : busy.remove(target);
  }

  /// {@return the type with which a system message is encoded}
  Type systemType(SystemMessage message) {
    return systemMessages.typeOf(message);
  }
}
