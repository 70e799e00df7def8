package dev.talma.spring.test;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/// Keeps the component scan of a [TalmaTest] away from all classes that do not declare actor types,
/// workflow types or settings.
final class ActorTypesFilter extends TypeExcludeFilter {
  private static final Set<String> WANTED =
      Set.of(
          "dev.talma.ActorType",
          "dev.talma.workflow.WorkflowType",
          "dev.talma.workflow.Limit",
          "dev.talma.streams.TopicType",
          "dev.talma.store.Projection",
          "dev.talma.spring.SystemSettingsCustomizer");

  @Override
  public boolean match(MetadataReader reader, MetadataReaderFactory readers) {
    return reader.getAnnotationMetadata().getAnnotatedMethods(Bean.class.getName()).stream()
        .noneMatch(method -> WANTED.contains(method.getReturnTypeName()));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ActorTypesFilter;
  }

  @Override
  public int hashCode() {
    return WANTED.hashCode();
  }
}
