package dev.talma.spring;

import dev.talma.ActorType;
import dev.talma.workflow.WorkflowType;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/// Finds the beans `WorkflowType`. The module of workflows is optional.
final class WorkflowTypes {
  private WorkflowTypes() {}

  /// {@return the types of the actors that run the workflows}
  static Stream<ActorType<?>> actors(BeanFactory beans) {
    return ClassUtils.isPresent(
            "dev.talma.workflow.WorkflowType", WorkflowTypes.class.getClassLoader())
        ? beans.getBeanProvider(WorkflowType.class).orderedStream().map(WorkflowTypes::actorsOf)
        : Stream.empty();
  }

  private static ActorType<?> actorsOf(Object type) {
    return ((WorkflowType<?, ?>) type).actors();
  }
}
