package dev.talma.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.observer.ObserverPage;
import dev.talma.observer.ObserverPage.Call;
import dev.talma.observer.ObserverPage.Response;
import java.net.InetSocketAddress;
import java.security.Principal;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpStatusCode;
import org.springframework.security.web.server.csrf.CsrfToken;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/// Serves the [GuardedObserver] in WebFlux.
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
@ConditionalOnClass({SimpleUrlHandlerMapping.class, CsrfToken.class})
@Conditional(TalmaObserverAutoConfiguration.HasPath.class)
@Import(GuardedObserver.class)
class ReactiveObserverConfiguration {

  @Bean(TalmaObserverAutoConfiguration.MAPPING)
  SimpleUrlHandlerMapping mapping(GuardedObserver observer) {
    return new SimpleUrlHandlerMapping(
        observer.<WebHandler>routes(
            exchange -> answer(observer, exchange).flatMap(it -> send(it, exchange)),
            fixed -> exchange -> send(fixed, exchange)),
        GuardedObserver.ORDER);
  }

  private static Mono<Response> answer(GuardedObserver observer, ServerWebExchange exchange) {
    Mono<Optional<Principal>> user = exchange.<Principal>getPrincipal().singleOptional();
    Mono<Map<String, String>> csrf =
        exchange
            .getAttributeOrDefault(CsrfToken.class.getName(), Mono.<CsrfToken>empty())
            .map(token -> Map.of(token.getParameterName(), token.getToken()))
            .defaultIfEmpty(Map.of());
    InetSocketAddress remote = exchange.getRequest().getRemoteAddress();
    String address = remote == null ? "an unknown address" : remote.getHostString();
    return Mono.zip(call(exchange), user, csrf)
        .publishOn(Schedulers.boundedElastic()) // the page waits for the nodes
        .map(all -> observer.serve(all.getT1(), all.getT2().orElse(null), address, all.getT3()));
  }

  private static Mono<Call> call(ServerWebExchange exchange) {
    var request = exchange.getRequest();
    return exchange
        .getFormData()
        .flatMap(
            form -> form.isEmpty() ? body(exchange) : Mono.justOrEmpty(form.getFirst("question")))
        .defaultIfEmpty("")
        .map(body ->
            new Call(
                request.getMethod().name(),
                request.getURI().toString(),
                name -> Optional.ofNullable(request.getHeaders().getFirst(name)),
                body));
  }

  private static Mono<String> body(ServerWebExchange exchange) {
    var body = exchange.getRequest().getBody();
    return DataBufferUtils.join(
            DataBufferUtils.takeUntilByteCount(body, ObserverPage.LONGEST_BODY + 1))
        .map(buffer -> {
          String text = buffer.toString(UTF_8);
          boolean _ = DataBufferUtils.release(buffer);
          return text;
        });
  }

  private static Mono<Void> send(Response response, ServerWebExchange exchange) {
    var out = exchange.getResponse();
    boolean _ = out.setStatusCode(HttpStatusCode.valueOf(response.status()));
    response.headers().forEach(out.getHeaders()::set);
    return out.writeWith(Mono.just(out.bufferFactory().wrap(response.body().getBytes(UTF_8))));
  }
}
