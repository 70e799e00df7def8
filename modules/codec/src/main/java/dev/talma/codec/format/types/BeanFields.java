package dev.talma.codec.format.types;

import dev.talma.codec.Stored;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The fields of a class that must come back from Jackson's text. Only the program's declarations take a
/// field out, as `transient` does.
///
/// @param compared the fields that must come back
/// @param inner the fields that count only if the class's own `equals` sees a difference. They are the
///   private fields of a value with a format of its own, such as its cached hash
/// @param ignored the fields that Jackson does not see, or was told to ignore
/// @param mayCompute whether the text of such an object can have a computed property, also in a field
///   that is not compared
/// @param lazy the fields that [a getter fills][LazyGetters], whether they are compared or not
/// @param skipped the other fields that are not compared
/// @param backReferences the compared fields that Jackson sets to the parent
record BeanFields(
    List<Field> compared,
    List<Field> inner,
    Set<Field> ignored,
    boolean mayCompute,
    List<Field> lazy,
    List<Field> skipped,
    List<Field> backReferences) {

  /// @param data the fields with data
  static BeanFields of(Class<?> type, List<Field> data, boolean hasOwnFormat) {
    List<Field> inner = data.stream().filter(it -> hasOwnFormat && isIgnored(it)).toList();
    List<Field> compared = data.stream().filter(it -> !inner.contains(it)).toList();
    List<Field> lazy = LazyGetters.fieldsOf(type);
    return new BeanFields(
        compared,
        inner,
        OptionalLibraryReflection.instanceFields(type)
            .filter(BeanFields::isIgnored)
            .collect(Collectors.toSet()),
        BeanMixIns.hasComputedGetter(type)
            || OptionalLibraryReflection.instanceFields(type)
                .anyMatch(it -> !compared.contains(it) && mayBeWritten(it, hasOwnFormat)),
        lazy,
        OptionalLibraryReflection.instanceFields(type)
            .filter(it -> !compared.contains(it) && !lazy.contains(it))
            .filter(Field::trySetAccessible)
            .toList(),
        compared.stream().filter(BeanFields::isBackReference).toList());
  }

  static boolean isBackReference(Field field) {
    return BeanAdvice.element(field, "JsonBackReference", "value").findAny().isPresent();
  }

  private static boolean mayBeWritten(Field field, boolean hasOwnFormat) {
    return !field.getType().isPrimitive()
        && (hasOwnFormat || !Modifier.isTransient(field.getModifiers()) || !isIgnored(field));
  }

  private static boolean isIgnored(Field field) {
    return !field.isAnnotationPresent(Stored.class)
        && (IgnoredFields.isIgnored(field) || JacksonReadabilityCheck.isHidden(field));
  }
}
