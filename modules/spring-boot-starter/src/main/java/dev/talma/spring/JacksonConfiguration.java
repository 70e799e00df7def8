package dev.talma.spring;

import dev.talma.codec.Converters;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

/// Gives the mapper of the application to the codec, if `talma.jackson` is on.
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "dev.talma.codec.Converters")
@EnableConfigurationProperties(JacksonConfiguration.Switch.class)
class JacksonConfiguration {
  private static final List<String> MAPPERS =
      List.of(
          "tools.jackson.databind.json.JsonMapper", "com.fasterxml.jackson.databind.ObjectMapper");

  /// The property.
  ///
  /// @param jackson Whether Jackson converts the classes that Talma does not know, such as beans.
  @ConfigurationProperties("talma")
  record Switch(@DefaultValue("false") boolean jackson) {}

  /// A customizer runs just before the system starts, when the mapper is complete.
  @Bean
  SystemSettingsCustomizer talmaJackson(Switch property, BeanFactory beans) {
    return settings -> {
      if (property.jackson()) {
        MAPPERS.stream()
            .filter(name -> ClassUtils.isPresent(name, null))
            .map(name -> beans.getBeanProvider(ClassUtils.resolveClassName(name, null)))
            .flatMap(provider -> Stream.<Object>ofNullable(provider.getIfAvailable()))
            .findFirst()
            .ifPresentOrElse(Converters::useJackson, Converters::useJackson);
      }
      return settings;
    };
  }
}
