package dev.talma.spring;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/// Rejects a property whose placeholder has no value. Spring's binder keeps such a placeholder as text,
/// so `${OBSERVER_PASSWORD}` would become the password, and `${DATA}/shop.db` an empty store.
///
/// The code that uses a property calls this class. So a test that switches the cluster off needs no
/// variable of the cluster. The bound value decides, because a placeholder configurer may know further
/// variables.
final class UnresolvedPlaceholders {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^}]*}");

  private UnresolvedPlaceholders() {}

  /// Checks the properties of a group.
  ///
  /// @param unused the properties of the group to leave out, such as `data-source`
  static void rejectInGroup(
      Environment environment, String prefix, Record group, String... unused) {
    for (RecordComponent each : group.getClass().getRecordComponents()) {
      String name = DataObjectPropertyName.toDashedForm(each.getName());
      if (!List.of(unused).contains(name)) {
        Method accessor = each.getAccessor();
        ReflectionUtils.makeAccessible(accessor); // the records of properties are not public
        reject(environment, prefix + "." + name, ReflectionUtils.invokeMethod(accessor, group));
      }
    }
  }

  /// Checks one property, which may be a list.
  ///
  /// @param value what Spring has bound
  static void reject(Environment environment, String property, @Nullable Object value) {
    Matcher placeholder = PLACEHOLDER.matcher(String.valueOf(value));
    if (placeholder.find() && !isEscaped(environment, property)) {
      // The rest of the value may be a password.
      throw new IllegalStateException(
          "The property %s has the placeholder %s, which has no value. Set that variable, or give the placeholder a default after a colon"
              .formatted(property, placeholder.group()));
    }
  }

  /// Whether the property has a value although each of its real placeholders has to be resolved.
  private static boolean isEscaped(Environment environment, String property) {
    var strict =
        new Binder(
            ConfigurationPropertySources.get(environment),
            value ->
                value instanceof String text
                    ? environment.resolveRequiredPlaceholders(text)
                    : value);
    try {
      return strict.bind(property, Object[].class).isBound();
    } catch (BindException _) {
      return false;
    }
  }
}
