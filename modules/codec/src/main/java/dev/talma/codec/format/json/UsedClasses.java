package dev.talma.codec.format.json;

import static java.util.stream.Collectors.toUnmodifiableMap;

import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.plumbing.Values;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds a class by its name among those that a piece of code uses, and loads no other class. The _code_
/// is a class with its superclasses, and all that shares an outermost class with one of these.
///
/// *Threading*: any thread.
final class UsedClasses {
  /// A class within the descriptor of a field or a method, such as `(Lshop/Hold;)V`.
  private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([^\\s;<()\\[]+)[;<]");

  private static final Map<String, Class<?>> SIMPLE = byName(Values.SIMPLE_CLASSES.stream());

  private static final ClassValue<Map<String, Class<?>>> BY_CODE =
      new ClassValue<>() {
        @Override
        protected Map<String, Class<?>> computeValue(Class<?> code) {
          return byName(
              Stream.<Class<?>>iterate(code, Objects::nonNull, Class::getSuperclass)
                  .flatMap(it -> Stream.of(it.getNestMembers()))
                  .distinct()
                  .flatMap(it -> Stream.concat(Stream.of(it), usedBy(it))));
        }
      };

  private UsedClasses() {}

  /// {@return the class that has a name, or is known as that name} Simple values always count as used.
  static Optional<Class<?>> find(Class<?> code, String name) {
    return Optional.<Class<?>>ofNullable(SIMPLE.get(name))
        .or(() -> Optional.ofNullable(BY_CODE.get(code).get(name)));
  }

  private static Map<String, Class<?>> byName(Stream<Class<?>> classes) {
    return classes.collect(toUnmodifiableMap(TypeNormalizer::name, it -> it, (first, _) -> first));
  }

  private static Stream<Class<?>> usedBy(Class<?> type) {
    Set<String> names = new HashSet<>();
    try (InputStream in =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      if (in == null) {
        return Stream.empty();
      }
      for (PoolEntry each : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
        if (each instanceof ClassEntry used) {
          names.add(used.asInternalName());
        } else if (each instanceof Utf8Entry text) {
          IN_DESCRIPTOR.matcher(text.stringValue()).results().forEach(it -> names.add(it.group(1)));
        }
      }
    } catch (IOException _) {
      return Stream.empty(); // as without the file, only the members of the nest are found
    }
    return names.stream().flatMap(name -> load(name.replace('/', '.'), type).stream());
  }

  private static Optional<Class<?>> load(String name, Class<?> user) {
    try {
      Class<?> type = Class.forName(name, false, user.getClassLoader());
      var _ = TypeNormalizer.name(type); // needs the outer class
      return Optional.of(type);
    } catch (ClassNotFoundException | LinkageError _) { // it belongs to a missing library
      return Optional.empty();
    }
  }
}
