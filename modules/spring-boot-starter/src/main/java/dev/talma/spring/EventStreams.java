package dev.talma.spring;

import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.DeferredResultProcessingInterceptor;
import org.springframework.web.servlet.config.annotation.AsyncSupportConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/// Ends the open event streams (server-sent events) of Spring MVC when the application begins to
/// close. An event stream has no end of its own, so the web server would wait for it until its
/// timeout, 30 s by default. The client connects again, and reaches another instance of the
/// application. Other requests may finish.
final class EventStreams
    implements WebMvcConfigurer, DeferredResultProcessingInterceptor, SmartLifecycle {

  /// The requests that Spring has not answered completely.
  private final Map<DeferredResult<?>, NativeWebRequest> open = new ConcurrentHashMap<>();

  private volatile boolean running;
  private volatile boolean closing;

  @Override
  public void configureAsyncSupport(AsyncSupportConfigurer configurer) {
    configurer.registerDeferredResultInterceptors(this);
  }

  @Override
  public <T> void preProcess(NativeWebRequest request, DeferredResult<T> result) {
    open.put(result, request);
    if (closing) {
      endStream(result, request);
    }
  }

  /// If a future gives a stream, the request becomes asynchronous a second time, and Spring never calls
  /// [#afterCompletion] for the future.
  @Override
  public <T> void postProcess(
      NativeWebRequest request, DeferredResult<T> result, @Nullable Object value) {
    open.remove(result);
  }

  @Override
  public <T> void afterCompletion(NativeWebRequest request, DeferredResult<T> result) {
    open.remove(result);
  }

  /// Ends a request as
  /// [org.springframework.web.servlet.mvc.method.annotation.SseEmitter#complete()] does, if the
  /// request is an event stream.
  private static void endStream(DeferredResult<?> result, NativeWebRequest request) {
    HttpServletResponse response = request.getNativeResponse(HttpServletResponse.class);
    try {
      // the response has no type before the first event
      if (isEventStream(response == null ? null : response.getContentType())
          || isEventStream(request.getHeader(HttpHeaders.ACCEPT))) {
        boolean _ = result.setResult(null);
      }
    } catch (IllegalStateException _) {
      // the server has just ended this request, and the other streams must still end
    }
  }

  private static boolean isEventStream(@Nullable String type) {
    return type != null && type.startsWith(MediaType.TEXT_EVENT_STREAM_VALUE);
  }

  @Override
  public void start() {
    closing = false;
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    closing = true;
    open.forEach(EventStreams::endStream);
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /// {@return the last phase, which ends first: before the web server waits for its last requests}
  @Override
  public int getPhase() {
    return DEFAULT_PHASE;
  }

  @Override
  public boolean isPauseable() {
    return false;
  }
}
