package dev.talma.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;

import dev.langchain4j.http.client.HttpRequest;
import dev.langchain4j.http.client.SuccessfulHttpResponse;
import dev.langchain4j.http.client.jdk.JdkHttpClient;
import dev.langchain4j.http.client.jdk.JdkHttpClientBuilder;
import dev.langchain4j.http.client.sse.ServerSentEventListener;
import dev.langchain4j.http.client.sse.ServerSentEventParser;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/// Sends the streaming requests of LangChain4j, on the calling thread. The library's own client
/// discards the header `Retry-After`, and waits only a minute for the first byte.
final class ProviderClient extends JdkHttpClient {
  /// With an offer of HTTP/2, uvicorn, the server of vLLM, loses the body of the request.
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(15))
          .build();

  /// Gives this client to LangChain4j.
  static final class Factory extends JdkHttpClientBuilder {
    @Override
    public JdkHttpClient build() {
      return new ProviderClient(this);
    }
  }

  /// A response with an error status. Its body may quote a key, so only the log has that.
  static final class StatusException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String retryAfter;

    StatusException(int status, String retryAfter) {
      super("The model's server has answered with the status " + status);
      this.status = status;
      this.retryAfter = retryAfter;
    }

    boolean isFinal() {
      return status < 500 && status != 408 && status != 409 && status != 429;
    }

    /// Servers have no common status for a prompt that exceeds the model's context.
    boolean mayBeTooLong() {
      return status == 400 || status == 413 || status == 422;
    }
  }

  private ProviderClient(Factory factory) {
    super(factory);
  }

  /// {@return the wait that the server has asked for} The header has seconds or a date.
  static Optional<Duration> retryAfter(Exception failure) {
    String header = failure instanceof StatusException it ? it.retryAfter : "";
    if (header.matches("\\d{1,9}")) {
      return Optional.of(Duration.ofSeconds(Long.parseLong(header)));
    }
    try {
      Instant time = RFC_1123_DATE_TIME.parse(header, Instant::from);
      return Optional.of(Duration.between(Instant.now(), time)).filter(Duration::isPositive);
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  @Override
  public void execute(
      HttpRequest request, ServerSentEventParser parser, ServerSentEventListener listener) {
    var post =
        java.net.http.HttpRequest.newBuilder(URI.create(request.url()))
            .timeout(Turn.MODEL_TIMEOUT)
            .POST(BodyPublishers.ofString(request.body()));
    request.headers().forEach((name, values) -> values.forEach(it -> post.header(name, it)));
    try {
      var response = http.send(post.build(), BodyHandlers.ofInputStream());
      int status = response.statusCode();
      try (InputStream body = response.body()) {
        if (status != 200) {
          String text = new String(body.readNBytes(2_000), UTF_8);
          LoggerFactory.getLogger("model").warn("Status {}: {}", status, text);
          throw new StatusException(
              status, response.headers().firstValue("Retry-After").orElse(""));
        }
        var head = SuccessfulHttpResponse.builder().statusCode(status);
        listener.onOpen(head.headers(response.headers().map()).build());
        parser.parse(body, listener);
        listener.onClose();
      }
    } catch (IOException | InterruptedException | StatusException e) {
      listener.onError(e);
    }
  }
}
