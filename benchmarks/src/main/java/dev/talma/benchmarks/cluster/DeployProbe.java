package dev.talma.benchmarks.cluster;

import dev.talma.cluster.Cluster;
import dev.talma.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Replaces both replicas of a service, one after the other, under a steady load. Each replica is a
/// process, and this process is a client of their cluster. As in Kubernetes, a new replica starts
/// first, and an old one closes when the new one is ready.
///
/// Each second has 20 orders of three short steps and 20 asks of durable actors. Every other second has
/// an export with one step of 60 s. Requests come on time, whether or not the earlier ones have ended.
public final class DeployProbe {
  private static final Duration TICK = Duration.ofMillis(50);
  private static final int TICKS_FOR_EXPORT = 40;
  private static final int ACTORS = 200;
  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final Duration BETWEEN_REPLICAS = Duration.ofSeconds(10);

  /// The default timeout of an ask, which the orders get, too.
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final String database;
  private final List<Process> replicas = new ArrayList<>();
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
  private final Queue<Double> millis = new ConcurrentLinkedQueue<>();
  private final AtomicInteger failed = new AtomicInteger();
  private volatile boolean isDeploying;
  private volatile boolean isOver;

  private DeployProbe(String database) {
    this.database = database;
  }

  /// Runs the measurement.
  ///
  /// @param args are ignored
  public static void main(String... args) throws Exception {
    try (PostgresServer server = PostgresServer.start()) {
      var probe = new DeployProbe(server.url());
      try {
        probe.run();
      } finally {
        probe.replicas.forEach(Process::destroyForcibly);
      }
    }
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private void run() throws IOException, InterruptedException {
    List<Process> old = List.of(start(), start());
    Cluster client = Cluster.join(s -> DeployReplica.settings(s, "client", database).withClient());
    if (!client.awaitMembers(2, BenchNode.PATIENCE)) {
      throw new IllegalStateException("The client does not see both replicas");
    }
    Thread load = Thread.ofPlatform().start(() -> offer(client));
    Thread.sleep(WARM_UP);
    isDeploying = true;
    for (Process each : old) {
      Process _ = start();
      each.getOutputStream().close();
      Thread.sleep(BETWEEN_REPLICAS);
    }
    for (Process each : old) {
      if (each.waitFor() != 0) {
        throw new IllegalStateException("A replica has not closed in order");
      }
    }
    Thread.sleep(TIMEOUT);
    isOver = true;
    load.join();

    double[] sorted = millis.stream().mapToDouble(it -> it).sorted().toArray();
    System.out.println("sample requests " + sorted.length);
    System.out.println("sample failed " + failed);
    System.out.println(
        "sample repeated " + attempts.values().stream().filter(it -> it > 1).count());
    System.out.println("sample median " + sorted[sorted.length / 2]);
    System.out.println("sample p99 " + sorted[sorted.length * 99 / 100]);
    System.out.println("sample slowest " + sorted[sorted.length - 1]);
  }

  /// {@return a new replica, as soon as it is ready}
  private Process start() throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                DeployReplica.class.getName(),
                "replica-" + replicas.size(),
                database)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    replicas.add(process);
    var isReady = new CompletableFuture<Boolean>();
    Thread _ =
        Thread.ofPlatform()
            .start(() -> {
              process.inputReader().lines().forEach(line -> read(line, isReady));
              isReady.complete(false);
            });
    if (!isReady.join()) {
      throw new IOException("A replica has not started");
    }
    return process;
  }

  private void read(String line, CompletableFuture<Boolean> isReady) {
    if (line.equals("ready")) {
      isReady.complete(true);
    } else if (line.startsWith("ran ")) {
      attempts.merge(line, 1, Integer::sum);
    }
  }

  /// Returns when all requests have ended, the exports included.
  private void offer(Cluster client) {
    long begin = System.nanoTime();
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int tick = 0; !isOver; tick++) {
        long due = begin + tick * TICK.toNanos();
        TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        var order = DeployReplica.ORDER.on(client, "order-" + tick);
        var counter = client.actor(BenchNode.COUNTER, "counter-" + tick % ACTORS);
        callers.execute(() -> timed(due, () -> order.start("tea").result(TIMEOUT)));
        callers.execute(() -> timed(due, () -> counter.ask(new BenchNode.Visit())));
        if (tick % TICKS_FOR_EXPORT == 0) {
          var export = DeployReplica.EXPORT.on(client, "export-" + tick);
          Duration enough = DeployReplica.LONG_STEP.multipliedBy(3);
          callers.execute(() -> counted(() -> export.start("all").result(enough)));
        }
      }
    } catch (InterruptedException interrupt) {
      throw new IllegalStateException(interrupt);
    }
  }

  private void timed(long due, Runnable request) {
    boolean counts = isDeploying;
    counted(request);
    if (counts) {
      millis.add((System.nanoTime() - due) / 1e6);
    }
  }

  private void counted(Runnable request) {
    try {
      request.run();
    } catch (RuntimeException failure) {
      failed.incrementAndGet();
      System.err.println("A request has failed: " + failure);
    }
  }
}
