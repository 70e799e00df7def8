package dev.talma.spring;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConverterNotFoundException;

/// Ignores a value under the name of a group of properties. The command-line tool reads the variable
/// `TALMA_STORE`, which Spring would take for the whole group `talma.store`.
final class PropertyGroupValueFilter extends AbstractBindHandler {
  private static final Set<String> GROUPS =
      Set.of("talma.store", "talma.cluster", "talma.cluster.ssl");

  PropertyGroupValueFilter(BindHandler parent) {
    super(parent);
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    return error instanceof ConverterNotFoundException && GROUPS.contains(name.toString())
        ? null
        : super.onFailure(name, target, context, error);
  }
}
