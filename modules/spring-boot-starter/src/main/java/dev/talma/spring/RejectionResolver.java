package dev.talma.spring;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/// Gives the [rejection][dev.talma.Rejection] of an actor to the other resolvers, as if the controller had
/// thrown it. Spring also looks at the causes of an exception, but an `@ExceptionHandler` for `Exception`
/// would get the failed ask first.
final class RejectionResolver implements HandlerExceptionResolver, Ordered {
  private final ObjectProvider<HandlerExceptionResolver> resolvers;

  RejectionResolver(ObjectProvider<HandlerExceptionResolver> resolvers) {
    this.resolvers = resolvers;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE + 1;
  }

  @Override
  public @Nullable ModelAndView resolveException(
      HttpServletRequest request,
      HttpServletResponse response,
      @Nullable Object handler,
      Exception failure) {
    return FailedAsks.rejectionIn(failure)
        .flatMap(rejection ->
            resolvers
                .orderedStream()
                .map(it -> it.resolveException(request, response, handler, rejection))
                .filter(Objects::nonNull)
                .findFirst())
        .orElse(null);
  }
}
