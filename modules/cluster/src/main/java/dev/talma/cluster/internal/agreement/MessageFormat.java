package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Optional;

/// Converts the messages of an [Agreement] to bytes and back. The first byte is the kind of the
/// message.
public final class MessageFormat {
  /// The index of a state is its code, which must never change.
  private static final List<FoundingStatus.State> STATES =
      List.of(
          FoundingStatus.State.SETTLED,
          FoundingStatus.State.ADRIFT,
          FoundingStatus.State.LEAVING,
          FoundingStatus.State.CLIENT);

  private MessageFormat() {}

  public static byte[] bytes(AgreementMessage message) {
    AgreementEncoder out = new AgreementEncoder();
    switch (message) {
      case AgreementMessage.Hello(long time, FoundingStatus foundingStatus) ->
          foundingStatus(foundingStatus, out.kind(1).time(time));
      case AgreementMessage.Alive(long time, ClusterIdentity identity, Optional<View> view) ->
          out.kind(2).time(time).identity(identity).optional(view, out::view);
      case AgreementMessage.Renew(
              long time,
              ClusterIdentity identity,
              TableCommand.Renew renewal) ->
          out.kind(3).time(time).identity(identity).renewal(renewal).extension(renewal.report());
      case AgreementMessage.Renewed renewed -> renewed(renewed, out.kind(4));
      case AgreementMessage.Return(NodeId to, AgreementMessage.Renewed answer) ->
          renewed(answer, out.kind(5).node(to));
      case AgreementMessage.Decided(View view) -> out.kind(6).view(view);
      case AgreementMessage.Changed() -> out.kind(7);
      case AgreementMessage.Found(
              ClusterIdentity identity,
              List<FoundingStatus.Voter> voters,
              boolean isSuccessor) ->
          voters(voters, out.kind(8).identity(identity)).flag(isSuccessor);
      case AgreementMessage.Raft(ClusterIdentity identity, byte[] bytes) ->
          out.kind(9).identity(identity).bytes(bytes);
      case AgreementMessage.OtherEngine() -> out.kind(10);
    }
    return out.toBytes();
  }

  /// {@return the message that some bytes contain}
  ///
  /// @throws MalformedException if the bytes are malformed
  public static AgreementMessage read(byte[] bytes) {
    return AgreementDecoder.read(bytes, MessageFormat::message);
  }

  private static AgreementMessage message(AgreementDecoder in) {
    int kind = in.kind();
    return switch (kind) {
      case 1 -> new AgreementMessage.Hello(in.time(), foundingStatus(in));
      case 2 -> new AgreementMessage.Alive(in.time(), in.identity(), in.optional(in::view));
      case 3 -> new AgreementMessage.Renew(in.time(), in.identity(), in.lastRenewal());
      case 4 -> renewed(in);
      case 5 -> new AgreementMessage.Return(in.node(), renewed(in));
      case 6 -> new AgreementMessage.Decided(in.view());
      case 7 -> new AgreementMessage.Changed();
      case 8 -> new AgreementMessage.Found(in.identity(), voters(in), in.flag());
      case 9 -> new AgreementMessage.Raft(in.identity(), in.bytes());
      case 10 -> new AgreementMessage.OtherEngine();
      default -> throw AgreementDecoder.unknown("message about views", kind);
    };
  }

  private static void renewed(AgreementMessage.Renewed answer, AgreementEncoder out) {
    out.time(answer.time())
        .identity(answer.identity())
        .flag(answer.granted())
        .optional(answer.view(), out::view);
  }

  private static AgreementMessage.Renewed renewed(AgreementDecoder in) {
    return new AgreementMessage.Renewed(in.time(), in.identity(), in.flag(), in.optional(in::view));
  }

  private static void foundingStatus(FoundingStatus foundingStatus, AgreementEncoder out) {
    voter(foundingStatus.self(), out)
        .kind(STATES.indexOf(foundingStatus.state()))
        .optional(
            foundingStatus.known(), known -> out.identity(known.identity()).number(known.number()))
        .flag(foundingStatus.votes())
        .all(foundingStatus.voters(), (List<FoundingStatus.Voter> each) -> voters(each, out))
        .all(foundingStatus.attempts(), (List<FoundingStatus.Voter> each) -> voters(each, out));
  }

  private static FoundingStatus foundingStatus(AgreementDecoder in) {
    return new FoundingStatus(
        voter(in),
        in.oneOf(STATES),
        in.optional(() -> new FoundingStatus.Known(in.identity(), in.number())),
        in.flag(),
        in.all(() -> voters(in)),
        in.all(() -> voters(in)));
  }

  private static AgreementEncoder voters(List<FoundingStatus.Voter> voters, AgreementEncoder out) {
    return out.all(voters, (FoundingStatus.Voter each) -> voter(each, out));
  }

  private static List<FoundingStatus.Voter> voters(AgreementDecoder in) {
    return in.all(() -> voter(in));
  }

  private static AgreementEncoder voter(FoundingStatus.Voter voter, AgreementEncoder out) {
    return out.node(voter.id()).optional(voter.address(), out::address);
  }

  private static FoundingStatus.Voter voter(AgreementDecoder in) {
    return new FoundingStatus.Voter(in.node(), in.optional(in::address));
  }
}
