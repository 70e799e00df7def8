package dev.talma.otp;

import dev.talma.spi.SystemMessage;
import dev.talma.spi.SystemProtocol;
import java.util.List;

/// Allows casts to servers on other nodes. The service loader of Java creates the instance.
public final class ServerProtocol implements SystemProtocol {

  /// Called by the service loader.
  public ServerProtocol() {}

  @Override
  public List<Class<? extends SystemMessage>> messages() {
    return List.of(ServerMessage.Cast.class);
  }
}
