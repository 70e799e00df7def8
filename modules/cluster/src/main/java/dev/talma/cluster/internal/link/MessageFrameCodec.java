package dev.talma.cluster.internal.link;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.NotSendableException;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.placement.PlacementMessage;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.plumbing.SystemMessage;
import dev.talma.remote.RoutableEnvelope;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Writes and reads the frames of
/// [dev.talma.cluster.internal.transport.Session.TrafficClass#MESSAGES]. The first byte is the kind
/// of the frame. The fields follow in the order in which this class writes them.
public final class MessageFrameCodec {
  /// The greatest length of a frame with the state of an actor, in bytes. No frame is longer.
  public static final int MAX_FRAME = 256 << 20;

  /// The greatest length of all other frames, in bytes.
  static final int MAX_MESSAGE = 64 << 20;

  /// The kinds of messages and signals. The index of a kind is its code on the wire, which must
  /// never change.
  private static final List<RoutableEnvelope.Kind> KINDS =
      List.of(
          RoutableEnvelope.Kind.MESSAGE,
          RoutableEnvelope.Kind.SYSTEM_MESSAGE,
          RoutableEnvelope.Kind.STOP,
          RoutableEnvelope.Kind.KILL,
          RoutableEnvelope.Kind.LINK,
          RoutableEnvelope.Kind.UNLINK,
          RoutableEnvelope.Kind.EXIT);

  private static final int ENVELOPE = 1;
  private static final int STATE = 2;
  private static final int WATCH = 3;
  private static final int UNWATCH = 4;
  private static final int ENDED = 5;
  private static final int ANSWER = 6;
  private static final int FAILURE = 7;
  private static final int ASK_MOVED = 8;
  private static final int FOLLOWS = 9;
  private static final int SENT = 10;
  private static final int RECEIVED = 11;
  private static final int RELEASED = 12;
  private static final int BUSY = 13;
  private static final int DETOUR = 14;
  private static final int GENERIC_STATE = 15;
  private static final int NAME_QUERY = 16;
  private static final int REUSED_ID = 17;
  private static final int FULL = 18;

  private static final int HAS_SENDER = 1;
  private static final int HAS_ASK_ID = 2;
  private static final int ASKED_BY_WRITER = 4;
  private static final int HAS_REASON = 8;
  private static final int HAS_SOURCE = 16;
  private static final int MOVED = 32;

  private static final int HAS_TRACE = 64;

  private MessageFrameCodec() {}

  /// A frame that was received.
  public sealed interface Arrival {
    /// An envelope.
    ///
    /// @param source the node of the sender
    /// @param moved whether the envelope was sent together with its actor
    record OfEnvelope(RemoteEnvelope remoteEnvelope, NodeId source, boolean moved)
        implements Arrival {}

    /// An envelope whose message this node does not understand.
    record Unreadable(RemoteTarget target, Optional<RemoteAskId> askId, MalformedException why)
        implements Arrival {}

    /// The state of a named actor.
    ///
    /// @param moved whether the state is part of a handoff; if so, the actor starts only after the
    ///   handoff
    record OfState(RemoteTarget.Named target, Object state, boolean moved) implements Arrival {}

    /// A node message, except for [NodeMessage.Answer] and [NodeMessage.ReusedId].
    record OfNodeMessage(NodeMessage nodeMessage) implements Arrival {}

    /// A reply. The reply is not decoded yet, because its type depends on the ask that waits for
    /// it.
    record OfAnswer(long correlation, ByteInput in) implements Arrival {}

    /// A [NodeMessage.ReusedId], whose reply is still to be read as that of an [OfAnswer].
    record OfReusedId(long correlation, String why, ByteInput in) implements Arrival {}
  }

  // --- envelopes

