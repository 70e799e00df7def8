package dev.talma.cluster.internal.link;

import dev.talma.ActorType;
import dev.talma.cluster.ClusterSettings;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

/// Finds out from the settings of a node which classes the node may send.
public final class SerializableRoots {
  private SerializableRoots() {}

  /// {@return the classes, each with its purpose in words}
  public static List<SerializableTypeRegistry.Root> of(
      ClusterSettings settings, SystemMessageTypes systemMessageTypes) {
    List<SerializableTypeRegistry.Root> roots = new ArrayList<>();
    for (ActorType<?> type : settings.types()) {
      String of = " of the actor type \"" + type.name() + "\"";
      roots.add(new SerializableTypeRegistry.Root(type.protocol(), "the protocol" + of));
      type.stateType()
          .ifPresent(
              state -> roots.add(new SerializableTypeRegistry.Root(state, "the state" + of)));
    }
    for (Type each : systemMessageTypes.types()) {
      roots.add(
          new SerializableTypeRegistry.Root(each, "the system message " + each.getTypeName()));
    }
    for (Class<?> each : settings.messages()) {
      roots.add(
          new SerializableTypeRegistry.Root(
              each, "the class " + each.getName() + " of messages(…)"));
    }
    roots.add(
        new SerializableTypeRegistry.Root(
            SenderReplies.Packed.class, "the messages through ctx.sender"));
    roots.add(
        new SerializableTypeRegistry.Root(
            Detour.class, "the notes for actors that have not moved yet"));
    roots.add(
        new SerializableTypeRegistry.Root(NameQuery.class, "the notes that list running actors"));
    return roots;
  }
}
