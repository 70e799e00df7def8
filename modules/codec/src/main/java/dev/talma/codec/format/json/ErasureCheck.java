package dev.talma.codec.format.json;

import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.LocalRecord;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Rejects a record whose constructor has computed a stored field from the zeros of fields that the
/// data lack. For example, `coins = earned + bought` would empty a purse that was stored with only 120
/// `coins`.
///
/// Only the records that [predate][SchemaHistory#keepsValues] the [OlderDataCheck] get this check. It
/// opens exactly the data that release 13 opens.
///
/// If a lacking field has got a value, the constructor may have moved the stored value there. Or that
/// value is only a default, such as `level = 1`. Two further calls of the constructor tell which. The
/// data are rejected if the value is the same without the 120 coins, and if `coins` is not zero once
/// `earned` and `bought` are 1. If the constructor throws in such a trial, the data are accepted.
final class ErasureCheck {
  private final JsonRecordConverter converter;
  private final LocalRecord record;
  private final LocalRecord.Creator constructor;
  private final @Nullable Object[] arguments;
  private final Object value;

  /// @param value what the constructor has made of the arguments
  ErasureCheck(
      JsonRecordConverter converter,
      LocalRecord record,
      LocalRecord.Creator constructor,
      @Nullable Object[] arguments,
      Object value) {
    this.converter = converter;
    this.record = record;
    this.constructor = constructor;
    this.arguments = arguments;
    this.value = value;
  }

  /// @param stored the indexes of the components that the data have
  /// @throws JsonMisfit if a stored value was lost
  void check(List<Integer> stored) {
    List<Integer> erased = stored.stream().filter(it -> isErasedIn(value, it)).toList();
    if (erased.isEmpty()) {
      return;
    }
    List<Integer> lacking =
        IntStream.range(0, record.components().size())
            .filter(it -> !stored.contains(it))
            .boxed()
            .toList();
    List<Integer> empty =
        lacking.stream().filter(it -> EmptyValues.isEmpty(type(it), result(it))).toList();
    if (empty.size() == lacking.size()
        || (areIndependent(lacking, erased) && areComputedFrom(erased, empty))) {
      throw new JsonMisfit(
          "the text lacks the field %s, and the constructor of %s then changes the stored value of %s to zero or empty, so that value would be lost. Give the record a constructor for such data, with @FromFields({%s})"
              .formatted(names(empty, ""), record.name, names(erased, ""), names(stored, "\"")));
    }
  }

  /// Whether the lacking fields get the same values if the erased values were never stored.
  private boolean areIndependent(List<Integer> lacking, List<Integer> erased) {
    return trial(place -> erased.contains(place) ? result(place) : argument(place))
        .filter(other ->
            lacking.stream()
                .allMatch(it -> Objects.deepEquals(result(it), converter.component(other, it))))
        .isPresent();
  }

  /// Whether an erased field has a value as soon as the empty fields have one.
  private boolean areComputedFrom(List<Integer> erased, List<Integer> empty) {
    return trial(place -> empty.contains(place) ? sample(place) : argument(place))
        .filter(other -> erased.stream().anyMatch(it -> !isErasedIn(other, it)))
        .isPresent();
  }

  private @Nullable Object sample(int place) {
    return EmptyValues.nonEmpty(type(place)).orElse(argument(place));
  }

  private Optional<Object> trial(IntFunction<@Nullable Object> argument) {
    try {
      return Optional.of(
          converter.construct(
              constructor, constructor.places().stream().map(argument::apply).toArray()));
    } catch (JsonMisfit _) {
      return Optional.empty();
    }
  }

  private boolean isErasedIn(Object made, int place) {
    return EmptyValues.isErased(type(place), argument(place), converter.component(made, place));
  }

  private @Nullable Object argument(int place) {
    return arguments[constructor.places().indexOf(place)];
  }

  private @Nullable Object result(int place) {
    return converter.component(value, place);
  }

  private JavaType type(int place) {
    return record.components().get(place).type();
  }

  private String names(List<Integer> places, String quote) {
    return places.stream()
        .map(it -> quote + record.components().get(it).name() + quote)
        .collect(Collectors.joining(", "));
  }
}
