package dev.talma.sample;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpServer;
import dev.talma.postgres.FreePort;
import dev.talma.postgres.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs two instances of the service under load, kills and replaces each of them, and checks what
/// is left. With `--serve`, runs one instance until Ctrl-C. `./talma sample` starts this program.
final class Trial {
  private static final List<String> DEVICES =
      IntStream.rangeClosed(1, 10).mapToObj("device %d"::formatted).toList();

  /// These devices send their last reading directly before the crash.
  private static final List<String> SILENT = DEVICES.subList(0, 5);

  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final long begin = System.nanoTime();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Path logs = Files.createTempDirectory("talma-sample");

  /// The instances that get requests, as a load balancer would know them.
  private final List<Instance> running = new CopyOnWriteArrayList<>();

  private final List<Instance> started = new ArrayList<>();
  private final Set<String> tracedInstances = ConcurrentHashMap.newKeySet();
  private final HttpServer collector =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  /// The number of confirmed readings of each device.
  private final Map<String, Integer> confirmed = new ConcurrentHashMap<>();

  /// The number of readings in the last event of each live stream.
  private final Map<String, Integer> shown = new ConcurrentHashMap<>();

  /// The instances whose live stream has shown an alert.
  private final Set<Instance> alerted = ConcurrentHashMap.newKeySet();

  private boolean failed;

  private Trial() throws IOException {}

  static void main(String[] args) {
    boolean serve = List.of(args).contains("--serve");
    boolean failed = true;
    try (PostgresServer database = PostgresServer.start()) {
      failed = serve ? new Trial().serve(database.url()) : new Trial().run(database.url());
    } catch (Exception e) {
      IO.println("FAIL   " + e);
    }
    System.exit(failed ? 1 : 0); // also ends the instances
  }

  /// Runs one instance, and shows its log. {@return true, because the instance has ended by itself}
  private boolean serve(String database) throws Exception {
    collectTraces();
    Files.delete(logs);
    var instance = new Instance(database);
    instance.command.redirectOutput(ProcessBuilder.Redirect.PIPE);
    instance.command.command().add("--talma.observer.control=true");
    instance.start();
    var observer = new CompletableFuture<String>();
    Thread.startVirtualThread(() -> showLog(instance, observer));
    instance.awaitReady();
    IO.println(
        """

        The service runs until Ctrl-C. Its database is new, and is deleted at the end.

          open the page    %1$s
          send a reading   curl -H "Idempotency-Key: $(date)" --json '{"celsius": 21.5}' %2$s/readings
          read the status  curl %2$s
          place an order   curl -X PUT %3$s
          observe it all   %4$s
        """
            .formatted(
                instance.uri("/?device=door"),
                instance.uri("/devices/door"),
                instance.uri("/customers/ann/orders/lamp"),
                observer.get(1, TimeUnit.MINUTES)));
    int _ = instance.process.waitFor();
    return true;
  }

  /// Copies the log of an instance to the terminal, and finds the address of its observer there.
  private static void showLog(Instance instance, CompletableFuture<String> observer) {
    Pattern address = Pattern.compile("The observer of .* is at (\\S+)");
    instance
        .process
        .inputReader()
        .lines()
        .forEach(line -> {
          IO.println(line);
          address.matcher(line).results().forEach(it -> observer.complete(it.group(1)));
        });
  }

