package dev.talma.codec.format.types;

import dev.talma.codec.format.types.JavaType.ArrayType;
import dev.talma.codec.format.types.JavaType.CollectionType;
import dev.talma.codec.format.types.JavaType.ConvertedType;
import dev.talma.codec.format.types.JavaType.MapType;
import dev.talma.codec.format.types.JavaType.NamedType;
import dev.talma.codec.format.types.JavaType.OptionalType;
import dev.talma.codec.format.types.JavaType.PlainType;
import dev.talma.codec.format.types.JavaType.RefType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Lists the types that a value can contain.
public final class NestedTypes {
  private NestedTypes() {}

  /// {@return a type, and the types of its parts at each depth}
  public static Stream<JavaType> of(JavaType root) {
    List<JavaType> all = new ArrayList<>(List.of(root));
    Set<LocalTypeDescriptor> seen = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      if (!(all.get(i) instanceof NamedType(LocalTypeDescriptor named)) || seen.add(named)) {
        all.addAll(partsOf(all.get(i)));
      }
    }
    return all.stream();
  }

  private static List<JavaType> partsOf(JavaType type) {
    return switch (type) {
      case CollectionType(_, JavaType element) -> List.of(element);
      case ArrayType(_, JavaType element) -> List.of(element);
      case OptionalType(_, JavaType held) -> List.of(held);
      case MapType(_, JavaType key, JavaType value) -> List.of(key, value);
      case ConvertedType(_, JavaType substitute) -> List.of(substitute);
      case NamedType(LocalRecord record) ->
          record.components().stream().map(LocalRecord.Component::type).toList();
      case NamedType(LocalUnion union) ->
          union.members().stream().<JavaType>map(NamedType::new).toList();
      case NamedType(LocalValueDescriptor other) -> List.of(other.javaType());
      case PlainType _, RefType _, NamedType _ -> List.of();
    };
  }
}
