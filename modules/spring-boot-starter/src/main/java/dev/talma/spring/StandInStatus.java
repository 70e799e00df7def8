package dev.talma.spring;

import dev.talma.durable.RepeatedFailure;
import dev.talma.plumbing.Causes;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ResponseStatus;

/// Finds the HTTP status of an exception that has lost its class on another node or in the store.
///
/// For example, a node of release 14 has failed a payment with a `ResponseStatusException`. Its text is
/// `org.springframework.web.server.ResponseStatusException: 409 CONFLICT "no funds"`, so the response
/// has the status 409. The name in that text selects only a class file, and loads no class.
final class StandInStatus {
  private static final Pattern EXCEPTION =
      Pattern.compile("(?:^|; caused by )([\\w.$]+)(?:: ([1-9]\\d\\d)\\b)?");
  private static final int MAX_CAUSES = 10;

  private StandInStatus() {}

  /// {@return the status of the first stand-in among the causes of an exception that has one}
  static Optional<HttpStatusCode> of(Throwable failure) {
    return Causes.of(failure)
        .limit(MAX_CAUSES)
        .takeWhile(it -> !hasOwnStatus(it))
        .flatMap(it -> ofOne(it).stream())
        .findFirst();
  }

  private static boolean hasOwnStatus(Throwable thrown) {
    return thrown instanceof ErrorResponseException
        || AnnotatedElementUtils.hasAnnotation(thrown.getClass(), ResponseStatus.class);
  }

  /// The application may lack the class `RemoteCause`.
  private static Optional<HttpStatusCode> ofOne(Throwable thrown) {
    if (thrown instanceof RepeatedFailure) {
      return ofText(String.valueOf(thrown.getMessage()));
    }
    return thrown.getClass().getName().equals("dev.talma.codec.RemoteCause")
        ? ofText(thrown.toString().split("; caused by ", 2)[0])
        : Optional.empty();
  }

  private static Optional<HttpStatusCode> ofText(String text) {
    return EXCEPTION.matcher(text).results().flatMap(it -> ofClass(it).stream()).findFirst();
  }

  private static Optional<HttpStatusCode> ofClass(MatchResult exception) {
    var files = new SimpleMetadataReaderFactory();
    Optional<HttpStatusCode> declared = Optional.empty();
    try {
      for (String name = exception.group(1); name != null; ) {
        if (name.equals(ErrorResponseException.class.getName()) && exception.group(2) != null) {
          return Optional.of(HttpStatusCode.valueOf(Integer.parseInt(exception.group(2))));
        } else if (name.startsWith("java.")) {
          break;
        }
        AnnotationMetadata type = files.getMetadataReader(name).getAnnotationMetadata();
        MergedAnnotation<ResponseStatus> status = type.getAnnotations().get(ResponseStatus.class);
        if (declared.isEmpty() && status.isPresent()) {
          declared = Optional.of(status.getEnum("code", HttpStatus.class));
        }
        name = type.getSuperClassName();
      }
    } catch (IOException unknownClass) {
      return Optional.empty();
    }
    return declared;
  }
}
