package dev.talma.benchmarks.cluster;

import dev.talma.cluster.Cluster;
import dev.talma.postgres.PostgresServer;
import dev.talma.store.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.postgresql.ds.PGSimpleDataSource;

/// Measures how long durable actors without workflows pause when another process joins and leaves. That
/// process does so three times. The first time is that of a deploy. The last time is the baseline,
/// because the JVM is warm then.
public final class ActorDeployProbe {
  private static final int ACTORS = 40;
  private static final Duration TICK = Duration.ofMillis(5);
  private static final Duration SETTLING = Duration.ofSeconds(2);

  private final AtomicLong slowest = new AtomicLong();
  private final AtomicInteger asks = new AtomicInteger();
  private final AtomicInteger failed = new AtomicInteger();

  private ActorDeployProbe() {}

  /// Runs the measurement.
  ///
  /// @param args are ignored
  public static void main(String... args) throws Exception {
    try (PostgresServer server = PostgresServer.start()) {
      new ActorDeployProbe().run(server.url());
    }
  }

  private void run(String database) throws IOException, InterruptedException {
    try (Cluster node = join("staying", database);
        var callers = Executors.newVirtualThreadPerTaskExecutor();
        var clock = Executors.newSingleThreadScheduledExecutor()) {
      var _ =
          clock.scheduleAtFixedRate(
              () -> callers.execute(() -> ask(node)), 0, TICK.toNanos(), TimeUnit.NANOSECONDS);
      try (var _ = join("earlier", database)) { // so that only the new process is cold
        Thread.sleep(SETTLING);
      }
      Process replica =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Xmx256m",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Replica.class.getName(),
                  database)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      try {
        for (String round : new String[] {"cold", "second", "warm"}) {
          measure(replica, round + "-join");
          measure(replica, round + "-leave");
        }
      } finally {
        replica.destroyForcibly().waitFor();
      }
    }
    System.out.println("sample failed " + failed);
  }

  private void measure(Process replica, String step) throws IOException, InterruptedException {
    slowest.set(0);
    long begin = System.nanoTime();
    replica.getOutputStream().write('\n');
    replica.getOutputStream().flush();
    if (replica.inputReader().lines().noneMatch("done"::equals)) {
      throw new IOException("The replica has ended");
    }
    System.out.println("sample " + step + "-time " + (System.nanoTime() - begin) / 1e6);
    Thread.sleep(SETTLING);
    System.out.println("sample " + step + "-ask " + slowest.get() / 1e6);
  }

  private void ask(Cluster node) {
    long begin = System.nanoTime();
    try {
      var _ =
          node.actor(BenchNode.COUNTER, "counter-" + asks.incrementAndGet() % ACTORS)
              .ask(new BenchNode.Visit());
    } catch (RuntimeException failure) {
      failed.incrementAndGet();
      System.err.println("An ask has failed: " + failure);
    }
    slowest.accumulateAndGet(System.nanoTime() - begin, Math::max);
  }

  private static Cluster join(String name, String database) throws InterruptedException {
    var source = new PGSimpleDataSource();
    source.setUrl(database);
    Cluster node =
        Cluster.join(c ->
            c.withNode(name)
                .withPostgres(source)
                .withSystem(s -> s.withStore(Stores.postgres(source)))
                .withTypes(BenchNode.COUNTER));
    if (!node.awaitReady(BenchNode.PATIENCE)) {
      node.close();
      throw new IllegalStateException(name + " has not joined");
    }
    return node;
  }

  /// Joins at one line of its input, and leaves at the next one. It prints `done` after each step.
  static final class Replica {
    private Replica() {}

    static void main(String[] args) throws IOException, InterruptedException {
      while (System.in.read() >= 0) {
        try (var _ = join("new", args[0])) {
          System.out.println("done");
          int _ = System.in.read();
        }
        System.out.println("done");
      }
    }
  }
}
