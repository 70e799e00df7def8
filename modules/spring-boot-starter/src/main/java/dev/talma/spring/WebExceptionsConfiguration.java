package dev.talma.spring;

import dev.talma.codec.format.exceptions.KnownExceptions;
import dev.talma.codec.format.exceptions.LibraryValues;
import java.net.URI;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.server.ResponseStatusException;

/// Lets Spring's exceptions for HTTP responses keep their status, headers and body on another node and
/// as a stored answer. Stores keep the parts below, so never change their order.
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(
    name = {"dev.talma.codec.Converters", "org.springframework.web.ErrorResponseException"})
class WebExceptionsConfiguration {
  /// A post processor runs before each system starts, also before one that the application makes.
  @Bean
  static BeanFactoryPostProcessor talmaWebExceptions() {
    return _ -> Parts.register();
  }

  /// Is a class of its own, because Spring inspects the methods of a configuration.
  private static final class Parts {
    static void register() {
      KnownExceptions.addOfLibrary(ErrorResponseException.class);
      KnownExceptions.addOfLibrary(ResponseStatusException.class);
      LibraryValues.add(HttpStatusCode.class, Parts::ofStatus, Parts::toStatus);
      LibraryValues.add(HttpHeaders.class, Parts::ofHeaders, Parts::toHeaders);
      LibraryValues.add(ProblemDetail.class, Parts::ofProblem, Parts::toProblem);
    }

    /// The number alone would not do, because two constants have the number 422.
    private static List<@Nullable Object> ofStatus(HttpStatusCode status) {
      return Arrays.asList(
          status instanceof HttpStatus constant ? constant.name() : status.value());
    }

    private static HttpStatusCode toStatus(List<@Nullable Object> parts) {
      return parts.getFirst() instanceof String name
          ? HttpStatus.valueOf(name)
          : HttpStatusCode.valueOf((int) required(parts, 0));
    }

    private static List<@Nullable Object> ofHeaders(HttpHeaders headers) {
      Map<String, List<String>> values = new LinkedHashMap<>();
      headers.forEach((name, all) -> values.put(name, all.stream().toList()));
      boolean isReadOnly = headers.getClass() != HttpHeaders.class;
      return Arrays.asList(values, isReadOnly);
    }

    @SuppressWarnings("unchecked") // ofHeaders has written it
    private static HttpHeaders toHeaders(List<@Nullable Object> parts) {
      var headers = new HttpHeaders();
      ((Map<String, List<String>>) required(parts, 0)).forEach(headers::addAll);
      return (boolean) required(parts, 1) ? HttpHeaders.readOnlyHttpHeaders(headers) : headers;
    }

    private static List<@Nullable Object> ofProblem(ProblemDetail problem) {
      return Arrays.asList(
          problem.getStatus(),
          problem.getType(),
          problem.getTitle(),
          problem.getDetail(),
          problem.getInstance(),
          problem.getProperties());
    }

    @SuppressWarnings("unchecked") // ofProblem has written it
    private static ProblemDetail toProblem(List<@Nullable Object> parts) {
      ProblemDetail problem = ProblemDetail.forStatus((int) required(parts, 0));
      if (parts.get(1) instanceof URI type) {
        problem.setType(type);
      }
      if (!Objects.equals(parts.get(2), problem.getTitle())) { // the default follows the status
        problem.setTitle((String) parts.get(2));
      }
      problem.setDetail((String) parts.get(3));
      problem.setInstance((URI) parts.get(4));
      problem.setProperties((Map<String, Object>) parts.get(5));
      return problem;
    }

    private static Object required(List<@Nullable Object> parts, int index) {
      return Objects.requireNonNull(parts.get(index));
    }
  }
}