  private boolean run(String database) throws Exception {
    collectTraces();
    var first = new Instance(database);
    var second = new Instance(database);
    say("two instances start, with a new PostgreSQL database");
    first.start();
    second.start();
    first.awaitReady();
    second.awaitReady();
    running.addAll(started);

    say(DEVICES.size() + " devices send readings, and each has a viewer");
    var crash = new CountDownLatch(1);
    var end = new CountDownLatch(1);
    var senders = new ArrayList<Thread>();
    for (String device : DEVICES) {
      Thread.startVirtualThread(() -> watch(device));
      CountDownLatch until = SILENT.contains(device) ? crash : end;
      senders.add(Thread.startVirtualThread(() -> report(device, until)));
    }
    await("readings of all devices", () -> shown.size() == DEVICES.size());
    end.await(4, TimeUnit.SECONDS); // some load before the crash
    checkRejections();

    crash.countDown();
    for (int i = 0; i < SILENT.size(); i++) {
      senders.get(i).join();
    }
    say(SILENT.size() + " devices fall silent");
    Instance third = replace(first, database);
    Instance fourth = replace(second, database);
    Thread.startVirtualThread(() -> watchAlerts(third));
    Thread.startVirtualThread(() -> watchAlerts(fourth));
    var install =
        HttpRequest.newBuilder(third.uri("/rooms/hall/lamp"))
            .PUT(HttpRequest.BodyPublishers.noBody());
    int installed = http.send(install.build(), BodyHandlers.discarding()).statusCode();
    end.await(3, TimeUnit.SECONDS); // some load after the replacement
    end.countDown();
    for (Thread sender : senders) {
      sender.join();
    }
    say("the other devices fall silent, too");
    await("an alert for each device", () -> alertsOf(third).size() == DEVICES.size());

    int readings = confirmed.values().stream().mapToInt(Integer::intValue).sum();
    check(
        "all %d confirmed readings are there, and each counts once".formatted(readings),
        DEVICES.stream().allMatch(device -> readingsOf(fourth, device) == confirmed.get(device)));
    check("each live stream went on, up to the last reading", shown.equals(confirmed));
    await("alerts in both live streams", () -> alerted.size() == 2);
    await(
        "a list of all silent devices",
        () -> JSON.readTree(fourth.get("/silent-devices")).size() == DEVICES.size() + 1);
    check(
        "the device that a transaction has installed is listed, and is silent",
        installed == 200 && fourth.get("/devices?after=k").equals("[\"lamp\"]"));
    for (Instance instance : running) {
      check(
          instance.name + " has metrics of its actors",
          instance.get("/actuator/prometheus").contains("talma_messages_handled_total"));
    }
    check("one trace has spans of several instances", tracedInstances.size() >= 2);
    JsonNode alerts = JSON.readTree(third.get("/alerts"));
    check(
        "%d alerts: one for each silence".formatted(alerts.get("total").asInt()),
        new HashSet<>(alerts.get("latest").valueStream().toList()).size()
            == alerts.get("total").asInt());

    running.forEach(Instance::kill);
    collector.stop(0);
    if (failed) {
      say("the logs of the instances are in " + logs);
    } else {
      deleteLogs();
    }
    return failed;
  }

  /// One of the two instances does not run the device, and the second request gets the stored answer.
  private void checkRejections() throws IOException, InterruptedException {
    List<Integer> statuses = new ArrayList<>();
    for (Instance first : running) {
      for (Instance instance : List.of(first, running.getFirst(), running.getLast())) {
        statuses.add(instance.acknowledge("attic", first.name));
        statuses.add(instance.acknowledge(DEVICES.getLast(), first.name));
      }
    }
    check(
        "each instance answers 404 and 409 from thrown exceptions, also for a repeated request",
        statuses.equals(
            Collections.nCopies(6, List.of(404, 409)).stream().flatMap(List::stream).toList()));
    for (Instance instance : running) {
      check(
          instance.name + " has logged no error",
          !Files.readString(instance.log).contains(" ERROR "));
    }
  }

  /// Kills an instance, waits until the other one serves all devices alone, and starts a new one
  /// with another name and other ports.
  private Instance replace(Instance old, String database) throws IOException {
    running.remove(old);
    old.kill();
    say(old.name + " is killed");
    Instance survivor = running.getFirst();
    await(
        survivor.name + " serves all devices",
        () ->
            DEVICES.stream()
                .allMatch(device -> survivor.get(path(device)).contains("\"readings\"")));
    say(survivor.name + " serves all devices alone");
    var next = new Instance(database);
    next.start();
    next.awaitReady();
    running.add(next);
    say(next.name + " has replaced " + old.name);
    return next;
  }

  private Instance any(int choice) {
    List<Instance> now = List.copyOf(running);
    return now.get(choice % now.size());
  }