  /// {@return the frame of an envelope}
  ///
  /// @param source the node of the sender
  /// @param moved whether the envelope is sent together with its actor
  /// @throws NotSendableException if the envelope contains a value that cannot be sent
  public static byte[] envelope(
      PeerLink link, RemoteEnvelope remoteEnvelope, NodeId source, boolean moved, NodeId self) {
    return frame(MAX_MESSAGE, out -> envelope(link, remoteEnvelope, source, moved, self, out));
  }

  private static void envelope(
      PeerLink link,
      RemoteEnvelope remoteEnvelope,
      NodeId source,
      boolean moved,
      NodeId self,
      ByteOutput out) {
    boolean isOwn = source.equals(self);
    out.u8(ENVELOPE);
    out.u8(KINDS.indexOf(remoteEnvelope.kind()));
    out.u8(flags(remoteEnvelope, self) | (isOwn ? 0 : HAS_SOURCE) | (moved ? MOVED : 0));
    target(out, remoteEnvelope.target());
    if (!isOwn) {
      ActorRefCodec.node(source, out);
    }
    if (remoteEnvelope.from().isPresent()) {
      link.refCodec().writeSender(remoteEnvelope.from().get(), out);
    }
    if (remoteEnvelope.askId().isPresent()) {
      askId(out, remoteEnvelope.askId().get(), self);
    }
    if (remoteEnvelope.reason().isPresent()) {
      link.codec().write(remoteEnvelope.reason().get(), ExitReason.class, out, link.refCodec());
    }
    if (!remoteEnvelope.trace().isEmpty()) {
      TraceFields.write(out, remoteEnvelope.trace());
    }
    if (remoteEnvelope.message() instanceof SystemMessage message
        && remoteEnvelope.kind() == RoutableEnvelope.Kind.SYSTEM_MESSAGE) {
      link.codec().write(message, link.systemType(message), out, link.refCodec());
    } else if (remoteEnvelope.kind().isMessage()) {
      link.codec().write(remoteEnvelope.message(), out, link.refCodec());
    }
  }

  private static void askId(ByteOutput out, RemoteAskId askId, NodeId self) {
    out.varlong(askId.correlation());
    out.varlong(askId.nanosLeft());
    if (!askId.asker().equals(self)) {
      ActorRefCodec.node(askId.asker(), out);
    }
  }

  private static int flags(RemoteEnvelope remoteEnvelope, NodeId self) {
    int flags = 0;
    if (remoteEnvelope.from().isPresent()) {
      flags |= HAS_SENDER;
    }
    if (remoteEnvelope.reason().isPresent()) {
      flags |= HAS_REASON;
    }
    if (!remoteEnvelope.trace().isEmpty()) {
      flags |= HAS_TRACE;
    }
    if (remoteEnvelope.askId().isPresent()) {
      flags |= HAS_ASK_ID;
      if (remoteEnvelope.askId().get().asker().equals(self)) {
        flags |= ASKED_BY_WRITER;
      }
    }
    return flags;
  }

  private static Arrival envelope(PeerLink link, ByteInput in) {
    int size = in.remaining();
    RoutableEnvelope.Kind kind = KINDS.get(index(in, KINDS.size(), "letter"));
    int flags = in.u8();
    RemoteTarget target = target(link, in);
    NodeId source = (flags & HAS_SOURCE) == 0 ? link.peer() : ActorRefCodec.node(in);
    Optional<ActorRef<?>> from =
        (flags & HAS_SENDER) == 0 ? Optional.empty() : Optional.of(link.refCodec().read(in));
    Optional<RemoteAskId> askId =
        (flags & HAS_ASK_ID) == 0 ? Optional.empty() : Optional.of(askId(link, in, flags));
    Optional<ExitReason> reason =
        (flags & HAS_REASON) == 0
            ? Optional.empty()
            : Optional.of((ExitReason) link.codec().read(in, ExitReason.class, link.refCodec()));
    Map<String, String> trace = (flags & HAS_TRACE) == 0 ? Map.of() : TraceFields.read(in);
    complete(kind, from, reason);
    Object message = "";
    if (kind.isMessage()) {
      try {
        message =
            kind == RoutableEnvelope.Kind.MESSAGE
                ? link.codec().read(in, link.refCodec())
                : link.codec().readAny(in, link.refCodec());
      } catch (MalformedException e) {
        return new Arrival.Unreadable(target, askId, e);
      }
    }
    int counted = size - TraceFields.uncountedBytes(trace);
    if (trace.containsKey(RoutableEnvelope.HISTORY) && !link.flowControl().keepsHistories(target)) {
      trace.remove(RoutableEnvelope.HISTORY);
    }
    int history = trace.getOrDefault(RoutableEnvelope.HISTORY, "").length();
    Runnable taken =
        kind.isMessage() ? link.flowControl().arrived(target, counted, history) : () -> {};
    return new Arrival.OfEnvelope(
        new RemoteEnvelope(kind, target, from, message, askId, reason, trace, taken),
        source,
        (flags & MOVED) != 0);
  }

