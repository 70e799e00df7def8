package dev.talma.codec.format.types;

import dev.talma.codec.Stored;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses the one line that repairs a bean. Only a failed check asks, so a wrong guess rejects nothing.
/// No advice may make stored data unreadable, as the removal of a time's pattern would.
final class BeanAdvice {
  static final String LINK = ". See docs/reference/classes.md#jackson";

  private static final String JACKSON = "com.fasterxml.jackson.annotation.";

  private BeanAdvice() {}

  /// {@return the message for a value that Jackson has failed to write or to read}
  static String forFailure(Class<?> type, RuntimeException failure) {
    return "Jackson cannot convert a %s: %s. %s%s"
        .formatted(
            type.getName(),
            String.valueOf(failure.getMessage()).lines().findFirst().orElse(""),
            UnsupportedTypeErrors.converterOfSupertype(type)
                .or(() -> forZonedPattern(type, failure))
                .orElse(
                    "Correct the value or its class. For a class of a library, call Converters.register"),
            LINK);
  }

  /// Talma lets Jackson write the name of each zone, and Jackson appends that name even to a pattern.
  private static Optional<String> forZonedPattern(Class<?> type, RuntimeException failure) {
    return OptionalLibraryReflection.fields(type).stream()
        .filter(it -> it.getType() == ZonedDateTime.class && hasPattern(it))
        .filter(it -> String.valueOf(failure.getMessage()).endsWith("." + it.getName()))
        .findFirst()
        .map(it ->
            "Add without = JsonFormat.Feature.WRITE_DATES_WITH_ZONE_ID to the @JsonFormat of "
                + it.getName());
  }

  /// {@return the advice for a class that Jackson cannot create}
  static String forCreator(Class<?> type) {
    String name = type.getSimpleName();
    if (!JacksonBridge.isBean(type)) {
      return "Declare another type, or call Converters.register for " + name;
    }
    if (Modifier.isAbstract(type.getModifiers())) {
      return "Write @JsonTypeInfo and @JsonSubTypes before " + name;
    }
    if (builder(type).isEmpty()) {
      return "Give %s a constructor without parameters, as with @NoArgsConstructor(force = true), or a @JsonCreator"
          .formatted(name);
    }
    // The annotation of one version of Jackson means nothing to the other.
    return Stream.of(type.getAnnotations())
            .anyMatch(it -> it.annotationType().getSimpleName().equals("JsonDeserialize"))
        ? "Write lombok.jacksonized.jacksonVersion += %d into lombok.config"
            .formatted(JacksonBridge.version())
        : "Write @Jacksonized before " + name;
  }

  /// {@return the advice for a field whose value has not come back}
  ///
  /// @param isEmpty whether the value is null, zero or empty
  static String forField(Field field, boolean isEmpty) {
    String name = field.getName();
    if (LazyGetters.isCell(field) && !field.isAnnotationPresent(Stored.class)) {
      return "Write @JsonIgnore before the field " + name;
    }
    if (BeanFields.isBackReference(field)) {
      return "Store the bean in its parent's field with @JsonManagedReference, and set %s to that parent. Or keep only the parent's id"
          .formatted(name);
    }
    if (isEmpty && element(field, "JsonUnwrapped", "enabled").anyMatch("true"::equals)) {
      return "@JsonUnwrapped reads null as an empty object. Initialize the field %s with a new %s"
          .formatted(name, field.getType().getSimpleName());
    }
    if (isListedAsIgnored(field)
        || (!field.isAnnotationPresent(Stored.class)
            && (IgnoredFields.isIgnored(field)
                || JacksonReadabilityCheck.isHidden(field)
                || element(field, "JsonProperty", "access")
                    .anyMatch(it -> it.endsWith("_ONLY"))))) {
      return forIgnored(field);
    }
    if (Modifier.isFinal(field.getModifiers()) && isMissingInBuilder(field)) {
      return "Write @Builder.Default before the field " + name;
    }
    if (element(field, "JsonInclude", "value")
        .findFirst()
        .filter(it -> !it.equals("ALWAYS"))
        .filter(it -> isEmpty || it.equals("NON_DEFAULT"))
        .isPresent()) {
      return "Write @JsonInclude(ALWAYS) before the field " + name;
    }
    return "Let the getter, the setter and the constructor keep the value of " + name;
  }

  /// {@return the advice for a field that Jackson does not write, or does not read}
  static String forIgnored(Field field) {
    Optional<Field> children = fieldInParent(field);
    if (children.isPresent()) { // @Stored would make a cycle
      return "Write @JsonBackReference instead of @JsonIgnore before the field %s, and @JsonManagedReference before %s.%s"
          .formatted(field.getName(), field.getType().getSimpleName(), children.get().getName());
    }
    return isListedAsIgnored(field)
        ? "Take %s out of @JsonIgnoreProperties, and write @Stored %s before the field"
            .formatted(
                field.getName(),
                allowsGetters(field) ? "@JsonProperty(access = READ_ONLY)" : "@JsonIgnore")
        : "Write @Stored before the field %s, or make it transient if it is no data"
            .formatted(field.getName());
  }

  /// {@return the written field that leads back from the class of an ignored field, as from an order to its lines}
  private static Optional<Field> fieldInParent(Field field) {
    return OptionalLibraryReflection.fields(field.getType()).stream()
        .filter(it -> IgnoredFields.isIgnored(field) && !IgnoredFields.isIgnored(it))
        .filter(it ->
            List.of(it.getGenericType().getTypeName().split("[<>, \\[]"))
                .contains(field.getDeclaringClass().getName()))
        .findFirst();
  }

  static boolean hasPattern(Field field) {
    return element(field, "JsonFormat", "pattern").anyMatch(it -> !it.isEmpty());
  }

  private static boolean isListedAsIgnored(Field field) {
    return OptionalLibraryReflection.annotation(
            field.getDeclaringClass(), JACKSON + "JsonIgnoreProperties")
        .stream()
        .flatMap(it -> Stream.of((String[]) OptionalLibraryReflection.element(it, "value")))
        .anyMatch(field.getName()::equals);
  }

  private static boolean allowsGetters(Field field) {
    return element(field, "JsonIgnoreProperties", "allowGetters").anyMatch("true"::equals);
  }

  private static boolean isMissingInBuilder(Field field) {
    return builder(field.getDeclaringClass())
        .filter(builder ->
            Stream.of(builder.getReturnType().getMethods())
                .noneMatch(it -> it.getName().equals(field.getName())))
        .isPresent();
  }

  /// {@return the static method `builder()` of a class}
  static Optional<Method> builder(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .filter(it -> it.getName().equals("builder") && it.getParameterCount() == 0)
        .filter(it -> Modifier.isStatic(it.getModifiers()))
        .findFirst();
  }

  /// {@return the values of an element of Jackson's annotation at a field, its getter and its class}
  static Stream<String> element(Field field, String annotation, String element) {
    return Stream.<Optional<? extends AnnotatedElement>>of(
            Optional.of(field),
            OptionalLibraryReflection.getter(field),
            Optional.of(field.getDeclaringClass()))
        .<AnnotatedElement>flatMap(Optional::stream)
        .flatMap(it -> OptionalLibraryReflection.annotation(it, JACKSON + annotation).stream())
        .map(it -> OptionalLibraryReflection.element(it, element).toString());
  }
}
