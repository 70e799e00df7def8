package dev.talma.codec.format.types;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out before the first value whether Jackson can read a class. Jackson reports a missing
/// constructor only when it reads, so this check lets it read an empty object in each place.
final class JacksonReadabilityCheck {
  private final SubstituteConversion conversion;
  private final String where;
  private final Consumer<String> losses;
  private final Set<Class<?>> seen = new HashSet<>();

  private JacksonReadabilityCheck(
      SubstituteConversion conversion, String where, Consumer<String> losses) {
    this.conversion = conversion;
    this.where = where;
    this.losses = losses;
  }

  /// @param losses gets a sentence for each class with fields that Jackson does not store
  /// @throws IllegalArgumentException if Jackson cannot read or write the class
  static void check(SubstituteConversion conversion, String where, Consumer<String> losses) {
    new JacksonReadabilityCheck(conversion, where, losses)
        .visit(conversion.type, conversion.type.getSimpleName(), "", "");
  }

  /// @param before the JSON before a value in this place
  /// @param after the JSON after it
  private void visit(Type type, String path, String before, String after) {
    Class<?> raw = TypeNormalizer.raw(type);
    if (type instanceof TypeNormalizer.Generic(_, List<Type> arguments)
        && !JacksonBridge.isBean(raw)) {
      if (Collection.class.isAssignableFrom(raw)) {
        visit(arguments.getLast(), path, before + "[", "]" + after);
      } else if (Map.class.isAssignableFrom(raw)) {
        visit(arguments.getLast(), path, before + "{\"0\":", "}" + after);
      }
    } else if (seen.add(raw)) {
      String written = rewrite(before + "{}" + after, path);
      if (JacksonBridge.isBean(raw)) {
        checkFields(raw, path, written);
        for (Field each : OptionalLibraryReflection.fields(raw)) {
          if (!IgnoredFields.isIgnored(each) && !isHidden(each)) {
            visit(
                TypeNormalizer.normal(each.getGenericType(), ReplyType.arguments(type)),
                path + "." + each.getName(),
                before + "{\"" + each.getName() + "\":",
                "}" + after);
          }
        }
      }
    }
  }

  /// {@return what Jackson writes for what it has read; empty if the class refuses these data}
  private String rewrite(String json, String path) {
    try {
      return (String) conversion.toSubstitute(conversion.fromSubstitute(json));
    } catch (MalformedException | UnwritableException e) {
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        if (cause.getClass().getSimpleName().equals("InvalidDefinitionException")) {
          throw refusal(path, String.valueOf(cause.getMessage()).lines().findFirst().orElse(""));
        }
      }
      return "";
    }
  }

  private void checkFields(Class<?> type, String path, String written) {
    List<String> hidden =
        OptionalLibraryReflection.fields(type).stream()
            .filter(it -> isHidden(it) && !IgnoredFields.isIgnored(it))
            .filter(it -> !it.getName().contains("$")) // such as Kotlin's field for `by lazy`
            .filter(it -> !normal(written).contains('"' + normal(it.getName()) + '"'))
            .map(Field::getName)
            .toList();
    if (hidden.isEmpty() || written.isEmpty()) {
      return;
    }
    String names = String.join(", ", hidden);
    if (written.equals("{}") && hidden.size() == OptionalLibraryReflection.fields(type).size()) {
      throw refusal(path, "it sees none of the fields " + names);
    }
    if (!choosesItsProperties(type) && hidden.size() > propertiesWithoutField(type)) {
      losses.accept(
          "The field %s of %s has no getter, so Jackson would not store it. If it belongs in the store, write @JsonProperty before it. If not, make it transient. %s"
              .formatted(names, type.getName(), UnsupportedTypeErrors.REGISTER));
    }
  }

  /// A naming strategy may have turned `firstName` into `first_name`.
  private static String normal(String text) {
    return text.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
  }

  private static boolean choosesItsProperties(Class<?> type) {
    return OptionalLibraryReflection.lineage(type)
        .anyMatch(it -> hasAnnotation(it, "JsonAutoDetect", "JsonSerialize"));
  }

  /// {@return how many properties may stand for a field of another name} For example, `getName` and
  /// `setName` may use the field `mName`. Without a setter or a creator, a getter restores nothing.
  private static long propertiesWithoutField(Class<?> type) {
    List<Field> fields = OptionalLibraryReflection.fields(type);
    List<Method> methods =
        OptionalLibraryReflection.lineage(type)
            .flatMap(it -> Stream.of(it.getDeclaredMethods()))
            .toList();
    Set<String> names = methods.stream().map(Method::getName).collect(Collectors.toSet());
    boolean hasCreator =
        Stream.concat(methods.stream(), Stream.of(type.getDeclaredConstructors()))
            .anyMatch(
                it ->
                    hasAnnotation(it, "JsonCreator", "ConstructorProperties")
                        || Stream.of(it.getParameters())
                            .anyMatch(each -> hasAnnotation(each, "JsonProperty")));
    return methods.stream()
        .filter(it -> it.getParameterCount() == 0)
        .filter(
            it -> fields.stream().noneMatch(field -> OptionalLibraryReflection.isGetter(it, field)))
        .filter(
            it ->
                hasAnnotation(it, "JsonProperty", "JsonGetter", "JsonAnyGetter", "JsonValue")
                    || (it.getName().matches("(get|is).+")
                        && (hasCreator
                            || names.contains(it.getName().replaceFirst("get|is", "set")))))
        .count();
  }

  private static boolean hasAnnotation(AnnotatedElement element, String... names) {
    return Stream.of(element.getAnnotations())
        .anyMatch(it -> List.of(names).contains(it.annotationType().getSimpleName()));
  }

  static boolean isHidden(Field field) {
    return !Modifier.isPublic(field.getModifiers())
        && !field.getDeclaringClass().isRecord()
        && OptionalLibraryReflection.getter(field).isEmpty()
        && Stream.of(field.getAnnotations())
            .noneMatch(it -> it.annotationType().getName().contains(".jackson."));
  }

  private IllegalArgumentException refusal(String path, String why) {
    String advice =
        UnsupportedTypeErrors.converterOfSupertype(conversion.type)
            .orElse(
                "Give the class getters, and a constructor without parameters or a @JsonCreator. "
                    + UnsupportedTypeErrors.REGISTER);
    return UnsupportedTypeErrors.of(
        "is of type %s, and Jackson cannot convert %s: %s. %s"
            .formatted(conversion.type.getName(), path, why, advice),
        where);
  }
}