  private static void complete(
      RoutableEnvelope.Kind kind, Optional<ActorRef<?>> from, Optional<ExitReason> reason) {
    boolean needsReason = kind == RoutableEnvelope.Kind.STOP || kind == RoutableEnvelope.Kind.EXIT;
    boolean needsSender =
        kind == RoutableEnvelope.Kind.LINK
            || kind == RoutableEnvelope.Kind.UNLINK
            || kind == RoutableEnvelope.Kind.EXIT;
    if ((needsReason && reason.isEmpty()) || (needsSender && from.isEmpty())) {
      throw new MalformedException("A " + kind + " lacks a part");
    }
  }

  private static RemoteAskId askId(PeerLink link, ByteInput in, int flags) {
    long correlation = in.varlong();
    long nanos = Math.max(0, in.varlong());
    NodeId asker = (flags & ASKED_BY_WRITER) == 0 ? ActorRefCodec.node(in) : link.peer();
    return RemoteAskId.of(asker, correlation, Math.min(nanos, Long.MAX_VALUE / 4));
  }

  // --- states

  /// {@return the frame with the state of an actor}
  ///
  /// @throws NotSendableException if the state cannot be sent
  public static byte[] state(
      PeerLink link, RemoteTarget.Named target, Object state, boolean moved) {
    return frame(
        MAX_FRAME,
        out -> {
          out.u8(STATE);
          target(out, target);
          out.u8(moved ? 1 : 0);
          link.codec().writeState(state, null, out, link.refCodec());
        });
  }

  /// {@return the frame with a state whose class does not tell its type arguments}
  ///
  /// @throws NotSendableException if the state cannot be sent
  public static byte[] state(
      PeerLink link, RemoteTarget.Named target, Object state, Type type, boolean moved) {
    return frame(
        MAX_FRAME,
        out -> {
          out.u8(GENERIC_STATE);
          target(out, target);
          out.u8(moved ? 1 : 0);
          link.codec().writeState(state, type, out, link.refCodec());
        });
  }

  private static Arrival state(PeerLink link, ByteInput in, boolean isGeneric) {
    if (target(link, in) instanceof RemoteTarget.Named named) {
      boolean moved = in.u8() != 0;
      Object state =
          isGeneric
              ? link.codec().readAny(in, link.refCodec())
              : link.codec().read(in, link.refCodec());
      return new Arrival.OfState(named, state, moved);
    }
    throw new MalformedException("Only named actors are handed over");
  }

  // --- node messages

  /// {@return the frame of a node message}
  ///
  /// @throws NotSendableException if the node message contains a value that cannot be sent
  public static byte[] nodeMessage(PeerLink link, NodeMessage nodeMessage) {
    return frame(MAX_MESSAGE, out -> nodeMessage(link, nodeMessage, out));
  }

