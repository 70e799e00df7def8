package dev.talma.spring;

import java.lang.reflect.RecordComponent;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.util.PlaceholderResolutionException;

/// Rejects a property whose placeholder has no value. Spring's binder keeps such a placeholder as text,
/// so `${OBSERVER_PASSWORD}` would become the password, and `${DATA}/shop.db` an empty store.
///
/// The code that uses a property calls this class. So a test that switches the cluster off needs no
/// variable of the cluster.
final class UnresolvedPlaceholders {
  private UnresolvedPlaceholders() {}

  /// Checks each property of a group, without its nested groups.
  static void reject(Environment environment, String prefix, Class<? extends Record> group) {
    for (RecordComponent each : group.getRecordComponents()) {
      if (each.getType().getDeclaringClass() != group || !each.getType().isRecord()) {
        reject(environment, prefix + "." + DataObjectPropertyName.toDashedForm(each.getName()));
      }
    }
  }

  /// Checks one property, which may be a list.
  static void reject(Environment environment, String property) {
    var strict =
        new Binder(
            ConfigurationPropertySources.get(environment),
            value ->
                value instanceof String text
                    ? environment.resolveRequiredPlaceholders(text)
                    : value);
    try {
      var _ = strict.bind(property, Object[].class);
    } catch (BindException failure) {
      if (!(failure.getCause() instanceof PlaceholderResolutionException unresolved)) {
        throw failure;
      }
      // The cause has the whole value, which may be a password.
      throw new IllegalStateException(
          "The property %s has the placeholder ${%s}, which has no value. Set that variable, or give the placeholder a default after a colon"
              .formatted(property, unresolved.getPlaceholder()));
    }
  }
}
