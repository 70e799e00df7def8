package dev.talma.observer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;

/// Sends requests to a page, with any headers. The HTTP client of the JDK refuses to send the
/// headers that these tests need.
final class Http {
  private Http() {}

  /// {@return the status, the headers and the body of the response}
  ///
  /// @param path begins with a slash, and is below the path of the page
  static String get(URI page, String path, String... headers) {
    return send(page, "GET " + page.getRawPath() + path.substring(1), "", headers);
  }

  /// {@return the response to a question}
  static String ask(URI page, String question, String... headers) {
    return send(page, "POST " + page.getRawPath() + "ask", question, headers);
  }

  /// {@return the response of one node to a question}
  static String askNode(URI page, String node, String question) {
    String target = page.getRawPath() + "ask?node=" + URLEncoder.encode(node, UTF_8);
    return send(page, "POST " + target, question);
  }

  private static String send(URI page, String what, String body, String... headers) {
    List<String> lines = new ArrayList<>(List.of(what + " HTTP/1.1", "Connection: close"));
    lines.addAll(List.of(headers));
    if (List.of(headers).stream().noneMatch(line -> line.startsWith("Host:"))) {
      lines.add("Host: " + page.getAuthority());
    }
    lines.add("Content-Length: " + body.getBytes(UTF_8).length);
    try (var socket = new Socket(page.getHost(), page.getPort())) {
      socket
          .getOutputStream()
          .write((String.join("\r\n", lines) + "\r\n\r\n" + body).getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
