package dev.talma.internal.named;

import dev.talma.ActorRef;
import dev.talma.durable.ActorId;
import dev.talma.internal.AbstractActorRef;
import dev.talma.internal.support.LossySerializationCheck;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Encodes the key of a timer as a string that is the same on each node.
///
/// A key may be of any class, and a node decodes only registered classes. So the next actor does
/// not get the key itself. It compares the string of a key that its code passes with the strings of
/// the timers that have moved. Equal keys have the same string, and different keys have different
/// strings.
///
/// A value without a short string of its own has the JSON with which a store would keep it. A key with such a
/// part, or with an `Optional`, a set or a map, is a [value key][#isValueKey].
public final class TimerKeyEncoder {
  private static final String VALUE_KEY = "=";

  /// Stands for the key of a moved timer, until the actor's code uses that key.
  public record Moved(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  private TimerKeyEncoder() {}

  /// {@return the string of a key; empty if only the key itself can tell whether another one equals
  /// it}
  public static Optional<String> text(@Nullable Object key) {
    return switch (key) {
      case null -> Optional.of("null");
      case Moved moved -> Optional.of(moved.text);
      case Enum<?> constant -> plain(constant.getDeclaringClass(), constant.name());
      case Class<?> type -> plain(Class.class, type.getName());
      case ActorRef<?> ref ->
          Optional.ofNullable(AbstractActorRef.of(ref).id())
              .flatMap(id -> parts(ActorId.class, List.of(id.type(), id.name())));
      case List<?> list -> parts(List.class, list);
      case Optional<?> one ->
          parts(Optional.class, one.stream().toList()).map(it -> asValueKey(it));
      case Set<?> set -> unordered(Set.class, set.stream());
      case Map<?, ?> map ->
          unordered(
              Map.class,
              map.entrySet().stream().map(it -> Arrays.asList(it.getKey(), it.getValue())));
      case Record record -> components(record).flatMap(all -> parts(record.getClass(), all));
      case Object value when hasShortText(value) -> plain(value.getClass(), value.toString());
      case Object value -> LossySerializationCheck.CODEC.textOfKey(value).map(it -> asValueKey(it));
    };
  }

  /// Whether only a node that has `MovedTimer.WithValueKey` computes this string for a key.
  public static boolean isValueKey(String text) {
    return text.startsWith(VALUE_KEY);
  }

  private static String asValueKey(String text) {
    return isValueKey(text) ? text : VALUE_KEY + text;
  }

  /// Nodes of several releases compare these strings, so this choice never changes.
  private static boolean hasShortText(Object value) {
    String inPackage = value.getClass().getPackageName();
    return value instanceof String
        || value instanceof Boolean
        || value instanceof Character
        || value instanceof UUID
        || (value instanceof Number && inPackage.matches("java\\.(lang|math)"))
        || inPackage.equals("java.time");
  }

  /// The length keeps a string with commas apart from several parts.
  private static Optional<String> plain(Class<?> type, String value) {
    return Optional.of(type.getName() + "/" + value.length() + "/" + value);
  }

  private static Optional<String> parts(Class<?> type, List<? extends @Nullable Object> parts) {
    return texts(parts.stream())
        .map(texts -> {
          String text = type.getName() + texts;
          return texts.stream().anyMatch(TimerKeyEncoder::isValueKey) ? asValueKey(text) : text;
        });
  }

  /// Equal sets have another order in each JVM.
  private static Optional<String> unordered(
      Class<?> type, Stream<? extends @Nullable Object> parts) {
    return texts(parts).map(texts -> asValueKey(type.getName() + texts.stream().sorted().toList()));
  }

  private static Optional<List<String>> texts(Stream<? extends @Nullable Object> parts) {
    List<String> texts = new ArrayList<>();
    for (var each = parts.iterator(); each.hasNext(); ) {
      Optional<String> text = text(each.next());
      if (text.isEmpty()) {
        return Optional.empty();
      }
      texts.add(text.get());
    }
    return Optional.of(texts);
  }

  private static Optional<List<@Nullable Object>> components(Record record) {
    List<@Nullable Object> values = new ArrayList<>();
    try {
      for (RecordComponent each : record.getClass().getRecordComponents()) {
        Method accessor = each.getAccessor();
        accessor.setAccessible(true);
        values.add(accessor.invoke(record));
      }
      return Optional.of(values);
    } catch (ReflectiveOperationException | RuntimeException _) {
      return Optional.empty(); // the record's module does not open its package
    }
  }
}
