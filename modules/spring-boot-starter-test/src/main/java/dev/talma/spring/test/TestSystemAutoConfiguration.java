package dev.talma.spring.test;

import dev.talma.ActorSystem;
import dev.talma.spring.ActorSystemFactory;
import dev.talma.spring.SystemSettingsCustomizer;
import dev.talma.spring.TalmaAutoConfiguration;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowType;
import java.time.Instant;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.test.util.AopTestUtils;

/// Replaces the actor system of the application: see [AutoConfigureTestSystem].
@AutoConfiguration(before = TalmaAutoConfiguration.class)
public final class TestSystemAutoConfiguration {
  TestSystemAutoConfiguration() {}

  @Bean
  ActorSystemFactory talmaTestSystemFactory(Environment environment) {
    Instant start =
        Binder.get(environment)
            .bind("talma.test.start", Instant.class)
            .orElseGet(() -> new VirtualTime().now());
    return (name, settings) ->
        TestSystem.create(name, test -> test.withVirtualTimeAt(start).withSystem(_ -> settings));
  }

  /// Injects the present system wherever a test needs a [TestSystem]. This is no bean, because a
  /// second bean of the type [ActorSystem] would replace the system of the application.
  @Bean
  static BeanFactoryPostProcessor talmaTestSystemInjection() {
    return beans -> {
      ObjectFactory<TestSystem> present =
          () -> AopTestUtils.getUltimateTargetObject(beans.getBean(ActorSystem.class));
      beans.registerResolvableDependency(TestSystem.class, present);
    };
  }

  /// Replaces each workflow type of the application with its [crashing][TestWorkflows#crashing] copy.
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(WorkflowType.class)
  @ConditionalOnBooleanProperty("talma.test.crashing")
  static class Crashing implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof WorkflowType<?, ?> type ? TestWorkflows.crashing(type) : bean;
    }
  }

  /// The store of durable actors.
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MemoryStore.class)
  static class Durable {

    @Bean
    SystemSettingsCustomizer talmaMemoryStoreCustomizer() {
      return settings ->
          settings.store().isPresent()
              ? settings
              : settings.withStore(MemoryStore.withOwnPositions());
    }
  }
}
