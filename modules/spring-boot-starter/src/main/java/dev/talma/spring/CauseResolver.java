package dev.talma.spring;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/// Gives the cause of a failed ask to the other resolvers, as if the controller had thrown it.
final class CauseResolver implements HandlerExceptionResolver, Ordered {
  private final ObjectProvider<HandlerExceptionResolver> resolvers;
  private final Function<Throwable, Optional<Exception>> causeOf;
  private final int order;

  private CauseResolver(
      ObjectProvider<HandlerExceptionResolver> resolvers,
      Function<Throwable, Optional<Exception>> causeOf,
      int order) {
    this.resolvers = resolvers;
    this.causeOf = causeOf;
    this.order = order;
  }

  /// {@return the resolver for a [rejection][dev.talma.Rejection]} Spring also looks at the causes of an
  /// exception, but an `@ExceptionHandler` for `Exception` would get the failed ask first.
  static CauseResolver ofRejections(ObjectProvider<HandlerExceptionResolver> resolvers) {
    return new CauseResolver(resolvers, FailedAsks::rejectionIn, HIGHEST_PRECEDENCE + 1);
  }

  /// {@return the resolver for any other `ErrorResponseException`} Spring ignores the status of such a
  /// cause. This resolver comes after the application's handlers.
  static CauseResolver ofErrorResponses(ObjectProvider<HandlerExceptionResolver> resolvers) {
    return new CauseResolver(resolvers, FailedAsks::errorResponseIn, LOWEST_PRECEDENCE);
  }

  @Override
  public int getOrder() {
    return order;
  }

  @Override
  public @Nullable ModelAndView resolveException(
      HttpServletRequest request,
      HttpServletResponse response,
      @Nullable Object handler,
      Exception failure) {
    return causeOf
        .apply(failure)
        .flatMap(cause ->
            resolvers
                .orderedStream()
                .map(it -> it.resolveException(request, response, handler, cause))
                .filter(Objects::nonNull)
                .findFirst())
        .orElse(null);
  }
}
