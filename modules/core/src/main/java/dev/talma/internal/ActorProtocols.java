package dev.talma.internal;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import java.lang.invoke.MethodType;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/// Finds out which messages an actor takes. Java erases the type of an `ActorRef<M>`, so the
/// runtime knows only the classes that the program has given to an [ActorType], to `Actor.handler`
/// or to `Actor.stateful`.
public final class ActorProtocols {
  /// For the class of an actor's code, the protocols that `Actor.of` has got with it. That method
  /// returns the same actor, so it cannot keep them in a [Blueprint].
  private static final ClassValue<Set<Class<?>>> DECLARED =
      new ClassValue<>() {
        @Override
        protected Set<Class<?>> computeValue(Class<?> code) {
          return new CopyOnWriteArraySet<>();
        }
      };

  private ActorProtocols() {}

  /// Notes the protocol of `Actor.of`. It checks no message.
  public static void declare(Actor<?> actor, Class<?> protocol) {
    Class<?> code = actor instanceof Blueprint<?> it ? it.codeClass() : actor.getClass();
    if (protocol != Object.class) {
      DECLARED.get(code).add(protocol);
    }
  }

  /// {@return the classes that the program has named for the messages of an actor, also in `Actor.of`}
  static Set<Class<?>> declaredFor(AbstractActorRef<?> actor) {
    Class<?> known = of(actor);
    if (known != Object.class) {
      return Set.of(known);
    }
    return actor instanceof ActorCell<?> cell
        ? Set.copyOf(DECLARED.get(cell.blueprint.codeClass()))
        : Set.of();
  }

  /// {@return the reference to a sender, with a type}
  ///
  /// @param receiver the actor that wants the reference
  /// @throws IllegalArgumentException if the sender is known to take other messages
  @SuppressWarnings("unchecked") // checked as far as the protocol is known
  public static <T> ActorRef<T> ofSender(
      ActorRef<?> sender, Class<T> wanted, ActorRef<?> receiver) {
    Class<?> known = of(AbstractActorRef.of(sender));
    if (!known.isAssignableFrom(boxed(wanted))) {
      throw new IllegalArgumentException(
          "%s expects a sender that takes %s, but the sender %s takes %s. Pass that class or a subtype to ctx.sender, or put a reference into the message"
              .formatted(receiver, wanted.getName(), sender, known.getName()));
    }
    return (ActorRef<T>) sender;
  }

  /// {@return the class of the messages of an actor; `Object` if this JVM does not know it}
  static Class<?> of(AbstractActorRef<?> actor) {
    ActorId id = actor.id();
    ActorType<?> type = id == null ? null : actor.system.registry().type(id.type());
    if (type != null) {
      return boxed(type.protocol());
    }
    return actor instanceof ActorCell<?> cell ? boxed(cell.blueprint.protocol()) : Object.class;
  }

  private static Class<?> boxed(Class<?> type) {
    return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
  }
}
