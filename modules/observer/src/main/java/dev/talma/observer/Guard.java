package dev.talma.observer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/// Decides which requests get an answer, and tells the browser what the page may do.
///
/// These attacks come from a browser on the same machine:
///
/// - *Another site sends requests to the page.* A browser says from which site a request comes, and
///   the guard refuses requests of other sites.
/// - *DNS rebinding*: another site gives its own name the address of this machine. Then the browser
///   takes the page for a part of this site. But the header `Host` contains the name of the site.
///   So without a password, the guard accepts only the names of the loopback interface.
/// - *Code in the name of an actor*: the page writes all texts as texts. Besides, the browser runs
///   only scripts from the files of the page.
final class Guard {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  /// After a wrong password, the next wrong password has to wait.
  private static final Duration PAUSE = Duration.ofMillis(500);

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private final Optional<byte[]> password;
  private final ReentrantLock wrong = new ReentrantLock();

  /// @param password the password; empty if there is none
  Guard(Optional<String> password) {
    this.password = password.map(Guard::digest);
  }

  /// {@return whether the request may be answered} If not, this method has sent the reason.
  boolean admits(HttpExchange exchange) throws IOException {
    Headers reply = exchange.getResponseHeaders();
    reply.set("Content-Security-Policy", POLICY);
    reply.set("X-Content-Type-Options", "nosniff");
    reply.set("Referrer-Policy", "no-referrer");
    reply.set("Cross-Origin-Resource-Policy", "same-origin");
    reply.set("Cross-Origin-Opener-Policy", "same-origin");
    reply.set("Cache-Control", "no-store");
    Headers request = exchange.getRequestHeaders();
    if (password.isEmpty() && !isLoopback(request)) {
      return refuse(exchange, 421, "This page is only for " + String.join(", ", LOOPBACK));
    }
    if (!exchange.getRequestMethod().equals("GET") && isFromAnotherSite(request)) {
      return refuse(exchange, 403, "Another site has sent this request");
    }
    if (password.isPresent() && !isRight(request, password.get())) {
      reply.set("WWW-Authenticate", "Basic realm=\"Talma observer\", charset=\"UTF-8\"");
      return refuse(exchange, 401, "The page needs its password");
    }
    return true;
  }

  private static boolean refuse(HttpExchange exchange, int status, String why) throws IOException {
    WebServer.send(exchange, status, "text/plain", why.getBytes(UTF_8));
    return false;
  }

  private static boolean isLoopback(Headers request) {
    String host = request.getFirst("Host");
    return host != null && LOOPBACK.contains(host.replaceFirst(":\\d+$", ""));
  }

  /// All browsers send `Origin` with a POST. Tools such as curl send neither header.
  private static boolean isFromAnotherSite(Headers request) {
    String site = request.getFirst("Sec-Fetch-Site");
    String origin = request.getFirst("Origin");
    String host = request.getFirst("Host");
    return (site != null && !site.equals("same-origin"))
        || (origin != null && !origin.replaceFirst("^https?://", "").equals(host));
  }

  private boolean isRight(Headers request, byte[] expected) {
    String given = request.getFirst("Authorization");
    if (given == null || !given.startsWith("Basic ")) {
      return false;
    }
    String text;
    try {
      text = new String(Base64.getDecoder().decode(given.substring("Basic ".length())), UTF_8);
    } catch (IllegalArgumentException notBase64) {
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
