package dev.talma.codec.format.json;

import dev.talma.codec.format.copy.Copiers;
import dev.talma.codec.format.types.LocalRecord;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks a record that a constructor has made from data which lack some of its fields.
///
/// Each stored value has to come back unchanged. For example, a bill was stored as `PAID`, and its
/// constructor now derives the status from a new field `paidAt`, which is empty. Talma cannot know
/// whether such a change is meant, so only a constructor with `@FromFields` may make it.
final class OlderDataCheck {
  private final JsonRecordConverter converter;
  private final LocalRecord record;
  private final LocalRecord.Creator constructor;
  private final @Nullable Object[] arguments;
  private final List<Integer> stored;
  private final List<Integer> lacking;

  /// @param stored the indexes of the components that the data have
  OlderDataCheck(
      JsonRecordConverter converter,
      LocalRecord record,
      LocalRecord.Creator constructor,
      @Nullable Object[] arguments,
      List<Integer> stored) {
    this.converter = converter;
    this.record = record;
    this.constructor = constructor;
    this.arguments = arguments;
    this.stored = stored;
    this.lacking =
        IntStream.range(0, record.components().size())
            .filter(it -> !stored.contains(it))
            .boxed()
            .toList();
  }

  /// @param value what the constructor has made of the arguments
  /// @throws JsonMisfit if a stored value has changed, or a further read would give another value
  void check(Object value, ValueToJsonConverter.From from) {
    boolean hasOnlyStored = arguments.length == stored.size();
    if (from.history != null && from.history.keepsValues(record)) {
      if (!(hasOnlyStored && constructor.isDeclared())) {
        requireKept(value);
      }
      if (from.mustRepeat) {
        requireRepeatable(value);
      }
    } else if (!hasOnlyStored) {
      new ErasureCheck(converter, record, constructor, arguments, value).check(stored);
    }
    if (from.unknown != null
        && (lacking.stream().anyMatch(this::isSupplied) || varying(value).isPresent())) {
      from.unknown.hasDefaults = true;
    }
  }

  /// Whether a lacking field gets no argument, so that only the program's code gives its value.
  private boolean isSupplied(int place) {
    return !constructor.places().contains(place) || record.components().get(place).hasDefault();
  }

  /// {@return a lacking field that a second call of the constructor gives another value}
  private Optional<Integer> varying(Object value) {
    Object again = converter.construct(constructor, arguments);
    return lacking.stream()
        .filter(it -> !isSame(it, converter.component(value, it), converter.component(again, it)))
        .findFirst();
  }

  private void requireKept(Object value) {
    for (int place : stored) {
      Object read = arguments[constructor.places().indexOf(place)];
      if (read != null && !isSame(place, read, converter.component(value, place))) {
        throw new JsonMisfit(
            "the text lacks the field %s, and the constructor of %s then changes the stored value of %s, so that value would be lost. Give the record a constructor for such data, with @FromFields({%s})"
                .formatted(
                    names(lacking, ""),
                    record.name,
                    names(List.of(place), ""),
                    names(stored, "\"")));
      }
    }
  }

  private void requireRepeatable(Object value) {
    Optional<Integer> place = varying(value);
    if (place.isPresent()) {
      throw new JsonMisfit(
          "the text lacks the field %s, and the constructor of %s gives it another value at each read. Let that constructor use a constant, or derive the value from the stored fields"
              .formatted(names(List.of(place.get()), ""), record.name));
    }
  }

  private boolean isSame(int place, @Nullable Object one, @Nullable Object other) {
    return Objects.deepEquals(one, other)
        || (one instanceof BigDecimal a && other instanceof BigDecimal b && a.compareTo(b) == 0)
        || Copiers.isSame(record.components().get(place).type(), one, other);
  }

  private String names(List<Integer> places, String quote) {
    return places.stream()
        .map(it -> quote + record.components().get(it).name() + quote)
        .collect(Collectors.joining(", "));
  }
}
