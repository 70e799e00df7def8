package dev.talma.spring;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.annotation.ResponseStatusExceptionResolver;

/// Lets Spring MVC respond with 422, 503 or 504 if an ask has failed: see [FailedAsks]. Spring
/// calls this resolver last. So the exception handlers of the application can respond differently.
final class AskExceptionResolver extends ResponseStatusExceptionResolver {
  AskExceptionResolver() {
    setWarnLogCategory("dev.talma.spring");
  }

  @Override
  protected @Nullable ModelAndView doResolveException(
      HttpServletRequest request,
      HttpServletResponse response,
      @Nullable Object handler,
      Exception failure) {
    return FailedAsks.withStatus(failure) instanceof ResponseStatusException translated
        ? super.doResolveException(request, response, handler, translated)
        : null;
  }
}
