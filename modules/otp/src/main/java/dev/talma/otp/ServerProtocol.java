package dev.talma.otp;

import dev.talma.plumbing.SystemMessage;
import dev.talma.plumbing.SystemProtocol;
import java.util.List;

/// Allows casts to servers on other nodes. The service loader of Java creates the instance.
@SuppressWarnings("exports") // the class is public only for the service loader
public final class ServerProtocol implements SystemProtocol {

  /// Called by the service loader.
  public ServerProtocol() {}

  @Override
  public List<Class<? extends SystemMessage>> messages() {
    return List.of(ServerMessage.Cast.class);
  }
}
