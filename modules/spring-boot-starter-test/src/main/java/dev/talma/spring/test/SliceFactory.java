package dev.talma.spring.test;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/// Chooses the beans of a [TalmaTest]. Spring Boot 3.5 and 4 have no common annotation for this.
final class SliceFactory implements ContextCustomizerFactory {
  SliceFactory() {}

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> test, List<ContextConfigurationAttributes> attributes) {
    return TestContextAnnotationUtils.hasAnnotation(test, TalmaTest.class)
        ? new Slice(DatabaseNeeds.ofTest(test))
        : null;
  }

  private record Slice(DatabaseNeeds needs) implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      context.getBeanFactory().registerSingleton("talmaActorTypesFilter", new ActorTypesFilter());
      context.getBeanFactory().registerSingleton("talmaDatabaseNeeds", needs);
      new AnnotatedBeanDefinitionReader((BeanDefinitionRegistry) context.getBeanFactory())
          .register(WithDatabase.class);
    }
  }

  @Import(DatabaseImports.class)
  static final class WithDatabase {}
}
