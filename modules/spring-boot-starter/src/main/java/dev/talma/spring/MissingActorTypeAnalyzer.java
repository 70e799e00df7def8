package dev.talma.spring;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;

/// Explains why Spring finds no bean [ActorRefs], [WorkflowRefs] or [TopicRefs], or several: the
/// application has not declared the type of the actors, or has to select one of several types.
/// Without this class, Spring Boot would advise the user to declare the `ActorRefs`.
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MissingActorTypeAnalyzer
    extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {
  private final BeanFactory beans;

  MissingActorTypeAnalyzer(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable failure, NoSuchBeanDefinitionException missing) {
    ResolvableType wanted = missing.getResolvableType();
    if (wanted == null) {
      return null;
    }
    Optional<ActorRefsRegistrar.Kind> kind =
        ActorRefsRegistrar.kinds().stream()
            .filter(each -> wanted.hasGenerics() && wanted.toClass().isAssignableFrom(each.refs()))
            .findFirst();
    if (kind.isEmpty()) {
      return null;
    }
    List<String> declared = ActorRefsRegistrar.typesOf(wanted, (ListableBeanFactory) beans);
    if (!declared.isEmpty()) {
      return new FailureAnalysis(
          "A bean needs %s, but does not select the type of these actors. The application declares these types as beans: %s."
              .formatted(wanted, String.join(", ", declared)),
          "Add @Qualifier with the name of one of these beans, such as @Qualifier(\"%s\")."
              .formatted(declared.getFirst()),
          missing);
    }
    return new FailureAnalysis(
        "A bean needs "
            + wanted
            + ", but the application does not declare the type of these actors.",
        "Declare a bean of the type %s."
            .formatted(
                ResolvableType.forClassWithGenerics(kind.get().type(), wanted.getGenerics())),
        missing);
  }
}
