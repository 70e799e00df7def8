package dev.talma.benchmarks.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/// A process that runs `ViewersServer`, whose source and libraries `./talma bench` names.
final class WebServer implements AutoCloseable {
  final int port;
  private final Process process;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  WebServer(String... properties) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xms3g",
            "-Xmx3g",
            "-XX:+AlwaysPreTouch",
            "-cp",
            variable("VIEWERS_LIBRARIES"),
            variable("VIEWERS_SERVER")));
    command.addAll(
        List.of(
            "--spring.profiles.active=viewers",
            "--logging.level.root=warn",
            "--spring.main.banner-mode=off",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--server.tomcat.max-connections=12000",
            "--talma.store.enabled=false",
            "--talma.cluster.lease=20s")); // longer than the full collections that measure the heap
    command.addAll(List.of(properties));
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    BufferedReader output = process.inputReader(UTF_8);
    port = readPort(output);
    Thread _ =
        Thread.ofPlatform().daemon().start(() -> output.lines().forEach(System.err::println));
  }

  private static String variable(String name) {
    return Objects.requireNonNull(System.getenv(name), "start this row with ./talma bench viewers");
  }

  private static int readPort(BufferedReader output) throws IOException {
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith("port ")) {
        return Integer.parseInt(line.substring("port ".length()));
      }
      System.err.println(line);
    }
    throw new IOException("the server has ended before it was ready");
  }

  CompletableFuture<String> post(String path) {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .POST(HttpRequest.BodyPublishers.noBody());
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
        .thenApply(HttpResponse::body);
  }

  long heap() {
    return Long.parseLong(post("/heap").join());
  }

  long cpuNanos() {
    return process.info().totalCpuDuration().orElseThrow().toNanos();
  }

  @Override
  public void close() {
    http.shutdownNow();
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }
}
