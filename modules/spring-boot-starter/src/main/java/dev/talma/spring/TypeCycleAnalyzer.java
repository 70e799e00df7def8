package dev.talma.spring;

import dev.talma.plumbing.Causes;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/// Names the remedy if the bean of an actor type or a workflow type is in a cycle. Spring Boot
/// would advise the user to allow circular references, which cannot help a bean method.
@Order(Ordered.HIGHEST_PRECEDENCE)
final class TypeCycleAnalyzer extends AbstractFailureAnalyzer<BeanCurrentlyInCreationException> {
  private final BeanFactory beans;

  TypeCycleAnalyzer(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable failure, BeanCurrentlyInCreationException last) {
    Set<String> cycle = new LinkedHashSet<>();
    for (Throwable each : Causes.of(failure).takeWhile(it -> it != last).toList()) {
      String name = each instanceof BeanCreationException creation ? creation.getBeanName() : null;
      if (name != null && (!cycle.isEmpty() || name.equals(last.getBeanName()))) {
        cycle.add(name);
      }
    }
    return cycle.stream()
        .filter(this::isType)
        .findFirst()
        .map(type ->
            new FailureAnalysis(
                "These beans need each other: %s.".formatted(String.join(", ", cycle)),
                "Instead of the bean %s, inject its ActorRefs or WorkflowRefs. Call their methods, such as type(), only in the code of an actor or workflow."
                    .formatted(type),
                last))
        .orElse(null);
  }

  private boolean isType(String name) {
    return beans.containsBean(name)
        && ActorRefsRegistrar.kinds().stream()
            .anyMatch(kind -> beans.isTypeMatch(name, kind.type()));
  }
}
