package dev.talma.spring;

import dev.talma.RequestFailedException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;

/// Prepares Spring WebFlux for controllers that ask actors.
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
@ConditionalOnClass(WebFluxConfigurer.class)
public final class TalmaWebFluxAutoConfiguration {
  TalmaWebFluxAutoConfiguration() {}

  /// Replaces the exceptions of asks by exceptions with a status: see [FailedAsks]. If an actor has
  /// refused a request, its own exception may have a status. The order is before Spring Boot's
  /// handler, which writes the response.
  @Bean
  @Order(-2)
  WebExceptionHandler talmaExceptionHandler() {
    return (_, failure) -> {
      Throwable shown = FailedAsks.withStatus(failure);
      return Mono.error(
          shown instanceof RequestFailedException && shown.getCause() != null
              ? shown.getCause()
              : shown);
    };
  }

  @Bean(autowireCandidate = false)
  ReactiveRejections talmaRejections(ObjectProvider<RequestMappingHandlerAdapter> adapters) {
    return new ReactiveRejections(adapters);
  }

  @Bean
  ReactiveEventStreams talmaEventStreams() {
    return new ReactiveEventStreams();
  }
}
