package io.scalecube.cluster.gossip;

import io.scalecube.cluster.transport.api.Message;
import java.util.List;

/// Lets Talma read and create the content of ScaleCube's gossip messages, whose classes are not
/// public. ScaleCube itself offers only Java serialization for them.
public final class TalmaGossips {
  private TalmaGossips() {}

  /// {@return the rumours in a message of the gossip protocol}
  public static List<Message> read(Message message) {
    return message.<GossipRequest>data().gossips().stream().map(Gossip::message).toList();
  }

  /// {@return a message for the gossip protocol}
  ///
  /// @param sender the member that has passed the rumour on
  /// @param origin the member that has begun to spread the rumour
  /// @param number distinguishes the rumours of this origin
  public static Message message(String sender, String origin, long number, Message rumour) {
    return Message.withData(new GossipRequest(new Gossip(origin, rumour, number), sender))
        .qualifier(GossipProtocolImpl.GOSSIP_REQ)
        .build();
  }
}
