package dev.talma.spring.test;

import java.io.IOException;
import java.util.Set;
import org.springframework.boot.test.context.filter.annotation.StandardAnnotationCustomizableTypeExcludeFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/// Keeps the component scan of a [TalmaTest] away from all classes that do not declare actor types,
/// workflow types or settings.
final class ActorTypesFilter extends StandardAnnotationCustomizableTypeExcludeFilter<TalmaTest> {
  private static final Set<String> WANTED =
      Set.of(
          "dev.talma.ActorType",
          "dev.talma.workflow.WorkflowType",
          "dev.talma.streams.TopicType",
          "dev.talma.store.Projection",
          "dev.talma.spring.SystemSettingsCustomizer");

  ActorTypesFilter(Class<?> testClass) {
    super(testClass);
  }

  @Override
  protected boolean isUseDefaultFilters() {
    return true;
  }

  @Override
  protected boolean defaultInclude(MetadataReader reader, MetadataReaderFactory readers)
      throws IOException {
    return reader.getAnnotationMetadata().getAnnotatedMethods(Bean.class.getName()).stream()
        .anyMatch(method -> WANTED.contains(method.getReturnTypeName()));
  }
}
