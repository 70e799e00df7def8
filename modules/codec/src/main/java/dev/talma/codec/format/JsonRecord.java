package dev.talma.codec.format;

import dev.talma.codec.format.JsonNode.Fields;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Converts records to JSON objects with a field for each component. Unknown fields are ignored.
/// [Compatibility] describes how a record is created if fields are missing.
final class JsonRecord implements JsonConverter {
  /// The name of the JSON field that contains the class name, if the declared type of the record is
  /// a sealed type.
  static final String TYPE = "type";

  private final LocalRecord record;
  private final Shape.OfRecord shape;
  private final List<Part> parts = new ArrayList<>();
  private final Map<LocalRecord.Creator, MethodHandle> handles = new HashMap<>();

  /// @param name the name of the field
  /// @param nameInUnion the name of the field in an object that also has the field [#TYPE]
  /// @param accessor returns the component of a given record; its method type is (Object)Object
  private record Part(
      String name,
      String nameInUnion,
      String where,
      MethodHandle accessor,
      JsonConverter converter) {}

  JsonRecord(LocalRecord record) {
    this.record = record;
    this.shape = record.shape();
  }

  void link(JsonConverters converters) {
    for (LocalRecord.Component each : record.components()) {
      String where = "field " + each.name() + " of " + record.name;
      parts.add(
          new Part(
              each.name(),
              isLikeType(each.name()) ? each.name() + "_" : each.name(),
              where,
              each.accessor().asType(MethodType.genericMethodType(1)),
              converters.of(each.type(), where)));
    }
    record.constructors().forEach(constructor -> handles.put(constructor, ofArray(constructor)));
  }

  private static MethodHandle ofArray(LocalRecord.Creator constructor) {
    return constructor.ofArray().asType(MethodType.methodType(Object.class, Object[].class));
  }

  /// The field [#TYPE] contains the class name. So a component with the name `type` gets the field
  /// `type_`, a component `type_` gets the field `type__`, and so on.
  private static boolean isLikeType(String name) {
    return name.startsWith(TYPE) && name.substring(TYPE.length()).chars().allMatch(c -> c == '_');
  }

  @Override
  public void write(Object value, To to) {
    write(value, null, to);
  }

  /// Writes a record.
  ///
  /// @param type the class name for the field [#TYPE]; null if the declared type is the record
  ///   class itself
  void write(Object value, @Nullable String type, To to) {
    to.enter(record.name);
    to.out.writeStartObject();
    if (type != null) {
      to.out.writeName(TYPE);
      to.out.writeString(type);
    }
    for (Part each : parts) {
      to.out.writeName(type == null ? each.name : each.nameInUnion);
      JsonConverters.write(each.converter, get(each.accessor, value), each.where, to);
    }
    to.out.writeEndObject();
    to.leave();
  }

  private static @Nullable Object get(MethodHandle accessor, Object value) {
    try {
      return accessor.invokeExact(value);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public Object read(JsonNode node, From from) {
    if (node instanceof Fields(Map<String, JsonNode> fields)) {
      return read(fields, false, from);
    }
    throw JsonMisfit.of(node, "an object for " + record.name);
  }

  /// {@return the record with the given fields}
  ///
  /// @param inUnion whether one of the fields is [#TYPE]
  Object read(Map<String, JsonNode> fields, boolean inUnion, From from) {
    LocalRecord.Creator constructor = constructor(fields, inUnion);
    Object[] arguments = new Object[constructor.places().size()];
    from.enter();
    for (int i = 0; i < arguments.length; i++) {
      int place = constructor.places().get(i);
      Part part = parts.get(place);
      JsonNode field = fields.get(inUnion ? part.nameInUnion : part.name);
      arguments[i] =
          field == null
              ? record.components().get(place).type().defaultValue()
              : JsonConverters.read(part.converter, field, "." + part.name, from);
    }
    from.leave();
    return construct(constructor, arguments);
  }

  private LocalRecord.Creator constructor(Map<String, JsonNode> fields, boolean inUnion) {
    Set<String> present = new HashSet<>();
    for (Part each : parts) {
      if (fields.containsKey(inUnion ? each.nameInUnion : each.name)) {
        present.add(each.name);
      }
    }
    if (present.size() == parts.size()) {
      return record.constructors().getFirst();
    }
    Optional<List<Integer>> places = Compatibility.constructor(present, shape);
    return record.constructor(
        places.orElseThrow(
            () ->
                new JsonMisfit(
                    record.name
                        + " needs the field "
                        + Compatibility.missing(present, shape)
                        + ", which the text does not have. Give the record a constructor that"
                        + " takes the other fields in their order, or make the new field an"
                        + " Optional")));
  }

  private Object construct(LocalRecord.Creator constructor, Object[] arguments) {
    try {
      return Objects.requireNonNull(handles.get(constructor)).invokeExact(arguments);
    } catch (Throwable e) {
      if (e instanceof VirtualMachineError error && !(e instanceof StackOverflowError)) {
        throw error;
      }
      throw new JsonMisfit(
          "the constructor of "
              + record.name
              + " refuses the fields: "
              + e
              + ". Let it accept what was stored, or correct the text",
          e);
    }
  }
}
