package dev.talma.spring;

import dev.talma.durable.RepeatedFailure;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpStatusCode;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ResponseStatusException;

/// Finds the HTTP status that the first failure of a repeated request has had.
///
/// For example, an actor has failed a payment with a `ResponseStatusException`. The store keeps the text
/// `org.springframework.web.server.ResponseStatusException: 409 CONFLICT "no funds"`, so the repetition
/// gets 409, too.
final class StoredStatus {
  private static final Pattern EXCEPTION =
      Pattern.compile("(?:^|; caused by )([\\w.$]+)(?:: ([1-9]\\d\\d)\\b)?");

  private StoredStatus() {}

  /// {@return the status of the first exception in the chain that has one}
  static Optional<HttpStatusCode> of(RepeatedFailure failure) {
    Matcher each = EXCEPTION.matcher(String.valueOf(failure.getMessage()));
    while (each.find()) {
      if (!ClassUtils.isPresent(each.group(1), null)) {
        continue;
      }
      Class<?> type = ClassUtils.resolveClassName(each.group(1), null);
      ResponseStatus declared =
          AnnotatedElementUtils.findMergedAnnotation(type, ResponseStatus.class);
      if (ResponseStatusException.class.isAssignableFrom(type) && each.group(2) != null) {
        return Optional.of(HttpStatusCode.valueOf(Integer.parseInt(each.group(2))));
      } else if (declared != null) {
        return Optional.of(declared.code());
      }
    }
    return Optional.empty();
  }
}
