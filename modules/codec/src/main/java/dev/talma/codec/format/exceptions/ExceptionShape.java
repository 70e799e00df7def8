package dev.talma.codec.format.exceptions;

import dev.talma.codec.format.types.ExceptionMapping.Parts;
import dev.talma.codec.format.types.KotlinClass;
import dev.talma.codec.format.types.ThrowableCodec;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.plumbing.LogOnce;
import dev.talma.plumbing.Values;
import dev.talma.spi.PlainText;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the exceptions of one class apart, and makes equal ones. It calls no constructor of that
/// class, because `NoOrder(long id)` cannot be called with the message "No order 7". Each [ExceptionField]
/// travels if its value can, and no value is made up for one that has not arrived.
///
/// *Threading*: any thread.
final class ExceptionShape {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final int MAX_LENGTH = 64 << 10;

  /// The entry for the argument of `Throwable(String)`, if `getMessage()` returns another text.
  private static final String DETAIL = "Throwable.detailMessage";

  private static final ClassValue<ExceptionShape> SHAPES =
      new ClassValue<>() {
        @Override
        protected ExceptionShape computeValue(Class<?> type) {
          return new ExceptionShape(type);
        }
      };

  /// The fields that one class in the hierarchy declares.
  private record Level(SerializedFields access, List<ExceptionField> fields) {}

  private record Layout(Constructor<?> constructor, SerializedFields base, List<Level> levels) {}

  private final Class<?> type;
  private final LogOnce warning = new LogOnce();

  /// Null until the first use, and after a failed one, because the program may register a converter later.
  private volatile @Nullable Layout layout;

  private ExceptionShape(Class<?> type) {
    this.type = type;
  }

  static ExceptionShape of(Class<?> type) {
    return SHAPES.get(type);
  }

  private Layout layout() throws ReflectiveOperationException {
    Layout known = layout;
    if (known == null) {
      List<Field> all =
          Values.fields(type).stream()
              .filter(it -> it.getDeclaringClass() != Throwable.class && travels(it))
              .toList();
      var typed = new TypedValueFormat(classesOf(all));
      List<Level> levels = new ArrayList<>();
      Set<String> names = new HashSet<>();
      for (Class<?> each = type; each != Throwable.class; each = each.getSuperclass()) {
        List<ExceptionField> fields = new ArrayList<>();
        for (Field field : all) {
          if (field.getDeclaringClass() == each) {
            String name = field.getName();
            String key = names.add(name) ? name : each.getName() + "." + name;
            fields.add(new ExceptionField(field, key, typed));
          }
        }
        if (!fields.isEmpty()) {
          levels.add(new Level(new SerializedFields(each), fields));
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
    return !Modifier.isTransient(field.getModifiers())
        && !(field.isSynthetic() && field.getName().startsWith("this$"));
  }

  /// {@return the classes that the types of some fields name, such as `Sku` in `Map<Sku, Object>`}
  private static Set<Class<?>> classesOf(List<Field> fields) {
    return fields.stream()
        .filter(it -> !ThrowableCodec.isIgnored(it))
        .flatMap(it -> classesIn(TypeNormalizer.normal(it.getGenericType(), Map.of())))
        .collect(Collectors.toSet());
  }

  private static Stream<Class<?>> classesIn(Type type) {
    Class<?> raw = TypeNormalizer.raw(type);
    return type instanceof TypeNormalizer.Generic(_, List<Type> arguments)
        ? arguments.stream().flatMap(ExceptionShape::classesIn)
        : raw.isArray() ? classesIn(raw.componentType()) : Stream.of(raw);
  }

  /// {@return the fields of an exception as JSON; empty if one of them cannot be stored}
  Map<String, String> fieldsOf(Throwable thrown) {
    try {
      Layout known = layout();
      Map<String, String> fields = new TreeMap<>();
      int left = MAX_LENGTH;
      for (Level level : known.levels) {
        Map<String, @Nullable Object> values = level.access.get(thrown);
        for (ExceptionField field : level.fields) {
          var entry = field.write(values.get(field.name()), thrown, Math.max(0, left));
          left -= entry.getValue().length();
          fields.put(entry.getKey(), entry.getValue());
        }
      }
      if (known.base.get(thrown).get("detailMessage") instanceof String detail
          && !detail.equals(thrown.getMessage())
          && detail.length() <= left) {
        fields.put(DETAIL, detail);
      }
      return fields;
    } catch (Throwable unwritable) {
      giveUp(unwritable);
      return Map.of();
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
      giveUp(unreadable);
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
      for (ExceptionField field : level.fields) {
        values.put(field.name(), field.read(parts));
      }
      level.access.set(made, values);
    }
    return made;
  }

  private void giveUp(Throwable why) {
    layout = null;
    if (warning.isFirst()) {
      LOG.warn(
          "A {} loses its class on another node and as a stored answer, because {}. {}",
          type.getName(),
          PlainText.of(
              why instanceof Misfit
                  ? String.valueOf(why.getMessage())
                  : "its conversion has thrown a " + why.getClass().getName()),
          why instanceof Misfit misfit ? misfit.advice : Misfit.USUAL_ADVICE);
    }
  }
}
