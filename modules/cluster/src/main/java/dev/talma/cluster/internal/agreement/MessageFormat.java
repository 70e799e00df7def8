package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Optional;

/// Converts the messages of an [Agreement] to bytes and back. The first byte is the kind of the
/// message.
public final class MessageFormat {
  /// The index of a state is its code, which must never change.
  private static final List<Standing.State> STATES =
      List.of(
          Standing.State.SETTLED,
          Standing.State.ADRIFT,
          Standing.State.LEAVING,
          Standing.State.CLIENT);

  private MessageFormat() {}

  public static byte[] bytes(Message message) {
    FormatWriter out = new FormatWriter();
    switch (message) {
      case Message.Hello(long time, Standing standing) ->
          standing(standing, out.kind(1).time(time));
      case Message.Alive(long time, Origin origin, Optional<View> view) ->
          out.kind(2).time(time).origin(origin).optional(view, out::view);
      case Message.Renew(long time, Origin origin, Command.Renew renewal) ->
          out.kind(3).time(time).origin(origin).renewal(renewal).extension(renewal.report());
      case Message.Renewed renewed -> renewed(renewed, out.kind(4));
      case Message.Return(NodeId to, Message.Renewed answer) ->
          renewed(answer, out.kind(5).node(to));
      case Message.Decided(View view) -> out.kind(6).view(view);
      case Message.Changed() -> out.kind(7);
      case Message.Found(Origin origin, List<Standing.Voter> voters, boolean isSuccessor) ->
          voters(voters, out.kind(8).origin(origin)).flag(isSuccessor);
      case Message.Raft(Origin origin, byte[] bytes) -> out.kind(9).origin(origin).bytes(bytes);
      case Message.OtherEngine() -> out.kind(10);
    }
    return out.toBytes();
  }

  /// {@return the message that some bytes contain}
  ///
  /// @throws MalformedException if the bytes are malformed
  public static Message read(byte[] bytes) {
    return FormatReader.read(bytes, MessageFormat::message);
  }

  private static Message message(FormatReader in) {
    int kind = in.kind();
    return switch (kind) {
      case 1 -> new Message.Hello(in.time(), standing(in));
      case 2 -> new Message.Alive(in.time(), in.origin(), in.optional(in::view));
      case 3 -> new Message.Renew(in.time(), in.origin(), in.lastRenewal());
      case 4 -> renewed(in);
      case 5 -> new Message.Return(in.node(), renewed(in));
      case 6 -> new Message.Decided(in.view());
      case 7 -> new Message.Changed();
      case 8 -> new Message.Found(in.origin(), voters(in), in.flag());
      case 9 -> new Message.Raft(in.origin(), in.bytes());
      case 10 -> new Message.OtherEngine();
      default -> throw FormatReader.unknown("message about views", kind);
    };
  }

  private static void renewed(Message.Renewed answer, FormatWriter out) {
    out.time(answer.time())
        .origin(answer.origin())
        .flag(answer.granted())
        .optional(answer.view(), out::view);
  }

  private static Message.Renewed renewed(FormatReader in) {
    return new Message.Renewed(in.time(), in.origin(), in.flag(), in.optional(in::view));
  }

  private static void standing(Standing standing, FormatWriter out) {
    voter(standing.self(), out)
        .kind(STATES.indexOf(standing.state()))
        .optional(standing.known(), known -> out.origin(known.origin()).number(known.number()))
        .flag(standing.votes())
        .all(standing.voters(), (List<Standing.Voter> each) -> voters(each, out))
        .all(standing.attempts(), (List<Standing.Voter> each) -> voters(each, out));
  }

  private static Standing standing(FormatReader in) {
    return new Standing(
        voter(in),
        in.oneOf(STATES),
        in.optional(() -> new Standing.Known(in.origin(), in.number())),
        in.flag(),
        in.all(() -> voters(in)),
        in.all(() -> voters(in)));
  }

  private static FormatWriter voters(List<Standing.Voter> voters, FormatWriter out) {
    return out.all(voters, (Standing.Voter each) -> voter(each, out));
  }

  private static List<Standing.Voter> voters(FormatReader in) {
    return in.all(() -> voter(in));
  }

  private static FormatWriter voter(Standing.Voter voter, FormatWriter out) {
    return out.node(voter.id()).optional(voter.address(), out::address);
  }

  private static Standing.Voter voter(FormatReader in) {
    return new Standing.Voter(in.node(), in.optional(in::address));
  }
}
