package dev.talma.spring.test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/// Imports Spring Boot's auto-configurations for SQL, if a [TalmaTest] cannot start without them.
/// They are chosen by their simple names, because their packages differ between Spring Boot 3.5 and
/// 4.
final class DatabaseImports extends AutoConfigurationImportSelector {
  private static final String SQL =
      "DataSource|DataSourceTransactionManager|DataSourceInitialization|SqlInitialization|JdbcTemplate|JdbcClient"
          + "|Transaction|TransactionManagerCustomization|Flyway|Liquibase|ServiceConnection";
  private static final String ENTITIES = "HibernateJpa|(Data)?(Jpa|Jdbc)Repositories";

  DatabaseImports() {}

  @Override
  protected AnnotationAttributes getAttributes(AnnotationMetadata metadata) {
    return new AnnotationAttributes(Map.of("exclude", new String[0], "excludeName", new String[0]));
  }

  /// Called after the component scan, and before Spring knows the beans of methods and imports.
  @Override
  protected List<String> getCandidateConfigurations(
      AnnotationMetadata metadata, @Nullable AnnotationAttributes attributes) {
    ConfigurableListableBeanFactory beans = getBeanFactory();
    List<Class<?>> classes = new ArrayList<>();
    for (String name : beans.getBeanDefinitionNames()) {
      if (beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean) {
        classes.add(
            ClassUtils.resolveClassName(bean.getMetadata().getClassName(), getBeanClassLoader()));
      }
    }
    DatabaseNeeds needs = beans.getBean("talmaDatabaseNeeds", DatabaseNeeds.class).with(classes);
    if (!needs.lacksBeans()) {
      return List.of();
    }
    var environment = (ConfigurableEnvironment) getEnvironment();
    boolean hasOwn = needs.hasDatabase() || namesDatabase(environment);
    boolean hasJpa = true;
    if (!hasOwn) {
      var database = new TestDatabase(environment, TestDatabase.HAS_H2);
      ((BeanDefinitionRegistry) beans)
          .registerBeanDefinition(
              "talmaTestDatabase", new RootBeanDefinition(TestDatabase.class, () -> database));
      hasJpa = TestDatabase.HAS_H2;
      if (!hasJpa && needs.lacksEntities()) {
        throw TestDatabase.needsH2();
      }
    }
    String wanted = ".*\\.(%s)AutoConfiguration".formatted(hasJpa ? SQL + "|" + ENTITIES : SQL);
    return super.getCandidateConfigurations(metadata, attributes).stream()
        .filter(name -> name.matches(wanted))
        .toList();
  }

  /// The URL of the application does not count: a test must not write there by accident.
  private static boolean namesDatabase(ConfigurableEnvironment environment) {
    return !environment.getProperty("talma.test.replace-database", Boolean.class, true)
        || TestDatabase.urlOf(environment).startsWith("jdbc:tc:")
        || environment.getPropertySources().stream()
            .anyMatch(each ->
                each.getName().endsWith("Test Properties")
                    && each.containsProperty(TestDatabase.URL));
  }
}
