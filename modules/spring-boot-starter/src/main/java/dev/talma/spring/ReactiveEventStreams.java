package dev.talma.spring;

import org.reactivestreams.Publisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/// Ends the open event streams of Spring WebFlux when the application begins to close, as
/// [EventStreams] does for Spring MVC. This class ends only streams of clients that ask for an
/// event stream, as browsers do. Other responses stay as they are, because the web server sends
/// files faster if nothing wraps the response.
final class ReactiveEventStreams implements WebFilter, SmartLifecycle {
  private volatile boolean running;
  private volatile Sinks.Empty<Void> closing = Sinks.empty();

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    boolean wanted =
        exchange.getRequest().getHeaders().getAccept().contains(MediaType.TEXT_EVENT_STREAM);
    return chain.filter(
        wanted
            ? exchange.mutate().response(new EndingResponse(exchange.getResponse())).build()
            : exchange);
  }

  private final class EndingResponse extends ServerHttpResponseDecorator {
    EndingResponse(ServerHttpResponse response) {
      super(response);
    }

    @Override
    public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
      return super.writeAndFlushWith(
          MediaType.TEXT_EVENT_STREAM.isCompatibleWith(getHeaders().getContentType())
              ? Flux.from(body).takeUntilOther(closing.asMono())
              : body);
    }
  }

  @Override
  public void start() {
    closing = Sinks.empty();
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    Sinks.EmitResult _ = closing.tryEmitEmpty();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public boolean isPauseable() {
    return false;
  }
}
