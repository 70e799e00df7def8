package dev.talma.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.observer.ObserverPage;
import dev.talma.observer.ObserverPage.Call;
import dev.talma.observer.ObserverPage.Response;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;

/// Serves the [GuardedObserver] in Spring MVC.
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass({SimpleUrlHandlerMapping.class, CsrfToken.class})
@Conditional(TalmaObserverAutoConfiguration.HasPath.class)
@Import(GuardedObserver.class)
class ServletObserverConfiguration {

  @Bean(TalmaObserverAutoConfiguration.MAPPING)
  SimpleUrlHandlerMapping mapping(GuardedObserver observer) {
    return new SimpleUrlHandlerMapping(
        observer.<HttpRequestHandler>routes(
            (request, out) -> send(answer(observer, request), out),
            fixed -> (_, out) -> send(fixed, out)),
        GuardedObserver.ORDER);
  }

  private static Response answer(GuardedObserver observer, HttpServletRequest request)
      throws IOException {
    String field = request.getParameter("question");
    return observer.serve(
        new Call(
            request.getMethod(),
            request.getRequestURI() + "?" + Objects.toString(request.getQueryString(), ""),
            name -> Optional.ofNullable(request.getHeader(name)),
            field != null
                ? field
                : new String(
                    request.getInputStream().readNBytes(ObserverPage.LONGEST_BODY + 1), UTF_8)),
        request.getUserPrincipal() instanceof Authentication user
            ? user
            : SecurityContextHolder.getContext().getAuthentication(),
        request.getRemoteAddr(),
        request.getAttribute(CsrfToken.class.getName()) instanceof CsrfToken token
            ? Map.of(token.getParameterName(), token.getToken())
            : Map.of());
  }

  private static void send(Response response, HttpServletResponse out) throws IOException {
    out.setStatus(response.status());
    response.headers().forEach(out::setHeader);
    out.getOutputStream().write(response.body().getBytes(UTF_8));
  }
}
