package dev.talma.observer;

import dev.talma.ActorType;
import dev.talma.plumbing.SystemMessage;
import dev.talma.plumbing.SystemProtocol;
import java.util.List;

/// Lets pages on other nodes of a cluster ask this node. The service loader of Java creates the
/// instance.
@SuppressWarnings("exports") // the class is public only for the service loader
public final class ObserverProtocol implements SystemProtocol {

  /// Called by the service loader.
  public ObserverProtocol() {}

  @Override
  public List<Class<? extends SystemMessage>> messages() {
    return List.of();
  }

  @Override
  public List<ActorType<?>> types() {
    return List.of(Agent.TYPE);
  }
}
