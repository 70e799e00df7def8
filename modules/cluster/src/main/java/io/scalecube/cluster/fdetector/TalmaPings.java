package io.scalecube.cluster.fdetector;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.transport.api.Message;
import java.util.Optional;

/// Lets Talma read and create the content of ScaleCube's probes, whose class is not public.
/// ScaleCube itself offers only Java serialization for it.
public final class TalmaPings {
  private TalmaPings() {}

  /// The content of a probe.
  ///
  /// @param from the member that gets the answer
  /// @param to the probed member
  /// @param issuer the member for which `from` probes; empty in a direct probe
  public record Content(Member from, Member to, Optional<Member> issuer) {}

  /// {@return the content of a message of the failure detector}
  public static Content read(Message message) {
    PingData data = message.data();
    return new Content(data.getFrom(), data.getTo(), Optional.ofNullable(data.getOriginalIssuer()));
  }

  /// {@return a message for the failure detector}
  public static Message message(String qualifier, String correlation, Content content) {
    return Message.withData(
            new PingData(content.from(), content.to(), content.issuer().orElse(null)))
        .qualifier(qualifier)
        .correlationId(correlation)
        .build();
  }
}
