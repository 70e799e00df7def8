package dev.talma.spring;

import dev.talma.ActorType;
import dev.talma.store.Projection;
import dev.talma.streams.TopicType;
import dev.talma.workflow.Limit;
import dev.talma.workflow.WorkflowType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/// Finds the beans that run on actors of their own: workflow types, limits, topic types and
/// projections. Two of their modules are optional.
final class TypeBeans {
  private TypeBeans() {}

  /// {@return the types of these actors}
  static Stream<ActorType<?>> actors(BeanFactory beans) {
    List<ActorType<?>> types = new ArrayList<>();
    beans
        .getBeanProvider(TopicType.class)
        .orderedStream()
        .forEach(each -> types.add(each.actors()));
    if (isPresent("dev.talma.workflow.WorkflowType")) {
      addAll(beans, WorkflowType.class, each -> ((WorkflowType<?, ?>) each).actors(), types);
      addAll(beans, Limit.class, each -> ((Limit) each).actors(), types);
    }
    if (isPresent("dev.talma.store.Projection")) {
      addAll(beans, Projection.class, each -> ((Projection) each).actors(), types);
    }
    return types.stream();
  }

  /// The function takes an `Object`, so that no signature of this class names an optional class.
  private static void addAll(
      BeanFactory beans,
      Class<?> kind,
      Function<Object, ActorType<?>> actors,
      List<ActorType<?>> types) {
    beans.getBeanProvider(kind).orderedStream().map(actors).forEach(types::add);
  }

  static boolean isPresent(String className) {
    return ClassUtils.isPresent(className, TypeBeans.class.getClassLoader());
  }
}
