package dev.talma.internal.named;

import dev.talma.ActorRef;
import dev.talma.durable.ActorId;
import dev.talma.internal.AbstractActorRef;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Encodes the key of a timer as a string that is the same on each node.
///
/// A key may be of any class, and a node decodes only registered classes. So the next actor does
/// not get the key itself. It compares the string of a key that its code passes with the strings of
/// the timers that have moved. Equal keys have the same string, and different keys have different
/// strings.
public final class TimerKeyEncoder {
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
      case Record record -> components(record).flatMap(all -> parts(record.getClass(), all));
      case Object value ->
          isPlain(value) ? plain(value.getClass(), value.toString()) : Optional.empty();
    };
  }

  private static boolean isPlain(Object value) {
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
    List<String> texts = new ArrayList<>();
    for (Object each : parts) {
      Optional<String> text = text(each);
      if (text.isEmpty()) {
        return text;
      }
      texts.add(text.get());
    }
    return Optional.of(type.getName() + texts);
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