  /// Sends readings until the latch opens. Repeats each request until an instance confirms it, and
  /// sends every tenth request once more.
  private void report(String device, CountDownLatch until) {
    try {
      for (int i = 1; !until.await(200, TimeUnit.MILLISECONDS); i++) {
        for (int attempt = i; !any(attempt).report(device, i); attempt++) {
          pause();
        }
        if (i % 10 == 0) {
          boolean _ = any(0).report(device, i);
        }
        confirmed.put(device, i);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Reads the live stream of a device, as a browser does. It connects again only when its instance
  /// is gone, so a stream has to go on when its device moves.
  private void watch(String device) {
    for (Instance instance = running.getLast(); ; instance = running.getLast()) {
      watch(instance, device);
      if (running.contains(instance)) {
        return;
      }
    }
  }

  private void watch(Instance instance, String device) {
    readLive(instance, path(device), status -> shown.put(device, status.get("readings").asInt()));
  }

  private void watchAlerts(Instance instance) {
    readLive(instance, "/alerts", _ -> alerted.add(instance));
  }

  private void readLive(Instance instance, String path, Consumer<JsonNode> reader) {
    var request = HttpRequest.newBuilder(instance.uri(path + "/live")).build();
    try (Stream<String> lines = http.send(request, BodyHandlers.ofLines()).body()) {
      lines
          .filter(line -> line.startsWith("data:"))
          .map(line -> JSON.readTree(line.substring("data:".length())))
          .forEach(reader);
    } catch (IOException | InterruptedException | RuntimeException e) {
      // the checks of the streams notice that events are missing
    }
  }

  private static String path(String device) {
    return "/devices/" + device.replace(" ", "%20");
  }

  private int readingsOf(Instance instance, String device) {
    return JSON.readTree(instance.get(path(device))).get("readings").asInt();
  }

  /// {@return the devices whose last reading has caused an alert}
  private Set<String> alertsOf(Instance instance) {
    Set<String> silent = new HashSet<>();
    for (JsonNode alert : JSON.readTree(instance.get("/alerts")).get("latest")) {
      String device = alert.get("device").asString();
      JsonNode last = JSON.readTree(instance.get(path(device))).get("last");
      if (last.get("at").equals(alert.get("silentSince"))) {
        silent.add(device);
      }
    }
    return silent;
  }

  /// Takes the place of a collector for traces. Each instance sends its spans to a path of its own.
  private void collectTraces() {
    String id = new String(HexFormat.of().parseHex(TRACE), ISO_8859_1);
    collector.createContext(
        "/",
        exchange -> {
          if (new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1).contains(id)) {
            tracedInstances.add(exchange.getRequestURI().getPath());
          }
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
  }

  private void say(String text) {
    IO.println("%3d s  %s".formatted((System.nanoTime() - begin) / 1_000_000_000, text));
  }

  private void check(String what, boolean holds) {
    IO.println((holds ? "ok     " : "FAIL   ") + what);
    failed |= !holds;
  }

  /// Waits up to five minutes, because a busy machine starts the service slowly.
  private void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofMinutes(5).toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("waited too long: %s. See %s".formatted(what, logs));
      }
      pause();
    }
  }

  private static void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
  }

  private void deleteLogs() throws IOException {
    for (Instance instance : started) {
      Files.delete(instance.log);
    }
    Files.delete(logs);
  }

  /// An instance of the service, in a process of its own.
  private final class Instance {
    private final String name;
    private final int port = FreePort.find();
    private final Path log;
    private final ProcessBuilder command;
    private Process process;

    Instance(String database) throws IOException {
      started.add(this);
      this.name = "instance-" + started.size();
      this.command =
          new ProcessBuilder(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx256m",
              "-XX:TieredStopAtLevel=1", // starts sooner
              "--enable-native-access=ALL-UNNAMED",
              "-cp",
              System.getProperty("java.class.path"),
              "dev.talma.sample.SampleApplication",
              "--server.address=127.0.0.1",
              "--server.port=" + port,
              "--spring.datasource.url=" + database,
              "--sample.patience=10s",
              "--talma.cluster.node=" + name,
              "--talma.cluster.lease=5s", // this machine may be busy
              "--management.opentelemetry.tracing.export.schedule-delay=1s",
              "--management.opentelemetry.tracing.export.otlp.endpoint=http://127.0.0.1:%d/%s"
                  .formatted(collector.getAddress().getPort(), name));
      this.log = logs.resolve(name);
      command
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
      Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
    }

    void start() throws IOException {
      process = command.start();
    }

    /// Ends the process as `kill -9` does.
    void kill() {
      if (process != null) {
        process.destroyForcibly().onExit().join();
      }
    }

    void awaitReady() {
      await(
          name + " is ready",
          () -> {
            if (!process.isAlive()) {
              throw new IllegalStateException(
                  name + " has ended." + (Files.exists(log) ? " See " + log : ""));
            }
            return get("/actuator/health/readiness").contains("\"UP\"");
          });
    }

    URI uri(String path) {
      return URI.create("http://127.0.0.1:" + port + path);
    }

    /// {@return the body of the response; the text of the exception if there is none}
    String get(String path) {
      try {
        var request = HttpRequest.newBuilder(uri(path)).timeout(Duration.ofSeconds(10)).build();
        return http.send(request, BodyHandlers.ofString()).body();
      } catch (IOException | InterruptedException e) {
        return e.toString();
      }
    }

    /// {@return the status of the response}
    int acknowledge(String device, String key) throws IOException, InterruptedException {
      var request =
          HttpRequest.newBuilder(uri(path(device) + "/acknowledgements"))
              .header("Idempotency-Key", key)
              .POST(HttpRequest.BodyPublishers.noBody());
      return http.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    /// {@return whether the instance has confirmed the reading}
    boolean report(String device, int number) {
      var request =
          HttpRequest.newBuilder(uri(path(device) + "/readings"))
              .timeout(Duration.ofSeconds(10))
              .header("Content-Type", "application/json")
              .header("Idempotency-Key", "reading " + number)
              .header("traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01")
              .POST(HttpRequest.BodyPublishers.ofString("{\"celsius\": 21.5}"))
              .build();
      try {
        return http.send(request, BodyHandlers.discarding()).statusCode() == 200;
      } catch (IOException | InterruptedException e) {
        return false;
      }
    }
  }
}
