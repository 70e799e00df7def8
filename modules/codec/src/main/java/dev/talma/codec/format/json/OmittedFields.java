package dev.talma.codec.format.json;

import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.LocalRecord.Creator;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Makes a record from the fields that another program has given. An omitted field gets the value
/// that a constructor without it gives, and never a zero that nobody has written.
///
/// @param given the values, by the index of their component
record OmittedFields(
    LocalRecord record, Map<Integer, @Nullable Object> given, JsonRecordConverter converter) {
  /// {@return the components that a caller has to give for a constructor}
  static List<Integer> needs(LocalRecord record, Creator constructor) {
    return constructor.places().stream()
        .filter(place -> isNeeded(record.components().get(place)))
        .toList();
  }

  private static boolean isNeeded(LocalRecord.Component component) {
    return !component.hasDefault()
        && component.nulls() != LocalRecord.Nulls.DECLARED
        && !(component.type() instanceof JavaType.OptionalType);
  }

  /// @throws JsonMisfit if an omitted field has no default, or a constructor refuses the fields
  Object complete() {
    Creator whole = record.constructors().getFirst();
    if (given.size() == whole.places().size()) {
      return construct(whole, this::absent);
    }
    List<Creator> callable =
        record.constructors().stream()
            .filter(it -> !it.isGuess() && given.keySet().containsAll(needs(record, it)))
            .sorted(
                Comparator.comparingLong(this::unused).thenComparingInt(it -> it.places().size()))
            .toList();
    Map<Creator, Object> models = new HashMap<>();
    return construct(
        callable.stream().filter(it -> unused(it) == 0).findFirst().orElse(whole),
        place -> {
          for (Creator each : callable) {
            if (!each.places().contains(place) && !record.components().get(place).hasDefault()) {
              return converter.component(
                  models.computeIfAbsent(each, _ -> construct(each, this::absent)), place);
            }
          }
          return absent(place);
        });
  }

  private long unused(Creator constructor) {
    return given.keySet().stream().filter(place -> !constructor.places().contains(place)).count();
  }

  private Object construct(Creator constructor, IntFunction<@Nullable Object> omitted) {
    @Nullable Object[] arguments = new @Nullable Object[constructor.places().size()];
    for (int i = 0; i < arguments.length; i++) {
      int place = constructor.places().get(i);
      arguments[i] = given.containsKey(place) ? given.get(place) : omitted.apply(place);
    }
    return converter.construct(constructor, arguments);
  }

  private @Nullable Object absent(int place) {
    LocalRecord.Component component = record.components().get(place);
    if (isNeeded(component)) {
      throw new JsonMisfit(
          "%s needs the field %s, which the call does not have. Its fields are: %s"
              .formatted(record.name, component.name(), converter.fieldNames()));
    }
    return component.hasDefault() || component.type() instanceof JavaType.OptionalType
        ? component.ifAbsent()
        : null;
  }
}
