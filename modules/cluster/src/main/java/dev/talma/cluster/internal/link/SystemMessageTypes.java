package dev.talma.cluster.internal.link;

import dev.talma.ActorType;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.NotSendableException;
import dev.talma.jdbc.WarmUp;
import dev.talma.plumbing.SystemMessage;
import dev.talma.plumbing.SystemProtocol;
import dev.talma.plumbing.SystemRequest;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/// Contains the types of all system messages that may be sent between nodes. Each service that
/// implements [SystemProtocol] lists some of these types. A generic system message can contain a
/// message of any registered protocol, so there is one type for each protocol.
public final class SystemMessageTypes {
  /// Talma's own services. Their service files have the same name, and a shaded jar keeps only one of
  /// these files by default.
  private static final List<String> OWN_SERVICES =
      List.of(
          "dev.talma.internal.RuntimeProtocol",
          "dev.talma.otp.ServerProtocol",
          "dev.talma.observer.ObserverProtocol");

  private final List<Root> roots = new ArrayList<>();

  /// @param carried the class of the message that the system message contains; Object if it
  ///   contains none
  private record Root(Class<? extends SystemMessage> message, Class<?> carried, Type type) {}

  public SystemMessageTypes(List<Class<?>> protocols) {
    for (SystemProtocol service : services()) {
      for (Class<? extends SystemMessage> message : service.messages()) {
        if (message.getTypeParameters().length == 0) {
          roots.add(new Root(message, Object.class, message));
        } else {
          protocols.forEach(
              each -> roots.add(new Root(message, each, new Carrying(message, each))));
        }
      }
    }
  }

  private static Iterable<SystemProtocol> services() {
    ClassLoader loader = SystemProtocol.class.getClassLoader();
    List<SystemProtocol> found = new ArrayList<>();
    ServiceLoader.load(SystemProtocol.class, loader).stream()
        // a warm-up runs none of the program's code
        .filter(it -> !WarmUp.isCurrent() || OWN_SERVICES.contains(it.type().getName()))
        .forEach(it -> found.add(it.get()));
    for (String name : OWN_SERVICES) {
      if (found.stream().noneMatch(it -> it.getClass().getName().equals(name))) {
        create(name, loader).ifPresent(found::add);
      }
    }
    return found;
  }

  private static Optional<SystemProtocol> create(String name, ClassLoader loader) {
    try {
      var service = Class.forName(name, true, loader).asSubclass(SystemProtocol.class);
      return Optional.of(service.getConstructor().newInstance());
    } catch (ClassNotFoundException _) {
      return Optional.empty(); // the program does not have this artifact
    } catch (ReflectiveOperationException e) {
      throw new ServiceConfigurationError(name + " cannot be created", e);
    }
  }

  /// {@return the settings of a node, with the actor types of all frameworks}
  public static ClusterSettings withTypes(ClusterSettings settings) {
    List<ActorType<?>> types = new ArrayList<>(settings.types());
    services().forEach(service -> types.addAll(service.types()));
    return settings.withTypes(types.toArray(ActorType<?>[]::new));
  }

  /// {@return the class that determines the type of the reply to a request}
  public static Class<?> answeredAs(Object request) {
    return request instanceof SystemRequest<?> system ? system.answeredAs() : request.getClass();
  }

  /// {@return the types of all system messages}
  List<Type> types() {
    return roots.stream().map(Root::type).toList();
  }

  /// {@return the type with which a system message is encoded}
  Type typeOf(SystemMessage message) {
    for (Root root : roots) {
      if (root.message == message.getClass() && root.carried.isInstance(message.carried())) {
        return root.type;
      }
    }
    throw new NotSendableException(
        message.getClass().getName()
            + (message.carried() == message
                ? " cannot be sent to another node"
                : " with "
                    + message.carried().getClass().getName()
                    + ", which belongs to no protocol that this node has registered, cannot be"
                    + " sent to another node")
            + ": only messages that a SystemProtocol names can be sent to actors on other nodes");
  }

  /// A generic class with its type argument.
  private record Carrying(Class<?> raw, Class<?> argument) implements ParameterizedType {
    @Override
    public Type[] getActualTypeArguments() {
      return new Type[] {argument};
    }

    @Override
    public Type getRawType() {
      return raw;
    }

    @Override
    public Type getOwnerType() {
      return raw.getDeclaringClass();
    }
  }
}
