package dev.talma.observer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/// Decides which requests the own server answers.
///
/// In *DNS rebinding*, another site gives its own name the address of this machine. Then the
/// browser takes the page for a part of this site. But the header `Host` contains the name of the
/// site. So without a password, the guard accepts only the names of the loopback interface.
///
/// Each account of the machine can see the port. So without a password, each path also has to begin
/// with a random folder.
final class RequestGuard {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  /// After a wrong password, the next wrong password has to wait.
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Optional<byte[]> password;
  private final String folder;
  private final ReentrantLock wrong = new ReentrantLock();

  /// @param password the password; empty if there is none
  RequestGuard(Optional<String> password) {
    this.password = password.map(RequestGuard::digest);
    this.folder = password.isPresent() ? "/" : "/" + UUID.randomUUID() + "/";
  }

  /// {@return the path of the page, which ends with a slash}
  String folder() {
    return folder;
  }

  /// {@return the response that refuses a request; empty if the request may be answered}
  Optional<ObserverPage.Response> refusal(HttpExchange exchange) {
    Headers request = exchange.getRequestHeaders();
    if (password.isEmpty() && !isLoopback(request)) {
      return Optional.of(
          ObserverPage.refusal(
              421,
              "This page is only for localhost. Behind a proxy, let the proxy send that name as the header Host, or give the page a password"));
    }
    if (password.isEmpty() && !isInFolder(exchange)) {
      return Optional.of(
          ObserverPage.refusal(
              403,
              "Open the whole address that the log shows, with its last slash. It changes at each start, unless the page has a password"));
    }
    if (password.isPresent() && !isRight(request, password.get())) {
      exchange
          .getResponseHeaders()
          .set("WWW-Authenticate", "Basic realm=\"Talma observer\", charset=\"UTF-8\"");
      return Optional.of(ObserverPage.refusal(401, "The page needs its password"));
    }
    return Optional.empty();
  }

  /// {@return the name that the user has entered, which nothing confirms; empty if there is none}
  String user(Headers request) {
    String text = credentials(request).orElse("");
    int colon = text.indexOf(':');
    return colon <= 0 ? "" : "the unverified user " + text.substring(0, colon);
  }

  /// The time of the comparison tells nothing about the folder.
  private boolean isInFolder(HttpExchange exchange) {
    byte[] expected = folder.getBytes(UTF_8);
    byte[] path = String.valueOf(exchange.getRequestURI().getRawPath()).getBytes(UTF_8);
    return MessageDigest.isEqual(expected, Arrays.copyOf(path, expected.length));
  }

  private static boolean isLoopback(Headers request) {
    String host = request.getFirst("Host");
    return host != null && LOOPBACK.contains(host.replaceFirst(":\\d+$", ""));
  }

  private static Optional<String> credentials(Headers request) {
    try {
      return Optional.ofNullable(request.getFirst("Authorization"))
          .filter(it -> it.startsWith("Basic "))
          .map(
              it -> new String(Base64.getDecoder().decode(it.substring("Basic ".length())), UTF_8));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  private boolean isRight(Headers request, byte[] expected) {
    String text = credentials(request).orElse(null);
    if (text == null) {
      return false;
    }
    // digests have the same length, so the time of the comparison tells nothing about the password
    boolean isRight =
        MessageDigest.isEqual(digest(text.substring(text.indexOf(':') + 1)), expected);
    if (!isRight) {
      wrong.lock(); // one wrong password after the other, however many connections there are
      try {
        LockSupport.parkNanos(PAUSE.toNanos());
      } finally {
        wrong.unlock();
      }
    }
    return isRight;
  }

  private static byte[] digest(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e); // each JDK has SHA-256
    }
  }
}
