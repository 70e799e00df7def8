package dev.talma.codec.format.json;

import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.JavaType.ArrayType;
import dev.talma.codec.format.types.JavaType.NamedType;
import dev.talma.codec.format.types.JavaType.OptionalType;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.ValueWriterFactory;
import java.lang.reflect.Array;
import java.time.Duration;
import java.time.Period;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Recognizes the values that are zero or empty.
final class EmptyValues {
  private EmptyValues() {}

  /// Whether a value has become zero or empty. In a record, one such field is enough, as in a
  /// `Money` that has kept only its currency.
  static boolean isErased(JavaType type, @Nullable Object before, @Nullable Object after) {
    if (before != null && after != null && type instanceof NamedType(LocalRecord record)) {
      return !before.equals(after)
          && record.components().stream()
              .anyMatch(it -> isErased(it.type(), it.of(before), it.of(after)));
    }
    return isEmpty(type, after) && !isEmpty(type, before);
  }

  static boolean isEmpty(JsonNode node) {
    return switch (node) {
      case JsonNode.Digits(String digits) -> Double.parseDouble(digits) == 0;
      case JsonNode.Flag(boolean flag) -> !flag;
      case JsonNode.Text(String text) -> text.isEmpty();
      default -> !DroppedFields.isValue(node);
    };
  }

  static boolean isEmpty(JavaType type, @Nullable Object value) {
    return switch (value) {
      case null -> true;
      case Object _ when type instanceof OptionalType -> ValueWriterFactory.held(value) == null;
      case Object _ when type instanceof ArrayType -> Array.getLength(value) == 0;
      case Number number -> number.doubleValue() == 0;
      case Boolean flag -> !flag;
      case Character character -> character == 0;
      case String text -> text.isEmpty();
      case Duration duration -> duration.isZero();
      case Period period -> period.isZero();
      case Collection<?> elements -> elements.isEmpty();
      case Map<?, ?> entries -> entries.isEmpty();
      default -> false;
    };
  }
}
