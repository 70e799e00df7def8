package dev.talma.codec.format.exceptions;

import dev.talma.codec.format.json.ActorJsonCodec;
import dev.talma.codec.format.types.ExceptionMapping.Parts;
import dev.talma.codec.format.types.KotlinClass;
import dev.talma.codec.format.types.ThrowableCodec;
import dev.talma.plumbing.LogOnce;
import dev.talma.spi.PlainText;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the exceptions of one class apart, and makes equal ones. It calls no constructor of that
/// class, because `NoOrder(long id)` cannot be called with the message "No order 7". The fields travel
/// like those of a record, and no value is made up for one that has not arrived.
///
/// *Threading*: any thread.
final class ExceptionShape {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final int MAX_LENGTH = 64 << 10;

  /// The entry for the argument of `Throwable(String)`, if `getMessage()` returns another text.
  private static final String DETAIL = "Throwable.detailMessage";

  /// The value of a field that is null. JSON's null is also that of an empty `Optional`.
  private static final String NULL = "";

  /// The value of a field that repeats the cause, as Kotlin's `override val cause` does.
  private static final String CAUSE = "\"cause\"";

  private static final ClassValue<ExceptionShape> SHAPES =
      new ClassValue<>() {
        @Override
        protected ExceptionShape computeValue(Class<?> type) {
          return new ExceptionShape(type);
        }
      };

  /// @param key the name of the field; with that of its class if a subclass hides it
  /// @param json null if the field holds an exception
  private record Slot(
      String key, String name, boolean isPrimitive, ActorJsonCodec.@Nullable Kind json) {}

  /// The fields that one class in the hierarchy declares.
  private record Level(SerializedFields access, List<Slot> slots) {}

  private record Layout(Constructor<?> constructor, SerializedFields base, List<Level> levels) {}

  /// A reason for a warning. It contains no value of a field.
  private static final class Misfit extends Exception {
    private static final long serialVersionUID = 1L;

    Misfit(String reason) {
      super(reason);
    }
  }

  private final Class<?> type;
  private final LogOnce warning = new LogOnce();

  /// Null until a use has succeeded, because the program may register a converter later.
  private volatile @Nullable Layout layout;

  private ExceptionShape(Class<?> type) {
    this.type = type;
  }

  static ExceptionShape of(Class<?> type) {
    return SHAPES.get(type);
  }

  private Layout layout() throws ReflectiveOperationException, Misfit {
    Layout known = layout;
    if (known == null) {
      List<Level> levels = new ArrayList<>();
      Set<String> names = new HashSet<>();
      for (Class<?> each = type; each != Throwable.class; each = each.getSuperclass()) {
        List<Slot> slots = new ArrayList<>();
        for (Field field : each.getDeclaredFields()) {
          if (travels(field)) {
            String name = field.getName();
            String key = names.add(name) ? name : each.getName() + "." + name;
            slots.add(new Slot(key, name, field.getType().isPrimitive(), converterOf(field)));
          }
        }
        if (!slots.isEmpty()) {
          levels.add(new Level(new SerializedFields(each), slots));
        }
      }
      var base = new SerializedFields(Throwable.class);
      known = new Layout(SerializedFields.constructorOf(type), base, levels);
      layout = known;
    }
    return known;
  }

  /// The compiler gives each inner exception its outer object, even if the exception does not use it.
  private static boolean travels(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
        && !(field.isSynthetic() && field.getName().startsWith("this$"));
  }

  private static ActorJsonCodec.@Nullable Kind converterOf(Field field) throws Misfit {
    try {
      return Throwable.class.isAssignableFrom(field.getType())
          ? null
          : ActorJsonCodec.ofValue(field.getGenericType(), "field " + field.getName());
    } catch (IllegalArgumentException unsupported) {
      throw new Misfit("its field " + field.getName() + " has a type that cannot be stored");
    }
  }

