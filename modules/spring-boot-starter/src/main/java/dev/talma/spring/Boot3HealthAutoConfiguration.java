package dev.talma.spring;

import dev.talma.ActorSystem;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Function;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// Does the work of [TalmaHealthAutoConfiguration] and [ReadinessGroup] in Spring Boot 3.5. Its
/// classes for health are in other packages, which the compiler does not have, so this class uses
/// proxies.
@AutoConfiguration(
    after = TalmaAutoConfiguration.class,
    afterName =
        "org.springframework.boot.actuate.autoconfigure.availability.AvailabilityProbesAutoConfiguration")
@ConditionalOnClass(name = Boot3HealthAutoConfiguration.PACKAGE + "HealthIndicator")
@ConditionalOnSingleCandidate(ActorSystem.class)
@Import(Boot3HealthAutoConfiguration.Registrar.class)
final class Boot3HealthAutoConfiguration {
  static final String PACKAGE = "org.springframework.boot.actuate.health.";

  Boot3HealthAutoConfiguration() {}

  record Registrar(Environment environment, BeanFactory beans)
      implements ImportBeanDefinitionRegistrar {
    @Override
    public void registerBeanDefinitions(
        AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
      boolean byDefault =
          environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
      if (!environment.getProperty("management.health.talma.enabled", Boolean.class, byDefault)) {
        return;
      }
      if (!registry.containsBeanDefinition("talmaHealthIndicator")) {
        registry.registerBeanDefinition(
            "talmaHealthIndicator",
            function(
                "HealthIndicator", _ -> health(ActorHealth.of(beans.getBean(ActorSystem.class)))));
      }
      if (!namesMembers("include") && !namesMembers("exclude")) {
        registry.registerBeanDefinition(
            "talmaReadinessGroup",
            function(
                "HealthEndpointGroupsPostProcessor", arguments -> withReadiness(arguments[0])));
      }
    }

    private boolean namesMembers(String list) {
      return Binder.get(environment)
          .bind("management.endpoint.health.group.readiness." + list, Bindable.setOf(String.class))
          .isBound();
    }
  }

  private static Class<?> type(String name) {
    return ClassUtils.resolveClassName(PACKAGE + name, ActorHealth.class.getClassLoader());
  }

  private static Object health(ActorHealth health) {
    try {
      Object builder =
          type("Health").getMethod("status", String.class).invoke(null, health.status());
      builder.getClass().getMethod("withDetails", Map.class).invoke(builder, health.details());
      return builder.getClass().getMethod("build").invoke(builder);
    } catch (ReflectiveOperationException failure) {
      throw new LinkageError("Spring Boot has another class Health than expected", failure);
    }
  }

  private static Object withReadiness(Object groups) {
    return proxy(
        ClassUtils.getAllInterfaces(groups),
        groups,
        (_, method, arguments) -> {
          Object group = ReflectionUtils.invokeMethod(method, groups, arguments);
          return group != null && method.getName().equals("get") && arguments[0].equals("readiness")
              ? withActors(group)
              : group;
        });
  }

  private static Object withActors(Object group) {
    return proxy(
        ClassUtils.getAllInterfaces(group),
        group,
        (_, method, arguments) -> {
          if (method.getName().equals("isMember") && arguments[0].equals("talma")) {
            return true;
          }
          return ReflectionUtils.invokeMethod(method, group, arguments);
        });
  }

  /// {@return a bean that implements an interface with one abstract method}
  private static RootBeanDefinition function(String name, Function<Object[], Object> code) {
    var bean = new RootBeanDefinition(type(name));
    bean.setInstanceSupplier(
        () -> proxy(new Class<?>[] {type(name)}, code, (_, _, arguments) -> code.apply(arguments)));
    return bean;
  }

  /// @param identity answers the methods of `Object`
  /// @param handler answers the abstract methods
  private static Object proxy(Class<?>[] types, Object identity, InvocationHandler handler) {
    return Proxy.newProxyInstance(
        ActorHealth.class.getClassLoader(),
        types,
        (self, method, arguments) -> {
          if (method.isDefault()) {
            return InvocationHandler.invokeDefault(self, method, arguments);
          }
          return method.getDeclaringClass() == Object.class
              ? method.invoke(identity, arguments)
              : handler.invoke(self, method, arguments);
        });
  }
}
