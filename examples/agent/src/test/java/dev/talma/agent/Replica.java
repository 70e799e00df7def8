package dev.talma.agent;

import dev.talma.postgres.FreePort;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The service in a process of its own. Its name is also its API key, so the provider knows who calls.
final class Replica {
  /// A busy machine starts a service slowly.
  static final Duration PATIENCE = Duration.ofMinutes(2);

  static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  final String name;
  final Process process;
  private final int port;
  private final Path log;

  Replica(String name, String database, String provider, Path logs) throws IOException {
    this.name = name;
    port = FreePort.find();
    log = logs.resolve(name + ".log");
    List<String> command =
        JavaProcess.command(
            System.getProperty("java.class.path"),
            AgentApplication.class,
            "--spring.profiles.active=replica",
            "--spring.datasource.url=" + database,
            "--server.port=" + port,
            "--talma.cluster.node=" + name,
            "--talma.cluster.lease=5s", // this machine may be busy
            "--agent.url=" + provider,
            "--agent.model=scripted",
            "--agent.key=" + name,
            "--agent.calls-per-second=50");
    command.removeIf(it -> it.startsWith("-Dlogback")); // the tests read the log of the shop
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  Replica awaitReady() {
    Await.until(name + " answers, see " + log, PATIENCE, () -> answers() || !process.isAlive());
    if (!process.isAlive()) {
      throw new AssertionError(String.join("\n", log()));
    }
    return this;
  }

  boolean answers() {
    return send(HttpRequest.newBuilder(uri("/"))) == 200;
  }

  /// Ends the process as `kill -9` does.
  void kill() {
    process.destroyForcibly().onExit().join();
  }

  URI uri(String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  /// {@return the status of the response; 0 without one}
  int put(String path, String body) {
    String type = path.endsWith("/approval") ? "application/json" : "text/plain";
    return send(
        HttpRequest.newBuilder(uri(path))
            .header("Content-Type", type)
            .PUT(BodyPublishers.ofString(body)));
  }

  static int send(HttpRequest.Builder request) {
    try {
      return HTTP.send(request.timeout(PATIENCE).build(), BodyHandlers.discarding()).statusCode();
    } catch (IOException _) {
      return 0;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  List<String> log() {
    try {
      return Files.readAllLines(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