  /// {@return the fields of an exception as JSON; empty if one of them cannot be stored}
  Map<String, String> fieldsOf(Throwable thrown) {
    try {
      Layout known = layout();
      Map<String, String> fields = new TreeMap<>();
      int left = MAX_LENGTH;
      for (Level level : known.levels) {
        Map<String, @Nullable Object> values = level.access.get(thrown);
        for (Slot slot : level.slots) {
          String json = write(slot, values.get(slot.name), thrown, left);
          left -= json.length();
          fields.put(slot.key, json);
        }
      }
      if (known.base.get(thrown).get("detailMessage") instanceof String detail
          && !detail.equals(thrown.getMessage())
          && detail.length() <= left) {
        fields.put(DETAIL, detail);
      }
      return fields;
    } catch (Throwable unwritable) {
      warn(unwritable);
      return Map.of();
    }
  }

  private static String write(Slot slot, @Nullable Object value, Throwable owner, int maxLength)
      throws Misfit {
    if (value == null) {
      return NULL;
    } else if (slot.json == null && value == owner.getCause()) {
      return CAUSE;
    } else if (slot.json == null) {
      throw new Misfit("its field " + slot.name + " has an exception that is not its cause");
    }
    try {
      return slot.json
          .writeUpTo(value, Math.max(0, maxLength))
          .orElseThrow(() -> new Misfit("its fields take more than 64 kB"));
    } catch (RuntimeException unwritable) { // its text may quote the value
      throw new Misfit("its field " + slot.name + " has a value that cannot be stored");
    }
  }

  /// {@return an exception with these parts; empty if there is no equal one}
  Optional<Throwable> make(Parts parts) {
    try {
      Optional<KotlinClass> singleton = KotlinClass.of(type).filter(KotlinClass::isObject);
      var made = (Throwable) (singleton.isPresent() ? singleton.get().instance() : build(parts));
      if (!Objects.equals(made.getMessage(), parts.message())
          && !Objects.equals(ThrowableCodec.said(made, made::getMessage), parts.message())) {
        throw new Misfit("its getMessage() would return another text");
      }
      String _ = made.toString(); // may read a transient field
      return Optional.of(made);
    } catch (Throwable unreadable) {
      warn(unreadable);
      return Optional.empty();
    }
  }

  private Throwable build(Parts parts) throws Throwable {
    Layout known = layout();
    String detail = parts.fields().get(DETAIL);
    var made = (Throwable) known.constructor.newInstance(detail == null ? parts.message() : detail);
    if (parts.cause() != null) {
      made.initCause(parts.cause());
    }
    for (Level level : known.levels) {
      Map<String, @Nullable Object> values = new HashMap<>();
      for (Slot slot : level.slots) {
        values.put(slot.name, read(slot, parts));
      }
      level.access.set(made, values);
    }
    return made;
  }

  private static @Nullable Object read(Slot slot, Parts parts) throws Misfit {
    String json = parts.fields().get(slot.key);
    if (json == null) {
      throw new Misfit("its field " + slot.name + " has not arrived");
    } else if (json.equals(NULL) && !slot.isPrimitive) {
      return null;
    } else if (slot.json == null && json.equals(CAUSE) && parts.cause() != null) {
      return parts.cause();
    }
    try {
      return Objects.requireNonNull(slot.json).read(json);
    } catch (RuntimeException unreadable) { // its text may quote the value
      throw new Misfit("its field " + slot.name + " cannot be read");
    }
  }

  private void warn(Throwable why) {
    if (warning.isFirst()) {
      LOG.warn(
          "A {} loses its class on another node and as a stored answer, because {}. Make only those"
              + " fields transient that neither the asker nor the text of the exception needs",
          type.getName(),
          PlainText.of(
              why instanceof Misfit
                  ? String.valueOf(why.getMessage())
                  : "its conversion has thrown a " + why.getClass().getName()));
    }
  }
}
