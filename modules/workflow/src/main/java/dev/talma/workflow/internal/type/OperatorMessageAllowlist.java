package dev.talma.workflow.internal.type;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The messages that a workflow type accepts from operators.
///
/// @param classes by their simple names. A sealed interface is replaced by its parts
public record OperatorMessageAllowlist(Map<String, Class<?>> classes) {
  /// See `WorkflowType.withOperatorMessages`.
  ///
  /// @param declared the classes of `withMessages`
  public static OperatorMessageAllowlist of(
      String type, Collection<Class<?>> declared, List<Class<?>> allowed) {
    Map<String, Class<?>> byName = new LinkedHashMap<>();
    for (Class<?> each : allowed) {
      if (declared.stream().noneMatch(it -> it.isAssignableFrom(each))) {
        throw new IllegalArgumentException(
            "The workflow type %s cannot take %s from operators. First name the class in withMessages"
                .formatted(type, each.getName()));
      }
      for (Class<?> part : parts(each).toList()) {
        Class<?> other = byName.put(part.getSimpleName(), part);
        if (other != null && other != part) {
          throw new IllegalArgumentException(
              "An operator cannot tell the messages %s and %s of the workflow type %s apart. Name only one of them in withOperatorMessages"
                  .formatted(other.getName(), part.getName(), type));
        }
      }
    }
    return new OperatorMessageAllowlist(Collections.unmodifiableMap(byName));
  }

  private static Stream<Class<?>> parts(Class<?> type) {
    return type.isSealed() && !type.isEnum()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(OperatorMessageAllowlist::parts)
        : Stream.of(type);
  }
}