  private static void nodeMessage(PeerLink link, NodeMessage nodeMessage, ByteOutput out) {
    switch (nodeMessage) {
      case NodeMessage.Watch(RemoteTarget target, boolean starts) -> {
        out.u8(WATCH);
        target(out, target);
        out.u8(starts ? 1 : 0);
      }
      case NodeMessage.Unwatch(RemoteTarget target, boolean moved) -> {
        out.u8(UNWATCH);
        target(out, target);
        out.u8(moved ? 1 : 0);
      }
      case NodeMessage.Ended(RemoteTarget target, ExitReason reason) -> {
        out.u8(ENDED);
        target(out, target);
        link.codec().write(reason, ExitReason.class, out, link.refCodec());
      }
      case NodeMessage.Busy(RemoteTarget target, boolean busy) -> {
        out.u8(BUSY);
        target(out, target);
        out.u8(busy ? 1 : 0);
      }
      case NodeMessage.Full(boolean isFull) -> {
        out.u8(FULL);
        out.u8(isFull ? 1 : 0);
      }
      case NodeMessage.OfDetour(Detour detour) -> {
        out.u8(DETOUR);
        link.codec().write(detour, Detour.class, out, link.refCodec());
      }
      case NodeMessage.OfNameQuery(NameQuery query) -> {
        out.u8(NAME_QUERY);
        link.codec().write(query, NameQuery.class, out, link.refCodec());
      }
      case NodeMessage.Answer(long correlation, Class<?> request, Object value) -> {
        out.u8(ANSWER);
        out.varlong(correlation);
        link.codec().writeReply(request, value, out, link.refCodec());
      }
      case NodeMessage.ReusedId(long correlation, String why, Class<?> request, Object reply) -> {
        out.u8(REUSED_ID);
        out.varlong(correlation);
        out.text(why);
        link.codec().writeReply(request, reply, out, link.refCodec());
      }
      case NodeMessage.Failure(long correlation, var failure) -> {
        out.u8(FAILURE);
        out.varlong(correlation);
        AskFailureCodec.write(link, failure, out);
      }
      case NodeMessage.AskMoved(long correlation, NodeId responder) -> {
        out.u8(ASK_MOVED);
        out.varlong(correlation);
        ActorRefCodec.node(responder, out);
      }
      case NodeMessage.Placement(
              PlacementMessage.Follows(ClusterIdentity identity, long number)) -> {
        out.u8(FOLLOWS);
        out.varlong(identity.founded());
        ActorRefCodec.node(identity.founder(), out);
        out.varlong(number);
      }
      case NodeMessage.Placement(PlacementMessage.Sent(long since, int part, Set<Long> busy)) -> {
        out.u8(SENT);
        out.varlong(since);
        out.varint(part);
        out.varint(busy.size());
        busy.forEach(out::fixed);
      }
      case NodeMessage.Placement(PlacementMessage.Received(long since, int part)) -> {
        out.u8(RECEIVED);
        out.varlong(since);
        out.varint(part);
      }
      case NodeMessage.Placement(PlacementMessage.Released(long since, int part)) -> {
        out.u8(RELEASED);
        out.varlong(since);
        out.varint(part);
      }
    }
  }

  // --- frames

  /// {@return the bytes that a function writes} Converts exceptions of the codec to exceptions of
  /// the public API.
  private static byte[] frame(int limit, Consumer<ByteOutput> parts) {
    ByteOutput out = new ByteOutput(limit);
    try {
      parts.accept(out);
      return out.toBytes();
    } catch (UnwritableException e) {
      String message = String.valueOf(e.getMessage());
      Throwable cause = e.getCause();
      throw cause == null
          ? new NotSendableException(message)
          : new NotSendableException(message, cause);
    }
  }

