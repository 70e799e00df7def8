package dev.talma.spring;

import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.Ordered;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.reactive.DispatchExceptionHandler;
import org.springframework.web.reactive.HandlerAdapter;
import org.springframework.web.reactive.HandlerResult;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/// Gives the [rejection][dev.talma.Rejection] of an actor to the exception handlers of a WebFlux
/// application, as [CauseResolver] does in Spring MVC. WebFlux has no resolvers: the result of a
/// controller carries its exception handler, so this adapter wraps that handler.
final class ReactiveRejections implements HandlerAdapter, DispatchExceptionHandler, Ordered {
  private final ObjectProvider<RequestMappingHandlerAdapter> adapters;

  /// Spring's own adapter, which is created after this one.
  private volatile Optional<RequestMappingHandlerAdapter> known = Optional.empty();

  ReactiveRejections(ObjectProvider<RequestMappingHandlerAdapter> adapters) {
    this.adapters = adapters;
  }

  private Optional<RequestMappingHandlerAdapter> controllers() {
    Optional<RequestMappingHandlerAdapter> found = known;
    if (found.isEmpty()) {
      found = adapters.orderedStream().findFirst();
      known = found;
    }
    return found;
  }

  /// An adapter of the application with an order stays in front of this one.
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE - 1;
  }

  @Override
  public boolean supports(Object handler) {
    return handler instanceof HandlerMethod
        && controllers().filter(it -> it.supports(handler)).isPresent();
  }

  @Override
  public Mono<HandlerResult> handle(ServerWebExchange exchange, Object handler) {
    return controllers().orElseThrow().handle(exchange, handler).map(ReactiveRejections::wrap);
  }

  private static HandlerResult wrap(HandlerResult result) {
    DispatchExceptionHandler handlers = result.getExceptionHandler();
    return handlers == null
        ? result
        : result.setExceptionHandler((exchange, failure) ->
            offerRejection(handlers, exchange, failure)
                .onErrorResume(it -> it == failure, _ -> handlers.handleError(exchange, failure)));
  }

  /// Gets the failure of a router function. Spring's adapter gets whatever this method leaves.
  @Override
  public Mono<HandlerResult> handleError(ServerWebExchange exchange, Throwable failure) {
    return controllers()
        .map(it -> offerRejection(it, exchange, failure))
        .orElseGet(() -> Mono.error(failure));
  }

  /// {@return the result of the handler for a rejection; the same failure if there is no such handler}
  private static Mono<HandlerResult> offerRejection(
      DispatchExceptionHandler handlers, ServerWebExchange exchange, Throwable failure) {
    return FailedAsks.rejectionIn(failure)
        .map(rejection ->
            handlers
                .handleError(exchange, rejection)
                .onErrorMap(it -> it == rejection, _ -> failure))
        .orElseGet(() -> Mono.error(failure));
  }
}
