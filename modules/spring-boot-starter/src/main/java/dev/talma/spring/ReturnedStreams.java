package dev.talma.spring;

import dev.talma.streams.ActorStream;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.HttpMediaTypeNotAcceptableException;
import org.springframework.web.accept.ContentNegotiationManager;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitterReturnValueHandler;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/// Gives each [ActorStream] that a controller returns as Server-Sent Events to a [StreamWriter].
/// Spring MVC itself would write all streams on one small pool of threads, without heartbeats.
///
/// Spring asks the handlers of a `WebMvcConfigurer` only after its own, so this class edits the list.
final class ReturnedStreams implements BeanPostProcessor {
  private static final String NEGOTIATION = "mvcContentNegotiationManager";

  private final BeanFactory beans;

  ReturnedStreams(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof RequestMappingHandlerAdapter adapter
        && adapter.getReturnValueHandlers() != null) {
      List<HandlerMethodReturnValueHandler> all = new ArrayList<>();
      for (HandlerMethodReturnValueHandler each : adapter.getReturnValueHandlers()) {
        if (each instanceof ResponseBodyEmitterReturnValueHandler) {
          all.add(
              new StreamHandler(
                  each, negotiation(), beans.getBean(StreamProperties.class).heartbeat()));
        }
        all.add(each);
      }
      adapter.setReturnValueHandlers(all);
    }
    return bean;
  }

  private ContentNegotiationManager negotiation() {
    return beans.containsBean(NEGOTIATION)
        ? beans.getBean(NEGOTIATION, ContentNegotiationManager.class)
        : new ContentNegotiationManager();
  }

  /// A stream that completes at once.
  private static final class NoEvents implements Flow.Publisher<Object>, Flow.Subscription {
    @Override
    public void subscribe(Flow.Subscriber<? super Object> subscriber) {
      subscriber.onSubscribe(this);
      subscriber.onComplete();
    }

    @Override
    public void request(long count) {}

    @Override
    public void cancel() {}
  }

  /// Replaces a stream with an emitter, so that Spring still sets the status and the headers.
  private record StreamHandler(
      HandlerMethodReturnValueHandler spring,
      ContentNegotiationManager negotiation,
      Duration heartbeat)
      implements HandlerMethodReturnValueHandler {
    @Override
    public boolean supportsReturnType(MethodParameter type) {
      return spring.supportsReturnType(type);
    }

    @Override
    public void handleReturnValue(
        @Nullable Object value,
        MethodParameter type,
        ModelAndViewContainer view,
        NativeWebRequest request)
        throws Exception {
      ResponseEntity<?> entity = value instanceof ResponseEntity<?> it ? it : null;
      Object body = entity == null ? value : entity.getBody();
      if (!(body instanceof ActorStream<?> stream)) {
        spring.handleReturnValue(value, type, view, request);
        return;
      }
      // The container discards the body of a HEAD request, so no write would fail and end its
      // stream.
      Flow.Publisher<?> events = isHead(request) ? new NoEvents() : stream;
      if (!isEventStream(entity, type, request)) {
        Object held = FilterExitPublisher.of(events, FilterExit.of(request));
        spring.handleReturnValue(withBody(entity, held), type, view, request);
        return;
      }
      var emitter = new SseEmitter(-1L); // no timeout, as for each publisher
      var writer = new StreamWriter(emitter, heartbeat, FilterExit.of(request));
      spring.handleReturnValue(withBody(entity, emitter), type, view, request);
      events.subscribe(writer); // at once, while the request's trace and thread-locals are set
    }

    private static boolean isHead(NativeWebRequest request) {
      HttpServletRequest http = request.getNativeRequest(HttpServletRequest.class);
      return http != null && HttpMethod.HEAD.matches(http.getMethod());
    }

    private static Object withBody(@Nullable ResponseEntity<?> entity, Object body) {
      return entity == null
          ? body
          : ResponseEntity.status(entity.getStatusCode()).headers(entity.getHeaders()).body(body);
    }

    /// Whether Spring would send a publisher as Server-Sent Events.
    private boolean isEventStream(
        @Nullable ResponseEntity<?> entity, MethodParameter type, NativeWebRequest request)
        throws HttpMediaTypeNotAcceptableException {
      ResolvableType publisher =
          ResolvableType.forMethodParameter(entity == null ? type : type.nested());
      if (publisher.getGeneric().toClass() == ServerSentEvent.class) {
        return true;
      }
      MediaType preset = entity == null ? null : entity.getHeaders().getContentType();
      if (preset != null) {
        return MediaType.TEXT_EVENT_STREAM.includes(preset);
      }
      Object produced =
          request.getAttribute(
              HandlerMapping.PRODUCIBLE_MEDIA_TYPES_ATTRIBUTE, NativeWebRequest.SCOPE_REQUEST);
      Collection<?> types =
          produced instanceof Collection<?> all && !all.isEmpty()
              ? all
              : negotiation.resolveMediaTypes(request);
      return types.stream().anyMatch(it -> MediaType.TEXT_EVENT_STREAM.includes((MediaType) it));
    }
  }
}
