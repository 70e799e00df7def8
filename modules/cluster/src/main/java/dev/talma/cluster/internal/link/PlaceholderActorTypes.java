package dev.talma.cluster.internal.link;

import dev.talma.Actor;
import dev.talma.ActorType;
import java.util.Optional;
import java.util.function.Function;

/// Creates placeholders for actor types that this node does not know, for example during a rolling
/// upgrade. This node can send to actors of these types, but cannot run them.
public final class PlaceholderActorTypes {
  private PlaceholderActorTypes() {}

  /// Stands for the factory that this node does not have.
  private record NoFactory(String type) implements Function<String, Actor<Object>> {
    @Override
    public Actor<Object> apply(String name) {
      throw new IllegalStateException("There is no factory for the type " + type);
    }
  }

  /// {@return a placeholder for an actor type}
  ///
  /// @param name the name of the type
  /// @param role the role of the nodes on which its actors may live
  /// @throws IllegalArgumentException if the name is invalid
  public static ActorType<?> of(String name, Optional<String> role) {
    ActorType<Object> type = ActorType.of(name, Object.class, new NoFactory(name));
    return role.isEmpty() ? type : type.withRole(role.get());
  }

  public static boolean is(ActorType<?> type) {
    Function<String, ?> factory = type.factory();
    return factory instanceof NoFactory;
  }

  /// {@return the exception that says why an actor cannot run on this node}
  ///
  /// @param node the name of this node
  public static IllegalStateException refusal(RemoteTarget.Named target, String node) {
    return new IllegalStateException(
        target.path()
            + " belongs to "
            + node
            + ", which does not know the type \""
            + target.type()
            + "\"; add it to withTypes(…), on all nodes. In Spring, declare it as a bean");
  }
}
