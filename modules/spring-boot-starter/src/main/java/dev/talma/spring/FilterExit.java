package dev.talma.spring;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.core.PriorityOrdered;
import org.springframework.web.context.request.WebRequest;

/// Tells a stream when the thread of its request has left all filters. Until then, the stream must not
/// write: a response is not thread-safe, and Spring Security, for example, adds its headers on the way out.
final class FilterExit implements Filter {
  private static final String ATTRIBUTE = FilterExit.class.getName();

  private FilterExit() {}

  /// With its priority, the filter also encloses the application's filters of the highest precedence.
  static final class Registration extends FilterRegistrationBean<FilterExit>
      implements PriorityOrdered {
    Registration() {
      super(new FilterExit());
      setOrder(HIGHEST_PRECEDENCE);
      // If a controller returns a future of a stream, the stream begins in an asynchronous
      // dispatch.
      setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC);
    }
  }

  /// {@return a future that completes when the thread of a request has left its filters} The future is
  /// already complete if the request has not passed this filter, as in a `MockMvc` without filters.
  static CompletableFuture<?> of(WebRequest request) {
    return request.getAttribute(ATTRIBUTE, WebRequest.SCOPE_REQUEST)
            instanceof CompletableFuture<?> left
        ? left
        : CompletableFuture.completedFuture(true);
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    var left = new CompletableFuture<Boolean>();
    request.setAttribute(ATTRIBUTE, left);
    try {
      chain.doFilter(request, response);
    } finally {
      left.complete(true);
    }
  }
}