  /// {@return the contents of a frame}
  ///
  /// @throws MalformedException if the frame is malformed
  public static Arrival read(PeerLink link, ByteInput in) {
    int type = in.u8();
    return switch (type) {
      case ENVELOPE -> envelope(link, in);
      case STATE -> state(link, in, false);
      case GENERIC_STATE -> state(link, in, true);
      case DETOUR -> detour(link, in);
      case NAME_QUERY -> nameQuery(link, in);
      case WATCH -> nodeMessage(new NodeMessage.Watch(target(link, in), in.u8() != 0));
      case UNWATCH -> nodeMessage(new NodeMessage.Unwatch(target(link, in), in.u8() != 0));
      case ENDED ->
          nodeMessage(
              new NodeMessage.Ended(
                  target(link, in),
                  (ExitReason) link.codec().read(in, ExitReason.class, link.refCodec())));
      case BUSY -> nodeMessage(new NodeMessage.Busy(target(link, in), in.u8() != 0));
      case FULL -> nodeMessage(new NodeMessage.Full(in.u8() != 0));
      case ANSWER -> new Arrival.OfAnswer(in.varlong(), in);
      case REUSED_ID -> new Arrival.OfReusedId(in.varlong(), in.text(), in);
      case FAILURE ->
          nodeMessage(new NodeMessage.Failure(in.varlong(), AskFailureCodec.read(link, in)));
      case ASK_MOVED -> nodeMessage(new NodeMessage.AskMoved(in.varlong(), ActorRefCodec.node(in)));
      case FOLLOWS ->
          placement(
              new PlacementMessage.Follows(
                  new ClusterIdentity(in.varlong(), ActorRefCodec.node(in)), in.varlong()));
      case SENT -> placement(new PlacementMessage.Sent(in.varlong(), in.varint(), hashes(in)));
      case RECEIVED -> placement(new PlacementMessage.Received(in.varlong(), in.varint()));
      case RELEASED -> placement(new PlacementMessage.Released(in.varlong(), in.varint()));
      default -> throw new MalformedException("Unknown kind of frame: " + type);
    };
  }

  private static Arrival nodeMessage(NodeMessage nodeMessage) {
    return new Arrival.OfNodeMessage(nodeMessage);
  }

  private static Arrival detour(PeerLink link, ByteInput in) {
    if (link.codec().readAny(in, link.refCodec()) instanceof Detour detour) {
      return nodeMessage(new NodeMessage.OfDetour(detour));
    }
    throw new MalformedException("The frame of a detour contains another value");
  }

  private static Arrival nameQuery(PeerLink link, ByteInput in) {
    if (link.codec().readAny(in, link.refCodec()) instanceof NameQuery query) {
      return nodeMessage(new NodeMessage.OfNameQuery(query));
    }
    throw new MalformedException("The frame of a list of actors contains another value");
  }

  private static Set<Long> hashes(ByteInput in) {
    Set<Long> hashes = new HashSet<>();
    for (int left = in.count(); left > 0; left--) {
      hashes.add(in.fixedLong());
    }
    return hashes;
  }

  private static Arrival placement(PlacementMessage message) {
    return nodeMessage(new NodeMessage.Placement(message));
  }

  private static void target(ByteOutput out, RemoteTarget target) {
    switch (target) {
      case RemoteTarget.Named named -> {
        out.u8(0);
        out.raw(named.bytes());
      }
      case RemoteTarget.Single(long number, _) -> {
        out.u8(1);
        out.varlong(number);
      }
    }
  }

  private static RemoteTarget target(PeerLink link, ByteInput in) {
    int tag = in.u8();
    return switch (tag) {
      case 0 -> link.recent().read(in);
      case 1 -> {
        long number = in.varlong();
        yield new RemoteTarget.Single(number, "/…/$" + Long.toString(number, Character.MAX_RADIX));
      }
      default -> throw new MalformedException("Unknown kind of target: " + tag);
    };
  }

  private static int index(ByteInput in, int limit, String what) {
    int index = in.u8();
    if (index >= limit) {
      throw new MalformedException("Unknown kind of " + what + " " + index);
    }
    return index;
  }
}
