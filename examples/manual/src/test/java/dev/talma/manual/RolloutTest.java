package dev.talma.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.ClusterSettings;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import io.fabric8.kubernetes.api.model.Probe;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.postgresql.ds.PGSimpleDataSource;

/// Treats processes of the manual's skeleton as Kubernetes treats the pods of the manual's manifest.
/// Rounds of requests stand for the waits of the manifest.
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class RolloutTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final int NAMES = 20;
  private static final int EXIT_AFTER_SIGTERM = 143;

  private final Manifest manifest;
  private final PGSimpleDataSource database;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Process> processes = new ArrayList<>();
  private final List<Pod> endpoints = new CopyOnWriteArrayList<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private volatile boolean isOver;

  private record Pod(Process process, int port) {
    void sigterm() {
      process.toHandle().destroy();
    }
  }

  RolloutTest() throws IOException, SQLException {
    manifest = Manifest.parse(Manifest.text());
    database = TestPostgres.newDatabase("");
  }

  @AfterEach
  void endCallersAndPods() {
    isOver = true;
    processes.forEach(it -> it.destroyForcibly().onExit().join());
    callers.close();
    http.close();
  }

  @Test
  @Timeout(180)
  void rollingUpdateFailsNoRequestAndLosesNoState() throws Exception {
    int replicas = manifest.deployment().getSpec().getReplicas();
    var update = manifest.deployment().getSpec().getStrategy().getRollingUpdate();
    while (endpoints.size() < replicas) {
      endpoints.add(start());
    }
    List<Pod> old = List.copyOf(endpoints);
    Future<?> load = callers.submit(this::sendRounds);
    awaitWholeRound();

    // As in a Deployment, the next pod starts while the last one is still terminating.
    var remaining = new ArrayDeque<>(old);
    while (!remaining.isEmpty() || endpoints.size() < replicas) {
      if (!remaining.isEmpty()
          && endpoints.size() > replicas - update.getMaxUnavailable().getIntVal()) {
        terminate(remaining.remove());
      } else {
        assertTrue(
            endpoints.size() < replicas + update.getMaxSurge().getIntVal(),
            "no room for a new pod");
        endpoints.add(start());
      }
    }
    for (Pod each : old) {
      assertEquals(EXIT_AFTER_SIGTERM, each.process.waitFor());
    }
    awaitWholeRound();
    isOver = true;
    load.get();
    assertEquals(List.of(), failures);
  }

  @Test
  void waitingRequestBlocksNoProbeAndSurvivesSigterm() throws Exception {
    Pod pod = start();
    var slow = callers.submit(() -> send(pod, "POST", "/slow"));
    assertEquals("waiting", pod.process.inputReader().readLine());
    Probe liveness = manifest.container().getLivenessProbe();
    assertTrue(passes(pod, liveness));

    pod.sigterm();
    Await.untilPasses(
        PATIENCE,
        () -> assertThrows(IOException.class, () -> new Socket("localhost", pod.port).close()));
    try (var input = pod.process.outputWriter(UTF_8)) {
      input.write("ada\n");
    }
    assertEquals("1", slow.get().body());
    assertEquals(EXIT_AFTER_SIGTERM, pod.process.waitFor());
  }

  @Test
  @Timeout(180)
  void podThatStopsDuringAnOutageLosesNoState() throws Exception {
    Pod stays = start();
    Pod leaves = start();
    endpoints.addAll(List.of(stays, leaves));
    sendRound();

    String name = database.getDatabaseName();
    try (var admin = TestPostgres.newSchema().getConnection();
        var sql = admin.createStatement()) {
      sql.execute("alter database " + name + " allow_connections false");
      sql.execute(
          "select pg_terminate_backend(pid) from pg_stat_activity where datname = '" + name + "'");
      leaves.sigterm();
      // The outage lasts well beyond the leave timeout, at whose end a pod without states would
      // give up.
      Duration outage = ClusterSettings.defaults().leaveTimeout().plusSeconds(8);
      assertFalse(leaves.process.waitFor(outage), "the pod has not waited for the database");
      sql.execute("alter database " + name + " allow_connections true");
    }
    assertEquals(EXIT_AFTER_SIGTERM, leaves.process.waitFor());
    endpoints.remove(leaves);
    Await.until(
        "readiness", PATIENCE, () -> passes(stays, manifest.container().getReadinessProbe()));

    sendRound();
    assertEquals(List.of(), failures);
  }

  private Pod start() throws IOException {
    Process process =
        JavaProcess.start(
            Shop.class,
            ProcessBuilder.Redirect.INHERIT,
            "shop-" + processes.size(),
            database.getUrl());
    processes.add(process);
    var pod = new Pod(process, Integer.parseInt(process.inputReader().readLine()));
    Await.until("the start", PATIENCE, () -> passes(pod, manifest.container().getStartupProbe()));
    Await.until("readiness", PATIENCE, () -> passes(pod, manifest.container().getReadinessProbe()));
    return pod;
  }

  /// The load balancer hears of the termination late. Only the `preStop` hook delays the signal.
  private void terminate(Pod pod) {
    var lifecycle = manifest.container().getLifecycle();
    if (lifecycle == null || lifecycle.getPreStop() == null) {
      pod.sigterm();
    }
    awaitWholeRound();
    endpoints.remove(pod);
    awaitWholeRound();
    pod.sigterm();
  }

  private void awaitWholeRound() {
    int wanted = rounds.get() + 2;
    Await.until(
        "a round of requests", PATIENCE, () -> rounds.get() >= wanted || !failures.isEmpty());
    assertEquals(List.of(), failures);
  }

  private void sendRounds() {
    while (!isOver && failures.isEmpty()) {
      sendRound();
    }
  }

  /// Adds 1 to all counters at once, so each reply has to be the number of the round.
  private void sendRound() {
    int round = rounds.get() + 1;
    List<Pod> pods = List.copyOf(endpoints);
    try (var requests = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int name = 0; name < NAMES; name++) {
        Pod pod = pods.get((round + name) % pods.size());
        for (String path : List.of("/cart?" + name, "/wallet?" + name)) {
          requests.execute(() -> add(pod, path, round));
        }
      }
    }
    rounds.set(round);
  }

  private void add(Pod pod, String path, int expected) {
    try {
      // The client would silently repeat a GET.
      assertEquals(Integer.toString(expected), send(pod, "POST", path).body());
    } catch (IOException | InterruptedException | AssertionError failure) {
      failures.add(path + ": " + failure);
    }
  }

  private boolean passes(Pod pod, Probe probe) throws IOException, InterruptedException {
    return send(pod, "GET", probe.getHttpGet().getPath()).statusCode() == 200;
  }

  private HttpResponse<String> send(Pod pod, String method, String path)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + pod.port + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(PATIENCE);
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
