package dev.talma.codec.format.json;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Knows the getters of a bean, and of the beans within it. Jackson leaves a getter out if it returns
/// null and the class has `@JsonInclude`, so the JSON alone does not show what a class declares.
final class DeclaredProperties {
  /// For each class, the [plain][#plain] names of its getters and public fields.
  private final Map<Class<?>, Set<String>> declared = new HashMap<>();

  DeclaredProperties(Class<?> bean) {
    visit(bean);
  }

  /// Whether a class that can have written an object still declares a further property.
  boolean isDeclared(String property, Collection<String> written) {
    Set<String> all =
        Stream.concat(written.stream(), Stream.of(property))
            .map(DeclaredProperties::plain)
            .collect(Collectors.toSet());
    return declared.values().stream().anyMatch(it -> it.containsAll(all));
  }

  private void visit(Type type) {
    if (type instanceof ParameterizedType generic) {
      visit(generic.getRawType());
      Stream.of(generic.getActualTypeArguments()).forEach(this::visit);
    } else if (type instanceof Class<?> array && array.isArray()) {
      visit(array.getComponentType());
    } else if (type instanceof Class<?> bean
        && bean.getClassLoader() != null
        && !declared.containsKey(bean)) {
      Map<String, Type> properties = new HashMap<>();
      Stream.of(bean.getFields())
          .forEach(it -> properties.put(plain(it.getName()), it.getGenericType()));
      for (Method each : bean.getMethods()) {
        if (each.getParameterCount() == 0 && each.getName().matches("(get|is).+")) {
          properties.put(
              plain(each.getName().replaceFirst("get|is", "")), each.getGenericReturnType());
        }
      }
      declared.put(bean, properties.keySet());
      properties.values().forEach(this::visit);
    }
  }

  /// A naming strategy may have turned `daysLeft` into `days_left`.
  private static String plain(String name) {
    return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
  }
}
