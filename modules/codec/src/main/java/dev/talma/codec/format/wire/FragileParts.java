package dev.talma.codec.format.wire;

import dev.talma.codec.format.types.BeanShape;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.JavaType.CollectionKind;
import dev.talma.codec.format.types.JavaType.CollectionType;
import dev.talma.codec.format.types.JavaType.ConvertedType;
import dev.talma.codec.format.types.JavaType.MapKind;
import dev.talma.codec.format.types.JavaType.MapType;
import dev.talma.codec.format.types.JavaType.NamedType;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.LocalUnion;
import dev.talma.codec.format.types.NestedTypes;
import dev.talma.codec.format.types.SubstituteConversion;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.codec.format.types.ValueWriterFactory;
import java.util.Collection;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// Finds the parts of a type that only some of their values can be sent with.
///
/// A sorted map of numbers can fail only by its comparator, which no change of its entries affects. So an
/// order book with 20,000 prices needs neither a write nor a copy.
final class FragileParts {
  private FragileParts() {}

  static boolean areIn(JavaType type) {
    return NestedTypes.of(type)
        .anyMatch(it ->
            isOrdered(it)
                || (it instanceof ConvertedType(var conversion, _) && conversion.isOfProgram()));
  }

  /// Whether a change in place can make a value fail. If not, [#checkOrder] is the whole check.
  static boolean canChangeInPlace(JavaType type) {
    return NestedTypes.of(type)
        .anyMatch(it ->
            switch (it) {
              case ConvertedType(var conversion, _) -> conversion.isOfProgram() && !isOrdered(it);
              case CollectionType(_, JavaType element) -> areIn(element);
              case JavaType.ArrayType(_, JavaType element) -> areIn(element);
              case MapType(_, JavaType key, JavaType value) -> areIn(key) || areIn(value);
              case NamedType(LocalRecord record) -> record.hasVariables() && areIn(it);
              default -> false;
            });
  }

  /// With Jackson, a `Deque` or a `TreeMap` is a converted type.
  private static boolean isOrdered(JavaType type) {
    return switch (type) {
      case CollectionType(CollectionKind kind, _) ->
          kind == CollectionKind.SORTED_SET || kind == CollectionKind.QUEUE;
      case MapType(MapKind kind, _, _) -> kind == MapKind.SORTED;
      case ConvertedType(SubstituteConversion conversion, _) ->
          conversion.shape instanceof BeanShape.Many(BeanShape.Leaf _, _)
              && conversion.type.getName().startsWith("java.util.");
      default -> false;
    };
  }

  /// Looks at the collections in the fields of records, and not at their elements.
  ///
  /// @throws UnwritableException if the order of one depends on more than its elements
  static void checkOrder(JavaType type, @Nullable Object value, String where) {
    if (value == null) {
      return;
    }
    switch (type) {
      case NamedType(LocalRecord record) ->
          record.components().stream()
              .filter(it -> !(it.type() instanceof JavaType.PlainType))
              .forEach(it ->
                  checkOrder(it.type(), it.of(value), "field " + it.name() + " of " + record.name));
      case NamedType(LocalUnion union) ->
          checkOrder(new NamedType(union.memberOf(value)), value, where);
      case JavaType.OptionalType(_, JavaType held) ->
          checkOrder(held, ValueWriterFactory.held(value), where);
      case CollectionType declared ->
          ValueWriterFactory.checkOrder(declared, (Collection<?>) value, where);
      case JavaType _ when value instanceof SortedMap<?, ?> sorted ->
          ValueWriterFactory.checkOrder(sorted.comparator(), where);
      case JavaType _ when value instanceof SortedSet<?> sorted ->
          ValueWriterFactory.checkOrder(sorted.comparator(), where);
      case ConvertedType(var conversion, _) when value instanceof PriorityQueue<?> queue -> {
        ValueWriterFactory.checkOrder(queue.comparator(), where);
        if (conversion.type != PriorityQueue.class) {
          throw new UnwritableException(
              "What is in %s would lose its priorities. Declare a SortedSet".formatted(where));
        }
      }
      default -> {}
    }
  }
}
