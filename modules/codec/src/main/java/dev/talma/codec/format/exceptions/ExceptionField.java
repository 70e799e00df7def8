package dev.talma.codec.format.exceptions;

import dev.talma.codec.format.json.ActorJsonCodec;
import dev.talma.codec.format.types.ExceptionMapping.Parts;
import dev.talma.codec.format.types.ThrowableCodec;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Writes and reads one field of an exception. The name of its entry says which form the value has.
/// Release 14 knows only the first form, and gives a stand-in if a field lacks that entry.
///
/// | name | value |
/// |---|---|
/// | `id` | as in a record with a field of the declared type |
/// | `id:typed` | [with the names of its classes][TypedValueFormat] |
/// | `id:ignored` | none, because the field has `@JsonIgnore` |
///
/// *Threading*: any thread.
final class ExceptionField {
  private static final String TYPED = ":typed";
  private static final String IGNORED = ":ignored";

  /// The value of a field that is null. JSON's null is also that of an empty `Optional`.
  private static final String NULL = "";

  /// The value of a field that repeats the cause, as Kotlin's `override val cause` does.
  private static final String CAUSE = "\"cause\"";

  private final Field field;
  private final String key;
  private final TypedValueFormat typed;
  private final boolean isIgnored;
  private final boolean holdsException;

  /// Null if a record could not have a field of the declared type.
  private final ActorJsonCodec.@Nullable Kind declared;

  /// @param key the name of the field; with that of its class if a subclass hides it
  ExceptionField(Field field, String key, TypedValueFormat typed) {
    this.field = field;
    this.key = key;
    this.typed = typed;
    this.isIgnored = ThrowableCodec.isIgnored(field);
    this.holdsException = Throwable.class.isAssignableFrom(field.getType());
    this.declared = holdsException ? null : converterOf(field);
  }

  private static ActorJsonCodec.@Nullable Kind converterOf(Field field) {
    if (field.getType() != Class.class
        && field.getGenericType().getTypeName().matches(".*java\\.lang\\.Class\\b.*")) {
      return null; // Jackson would load any class that an element names
    }
    try {
      return ActorJsonCodec.ofValue(field.getGenericType(), "field " + field.getName());
    } catch (IllegalArgumentException unsupported) {
      return null;
    }
  }

  String name() {
    return field.getName();
  }

  /// {@return the entry for a value of this field}
  Map.Entry<String, String> write(@Nullable Object value, Throwable owner, int maxLength)
      throws Misfit {
    if (isIgnored) {
      return Map.entry(key + IGNORED, NULL);
    } else if (value == null) {
      return Map.entry(key, NULL);
    } else if (holdsException && value == owner.getCause()) {
      return Map.entry(key, CAUSE);
    } else if (holdsException) {
      throw misfit("has an exception that is not its cause");
    }
    // Jackson accepts a Map<String, Object>, but reads its Long 7 as an Integer.
    Optional<String> json = writeAsDeclared(value, maxLength, SameValues::test);
    if (json.isPresent()) {
      return Map.entry(key, json.get());
    }
    try {
      return Map.entry(key + TYPED, writeTyped(value, maxLength));
    } catch (Misfit untyped) { // such as the program's own class of maps
      return Map.entry(
          key, writeAsDeclared(value, maxLength, Object::equals).orElseThrow(() -> untyped));
    }
  }

  /// {@return empty if the value does not come back that way}
  private Optional<String> writeAsDeclared(
      Object value, int maxLength, BiPredicate<Object, Object> isSame) throws Misfit {
    if (declared == null) {
      return Optional.empty();
    }
    try {
      String json = declared.writeUpTo(value, maxLength).orElseThrow(ExceptionField::tooLong);
      boolean canDiffer = declared.usesJackson() || declared.hasIgnoredComponents();
      return Optional.of(json).filter(_ -> !canDiffer || isSame.test(value, declared.read(json)));
    } catch (RuntimeException unwritable) {
      return Optional.empty();
    }
  }

  private String writeTyped(Object value, int maxLength) throws Misfit {
    Optional<String> json;
    try {
      json = typed.write(value, maxLength);
    } catch (Misfit what) {
      throw misfit(what);
    } catch (RuntimeException unwritable) { // its text may quote the value
      throw misfit("has a value that cannot be stored");
    }
    return json.orElseThrow(ExceptionField::tooLong);
  }

  /// {@return the value that has arrived for this field} Null stands for zero in an ignored field.
  @Nullable Object read(Parts parts) throws Misfit {
    Map<String, String> entries = parts.fields();
    String json = entries.get(key);
    String withClasses = entries.get(key + TYPED);
    try {
      if (withClasses != null) {
        return readTyped(withClasses);
      } else if (json == null && isIgnored && entries.containsKey(key + IGNORED)) {
        return null;
      } else if (json == null) {
        throw misfit("has not arrived");
      } else if (json.equals(NULL) && !field.getType().isPrimitive()) {
        return null;
      } else if (holdsException && json.equals(CAUSE) && parts.cause() != null) {
        return parts.cause();
      } else if (field.getType() == Class.class) { // Jackson would load any class
        String name = json.replace("\"", "");
        return DeclaredClasses.find(name)
            .or(() -> ApplicationExceptions.findEnum(name))
            .orElseThrow(() -> misfit("names a class that the program has not declared"));
      }
      return Objects.requireNonNull(declared).read(json);
    } catch (RuntimeException unreadable) { // its text may quote the value
      throw misfit("cannot be read");
    }
  }

  private Object readTyped(String json) throws Misfit {
    Object value;
    try {
      value = typed.read(json);
    } catch (Misfit what) {
      throw misfit(what);
    }
    if (declared != null && !declared.usesJackson()) {
      // A List<Object> may have become a List<String>, whose elements no cast would check.
      String _ = declared.write(value);
    }
    return value;
  }

  private Misfit misfit(String problem) {
    return new Misfit("its field " + name() + " " + problem);
  }

  private Misfit misfit(Misfit ofValue) {
    return new Misfit("its field " + name() + " has " + ofValue.getMessage(), ofValue.advice);
  }

  private static Misfit tooLong() {
    return new Misfit("its fields take more than 64 kB");
  }
}
