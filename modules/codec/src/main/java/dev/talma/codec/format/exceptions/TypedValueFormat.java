package dev.talma.codec.format.exceptions;

import dev.talma.codec.format.json.ActorJsonCodec;
import dev.talma.codec.format.json.CodecCheck;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.plumbing.Values;
import dev.talma.spi.PlainText;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes a value with the name of its class, for the fields of an exception whose declared type does not
/// say enough, such as `Object`. So the `Long` 7 becomes `{"type":"java.lang.Long","json":"7"}`.
///
/// A name selects a simple value, a container, a library's value, a declared class, or an enum of the
/// application. Only the last one can load a class.
///
/// *Threading*: any thread.
final class TypedValueFormat {
  private static final int MAX_DEPTH = 32;
  private static final String ARRAY = "[]";
  private static final ActorJsonCodec.Kind JSON = ActorJsonCodec.ofValue(Typed.class, "value");

  /// The simple values, and the other types of the JDK that an array may have.
  private static final Map<String, Class<?>> OF_JDK =
      Stream.concat(
              Values.SIMPLE_CLASSES.stream(),
              Stream.of(
                  boolean.class,
                  byte.class,
                  char.class,
                  short.class,
                  int.class,
                  long.class,
                  float.class,
                  double.class,
                  Object.class,
                  Serializable.class,
                  Comparable.class,
                  CharSequence.class,
                  Number.class,
                  Enum.class))
          .collect(Collectors.toUnmodifiableMap(Class::getName, it -> it));

  /// The stored form of a value, which has either `json` or `parts`.
  record Typed(String type, Optional<String> json, Optional<List<@Nullable Typed>> parts) {}

  private final Map<String, Class<?>> ofFields = new HashMap<>();
  private final Map<Class<?>, ActorJsonCodec.Kind> kinds = new ConcurrentHashMap<>();

  /// @param classesOfFields those that the exception itself declares
  TypedValueFormat(Set<Class<?>> classesOfFields) {
    for (Class<?> each : classesOfFields) {
      ofFields.put(each.getName(), each);
      ofFields.put(TypeNormalizer.name(each), each);
    }
  }

  /// {@return a text from which the value comes back; empty if it would be too long}
  ///
  /// @throws Misfit whose text describes the value, such as "a java.lang.Thread"
  Optional<String> write(Object value, int maxLength) throws Misfit {
    var writer = new Writer(maxLength);
    Typed typed = writer.write(value, 0);
    Optional<String> text = writer.left < 0 ? Optional.empty() : JSON.writeUpTo(typed, maxLength);
    if (text.isPresent() && !SameValues.test(value, read(text.get()))) {
      throw new Misfit("a value that would come back changed");
    }
    return text;
  }

  private final class Writer {
    /// Ends the work early, because a graph with shared parts can have a huge text.
    int left;

    Writer(int maxLength) {
      left = maxLength;
    }

    Typed write(Object value, int depth) throws Misfit {
      if (depth > MAX_DEPTH) {
        throw new Misfit("a value that contains itself, or is nested too deep");
      }
      Optional<LibraryValues.Conversion> library = LibraryValues.of(value);
      Optional<Class<?>> container = Containers.typeOf(value);
      if (library.isPresent()) {
        return write(library.get().type().getName(), library.get().toParts().apply(value), depth);
      } else if (container.isPresent() || value instanceof Object[]) {
        String name = container.isPresent() ? container.get().getName() : nameOf(value.getClass());
        return write(name, Containers.partsOf(value).orElseThrow(), depth);
      }
      Class<?> type = Values.declaredClass(value);
      String name = nameOf(type);
      Optional<String> json = kindOf(type).writeUpTo(value, Math.max(0, left));
      left = json.map(it -> left - it.length() - name.length()).orElse(-1);
      return new Typed(name, json, Optional.empty());
    }

    private Typed write(String name, List<@Nullable Object> parts, int depth) throws Misfit {
      List<@Nullable Typed> written = new ArrayList<>();
      left -= name.length() + parts.size();
      for (int i = 0; i < parts.size() && left >= 0; i++) {
        Object part = parts.get(i);
        written.add(part == null ? null : write(part, depth + 1));
      }
      return new Typed(name, Optional.empty(), Optional.of(written));
    }
  }

  /// Prefers the name of `@KnownAs`, which an older version of the program knows, too.
  private String nameOf(Class<?> type) throws Misfit {
    for (String name : List.of(TypeNormalizer.name(type), type.getTypeName())) {
      if (find(name).filter(type::equals).isPresent()) {
        return name;
      }
    }
    throw new Misfit("a " + type.getTypeName() + ", which no message or state declares");
  }

  /// @throws Misfit as for [#write]
  Object read(String text) throws Misfit {
    return read((Typed) JSON.read(text));
  }

  private Object read(Typed typed) throws Misfit {
    if (typed.json.isPresent()) {
      return kindOf(require(typed.type)).read(typed.json.get());
    }
    List<@Nullable Object> parts = new ArrayList<>();
    for (Typed each : typed.parts.orElseThrow()) {
      parts.add(each == null ? null : read(each));
    }
    if (typed.type.endsWith(ARRAY)) {
      Class<?> element = require(typed.type).componentType();
      return parts.toArray((Object[]) Array.newInstance(element, parts.size()));
    }
    return LibraryValues.named(typed.type)
        .<Object>map(it -> Objects.requireNonNull(it.fromParts().apply(parts)))
        .or(() -> Containers.make(typed.type, parts))
        .orElseThrow(() -> unknown(typed.type));
  }

  private Class<?> require(String name) throws Misfit {
    return find(name).orElseThrow(() -> unknown(name));
  }

  private static Misfit unknown(String name) {
    return new Misfit("a " + PlainText.of(name) + ", which this program does not declare");
  }

  private Optional<Class<?>> find(String name) {
    if (name.endsWith(ARRAY)) {
      return find(name.substring(0, name.length() - ARRAY.length())).map(Class::arrayType);
    }
    return Optional.<Class<?>>ofNullable(OF_JDK.getOrDefault(name, ofFields.get(name)))
        .or(() -> DeclaredClasses.find(name))
        .or(() -> ApplicationExceptions.findEnum(name));
  }

  private ActorJsonCodec.Kind kindOf(Class<?> type) throws Misfit {
    ActorJsonCodec.Kind kind = kinds.get(type);
    if (kind == null) {
      try {
        if (!new CodecCheck().check(type, "the value", /* isStored= */ true).isEmpty()) {
          throw new Misfit(
              "a " + type.getTypeName() + " with a field that Jackson ignores",
              "Write @Stored before the ignored field or component, if its value may reach other nodes and the store");
        }
        kind = ActorJsonCodec.ofValue(type, "value");
      } catch (IllegalArgumentException unsupported) {
        throw new Misfit("a " + type.getTypeName() + ", which cannot be stored");
      }
      kinds.put(type, kind);
    }
    return kind;
  }
}
