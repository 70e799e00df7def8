package dev.talma.spring;

import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

/// Finds the database of the application.
final class DataSources {
  private DataSources() {}

  /// {@return the bean with a name, or else the only one; empty if there is none}
  ///
  /// @param property the property that gives the name
  /// @param use ends the sentence "Name the bean that …"
  static Optional<DataSource> find(
      @Nullable String name, String property, String use, BeanFactory beans) {
    if (name != null) {
      UnresolvedPlaceholders.reject(beans.getBean(Environment.class), property, name);
      return Optional.of(beans.getBean(name, DataSource.class));
    }
    try {
      return Optional.ofNullable(beans.getBeanProvider(DataSource.class).getIfAvailable());
    } catch (NoUniqueBeanDefinitionException several) {
      throw new InvalidConfigurationPropertyValueException(
          property,
          "",
          "The application has several DataSource beans: %s. Name the bean that %s"
              .formatted(several.getBeanNamesFound(), use));
    }
  }
}
