package dev.talma.codec.format.types;

import dev.talma.codec.format.types.TypeDescriptor.OfEnum;
import dev.talma.codec.format.types.TypeDescriptor.OfRecord;
import dev.talma.codec.format.types.TypeDescriptor.OfUnion;
import dev.talma.codec.format.types.TypeDescriptor.OfValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Lets two nodes exchange messages while a protocol of one record grows into a sealed interface. Each node
/// renames that record in the other node's table, so that the usual comparison by names finds it.
///
/// For example, the record `shop.Deposit` has become `shop.Wallet$Deposit`. A `Withdraw` stays unknown to the
/// older node, as each new part does.
///
/// @param ours the name of an actor type's protocol on this node
/// @param theirs the name of that protocol on the other node
public record ProtocolAlignment(String ours, String theirs) {
  /// What this node makes of the other node's types.
  ///
  /// @param table the other node's table with this node's names
  /// @param record this node's name of the record that is a whole protocol on one of the nodes
  public record Result(TypeTable table, String record) {}

  /// {@return empty unless one protocol has grown from the other}
  public Optional<Result> apply(TypeTable own, TypeTable other) {
    Map<String, String> names = new HashMap<>();
    if (find(own, ours) instanceof OfUnion union && find(other, theirs) instanceof OfRecord) {
      partOf(own, union, theirs).ifPresent(part -> names.put(theirs, part));
    } else if (find(own, ours) instanceof OfRecord
        && find(other, theirs) instanceof OfUnion union) {
      partOf(other, union, ours).ifPresent(part -> names.put(part, ours));
      if (!names.isEmpty() && theirs.equals(ours)) {
        names.put(theirs, theirs + " (sealed)");
      }
    }
    if (names.isEmpty() || !names.entrySet().stream().allMatch(it -> isFree(it, own, other))) {
      return Optional.empty();
    }
    String record = find(own, ours) instanceof OfRecord ? ours : names.getOrDefault(theirs, theirs);
    for (TypeDescriptor each : other.descriptors()) { // such as the envelope of an askOnce
      String envelope = each.name().replace("<" + theirs + ">", "<" + ours + ">");
      if (find(own, each.name()) == null && find(other, envelope) == null) {
        names.putIfAbsent(each.name(), envelope);
      }
    }
    var table = new TypeTable(other.descriptors().stream().map(it -> renamed(it, names)).toList());
    return Optional.of(new Result(table, record));
  }

  /// Whether no other class has one of the two names, as the record of a second actor type may.
  private boolean isFree(Map.Entry<String, String> rename, TypeTable own, TypeTable other) {
    return rename.getKey().equals(rename.getValue())
        || (!(find(own, rename.getKey()) instanceof OfRecord && !rename.getKey().equals(ours))
            && !(find(other, rename.getValue()) instanceof OfRecord));
  }

  private static @Nullable TypeDescriptor find(TypeTable table, String name) {
    Integer number = table.number(name);
    return number == null ? null : table.descriptor(number);
  }

  private static Optional<String> partOf(TypeTable table, OfUnion union, String record) {
    return union.members().stream()
        .map(table::descriptor)
        .filter(OfRecord.class::isInstance)
        .map(TypeDescriptor::name)
        .filter(name -> TypeNormalizer.simple(name).equals(TypeNormalizer.simple(record)))
        .findFirst();
  }

  private TypeDescriptor renamed(TypeDescriptor type, Map<String, String> names) {
    String name = names.getOrDefault(type.name(), type.name());
    return switch (type) {
      case OfRecord it ->
          new OfRecord(
              name,
              it.fields().stream()
                  .map(field ->
                      new TypeDescriptor.Field(
                          field.name(),
                          renamed(field.type()),
                          field.nullable(),
                          field.hasDefault()))
                  .toList(),
              it.constructors(),
              it.guessed(),
              it.removed(),
              it.reply().map(this::renamed));
      case OfUnion it -> new OfUnion(name, it.members());
      case OfEnum _, OfValue _ -> type;
    };
  }

  /// A reference to such an actor names its protocol.
  private WireType renamed(WireType type) {
    return switch (type) {
      case WireType.Reference(String protocol) when protocol.equals(theirs) ->
          new WireType.Reference(ours);
      case WireType.Sequence(WireType element) -> new WireType.Sequence(renamed(element));
      case WireType.Mapping(WireType key, WireType value) ->
          new WireType.Mapping(renamed(key), renamed(value));
      case WireType.Maybe(WireType value) -> new WireType.Maybe(renamed(value));
      default -> type;
    };
  }
}
