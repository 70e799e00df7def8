package dev.talma.durable;

/// The identity of a durable actor.
///
/// @param type the name of the actor's [dev.talma.ActorType]
/// @param name the name of the actor; any string of 1 to 255 characters
public record ActorId(String type, String name) implements Comparable<ActorId> {

  /// Orders by type, then by name.
  @Override
  public int compareTo(ActorId other) {
    int byType = type.compareTo(other.type);
    return byType != 0 ? byType : name.compareTo(other.name);
  }

  /// {@return the type and the name, with a colon between them}
  @Override
  public String toString() {
    return type + ":" + name;
  }
}
