package dev.talma.spring;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/// Gives an application its actor system, and a bean [ActorRefs] for each bean of the type
/// [dev.talma.ActorType]. If the application has an own bean of the type [dev.talma.ActorSystem],
/// that system is used instead, and the properties `talma.*` have no effect.
@AutoConfiguration
@EnableConfigurationProperties(TalmaProperties.class)
@Import({
  SystemConfiguration.class,
  JacksonConfiguration.class,
  WebExceptionsConfiguration.class,
  StoreConfiguration.class,
  TransactionConfiguration.class,
  ObservationConfiguration.class,
  InfoConfiguration.class,
  SecurityReset.Strategies.class
})
public final class TalmaAutoConfiguration {
  TalmaAutoConfiguration() {}

  @Bean
  static ConfigurationPropertiesBindHandlerAdvisor talmaGroupValues() {
    return PropertyGroupValueFilter::new;
  }

  @Bean
  static ActorRefsRegistrar talmaActorRefsRegistrar() {
    return new ActorRefsRegistrar();
  }
}
