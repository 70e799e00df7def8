package dev.talma.spring;

import dev.talma.ActorSystem;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/// The system of an application that is no cluster node.
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(ActorSystem.class)
class LocalConfiguration {

  @Bean(destroyMethod = "")
  ActorSystem talmaSystem(SystemLifecycle lifecycle) {
    return lifecycle.proxy(ActorSystem.class);
  }

  /// @throws IllegalStateException if the properties describe a cluster node, but the classes of
  ///   the cluster are missing. Without this check, each instance of the application would run its
  ///   own actor for a name
  @Bean
  @ConditionalOnMissingBean
  ActorSystemFactory talmaSystemFactory(Environment environment) {
    boolean needsCluster =
        Binder.get(environment)
            .bind(
                "talma.cluster",
                Bindable.mapOf(String.class, Object.class),
                new PropertyGroupValueFilter(BindHandler.DEFAULT))
            .isBound();
    if (needsCluster && !ClassUtils.isPresent(ClusterConfiguration.CLUSTER, null)) {
      throw new IllegalStateException(
          "The properties talma.cluster.* need the artifact talma-cluster. Add it to the"
              + " dependencies of the application, or remove the properties");
    }
    return (name, settings) -> ActorSystem.create(name, _ -> settings);
  }
}
