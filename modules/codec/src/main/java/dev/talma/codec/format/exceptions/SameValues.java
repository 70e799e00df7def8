package dev.talma.codec.format.exceptions;

import dev.talma.codec.format.types.ThrowableCodec;
import dev.talma.plumbing.Values;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Compares a value with the copy that was read from its text. The `equals` of the program cannot
/// tell, because an array has none, and an entity may compare only its id.
final class SameValues {
  private SameValues() {}

  /// {@return whether each part has come back with its class and its content} Of a bean or a converted
  /// value, only the class counts here, because its conversion answers for the content. A component with
  /// `@JsonIgnore` does not count.
  static boolean test(@Nullable Object value, @Nullable Object copy) {
    if (value == null || copy == null) {
      return value == copy;
    }
    Optional<LibraryValues.Conversion> library = LibraryValues.of(value);
    if (library.isPresent()) {
      var toParts = library.get().toParts();
      return value.getClass() == copy.getClass()
          && testAll(toParts.apply(value), toParts.apply(copy));
    }
    Optional<List<@Nullable Object>> parts = Containers.partsOf(value);
    if (parts.isPresent()) {
      return isSameContainer(value, copy)
          && testAll(parts.get(), Containers.partsOf(copy).orElseThrow());
    }
    Class<?> type = Values.declaredClass(value);
    if (type != Values.declaredClass(copy)) {
      return false;
    } else if (type.isArray() || (Values.isSimple(type) && type != Pattern.class)) {
      return Objects.deepEquals(value, copy);
    }
    return !type.isRecord()
        || Values.fields(type).stream()
            .allMatch(it -> ThrowableCodec.isIgnored(it) || test(it, value, copy));
  }

  /// The codec makes a hidden class only where the program has declared an interface.
  private static boolean isSameContainer(Object value, Object copy) {
    return Containers.interfaceOf(value) == Containers.interfaceOf(copy)
        && (Containers.isHidden(value)
            || Containers.isHidden(copy)
            || value.getClass().isInstance(copy));
  }

  private static boolean test(Field field, Object value, Object copy) {
    try {
      return !field.trySetAccessible() || test(field.get(value), field.get(copy));
    } catch (IllegalAccessException e) {
      throw new AssertionError("the field is accessible", e);
    }
  }

  private static boolean testAll(List<@Nullable Object> values, List<@Nullable Object> copies) {
    boolean isSame = values.size() == copies.size();
    for (int i = 0; isSame && i < values.size(); i++) {
      isSame = test(values.get(i), copies.get(i));
    }
    return isSame;
  }
}
