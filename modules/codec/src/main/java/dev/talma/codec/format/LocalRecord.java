package dev.talma.codec.format;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A record class that this node can send or store.
final class LocalRecord extends LocalShape {
  private List<Component> components = List.of();
  private List<Creator> constructors = List.of();
  private List<String> removed = List.of();
  private Optional<JavaType> reply = Optional.empty();
  private Optional<ValueWriter> replyWriter = Optional.empty();
  // The creation of the writers takes milliseconds, and a program may never write some of its
  // records. So the writers are created only when the first record is written. If two threads
  // create the writers at the same time, both threads get equal writers.
  private volatile MethodHandle @Nullable [] writers;

  LocalRecord(int number, String name, Type type) {
    super(number, name, type);
  }

  /// A component of the record class.
  ///
  /// @param name its name
  /// @param type its type
  /// @param accessor returns the component of a given record
  record Component(String name, JavaType type, MethodHandle accessor) {
    boolean isNullable() {
      return !accessor.type().returnType().isPrimitive();
    }
  }

  /// A constructor that takes all components, or only some of them.
  ///
  /// @param places the indexes of the components that the constructor takes, in the order of the
  ///   parameters
  /// @param handle calls the constructor
  /// @param isGuess whether only the types of the parameters suggest these places
  record Creator(List<Integer> places, MethodHandle handle, boolean isGuess) {
    /// {@return a handle that calls the constructor with the elements of an array}
    MethodHandle ofArray() {
      int count = places.size();
      return handle.asType(MethodType.genericMethodType(count)).asSpreader(Object[].class, count);
    }
  }

  void link(
      List<Component> fields,
      List<Creator> creators,
      List<String> removedFields,
      Optional<JavaType> replyType) {
    removed = List.copyOf(removedFields);
    components = List.copyOf(fields);
    constructors = List.copyOf(creators);
    reply = replyType;
    replyWriter = replyType.map(it -> Writers.of(it, "the reply to " + name));
  }

  List<Component> components() {
    return components;
  }

  List<Creator> constructors() {
    return constructors;
  }

  /// {@return the fields that the annotation [dev.talma.codec.Removed] names}
  List<String> removed() {
    return removed;
  }

  Optional<JavaType> reply() {
    return reply;
  }

  Optional<ValueWriter> replyWriter() {
    return replyWriter;
  }

  /// {@return the constructor that takes the components with the given indexes}
  Creator constructor(List<Integer> places) {
    for (Creator each : constructors) {
      if (each.places.equals(places)) {
        return each;
      }
    }
    throw new IllegalStateException(name + " has no constructor for " + places);
  }

  @Override
  public void write(Object value, Writing to) {
    MethodHandle[] handles = writers;
    if (handles == null) {
      handles = RecordHandles.writers(this);
      writers = handles;
    }
    to.enter(name);
    try {
      for (MethodHandle each : handles) {
        each.invokeExact(value, to);
      }
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
    if (handles.length == 0) {
      to.out.u8(0);
    }
    to.leave();
  }

  @Override
  Shape.OfRecord shape() {
    return new Shape.OfRecord(
        name,
        components.stream()
            .map(each -> new Shape.Field(each.name, each.type.wire(), each.isNullable()))
            .toList(),
        constructors.stream().map(Creator::places).toList(),
        constructors.stream().filter(Creator::isGuess).map(Creator::places).toList(),
        removed,
        reply.map(JavaType::wire));
  }
}
