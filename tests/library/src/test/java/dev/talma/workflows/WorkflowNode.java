package dev.talma.workflows;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.durable.ValueType;
import dev.talma.store.Stores;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.postgresql.ds.PGSimpleDataSource;

/// A node of a cluster in a process of its own. It prints each attempt of a step. It reads the
/// names of the workflows to start, and leaves the cluster at the line `leave`.
final class WorkflowNode implements AutoCloseable {
  static final int STEPS = 5;
  static final int AT_ONCE = 10;
  static final int PER_SECOND = 25;

  private static final Limit CALLS =
      Limit.of("calls").withMaxRunning(AT_ONCE).withRate(PER_SECOND, Duration.ofSeconds(1));

  sealed interface Till {
    record Add() implements Till, Request<Till, Integer> {}

    record Read() implements Till, Request<Till, Integer> {}
  }

  static final ActorType<Till> TILL =
      ActorType.of("till", Till.class, WorkflowNode::till).withState(Integer.class).durable();

  /// The result has the token of each stored attempt.
  static final WorkflowType<String, List<String>> JOB =
      WorkflowType.resilient(
              "job", ValueType.of(String.class), ValueType.listOf(String.class), WorkflowNode::job)
          .withMaxRunning(8);

  private final Process process;
  private final Thread reader;
  private final CompletableFuture<Done> ready = new CompletableFuture<>();

  /// An attempt of a step.
  ///
  /// @param token differs for each attempt
  /// @param storedBefore how many steps of the workflow the store had at the beginning of the
  ///   attempt
  record Attempt(String workflow, int step, String key, String token, int storedBefore) {}

  WorkflowNode(String database, List<Integer> ports, int index, Consumer<Attempt> attempts)
      throws IOException {
    process =
        JavaProcess.start(
            WorkflowNode.class,
            ProcessBuilder.Redirect.INHERIT,
            Stream.concat(Stream.of(database, ports.get(index)), ports.stream())
                .map(String::valueOf)
                .toArray(String[]::new));
    reader =
        Thread.ofPlatform()
            .start(() -> process.inputReader().lines().forEach(line -> read(line, attempts)));
  }

  private void read(String line, Consumer<Attempt> attempts) {
    String[] words = line.split(" ", -1);
    if (words[0].equals("attempt") && line.endsWith(" .")) { // a kill can cut a line off
      attempts.accept(
          new Attempt(
              words[1],
              Integer.parseInt(words[2]),
              words[3],
              words[4],
              Integer.parseInt(words[5])));
    } else if (line.equals("ready")) {
      ready.complete(Done.DONE);
    } else {
      System.out.println(line);
    }
  }

  void awaitReady() {
    Await.until("the node is ready", Duration.ofMinutes(2), ready::isDone);
  }

  void tell(String line) throws IOException {
    process.outputWriter().append(line).append('\n').flush();
  }

  void leave() throws IOException {
    tell("leave");
    Await.until("the node has left", Duration.ofMinutes(2), () -> !process.isAlive());
    close();
  }

  /// Kills the process at once, so that it cannot clean up.
  @Override
  public void close() {
    process.toHandle().destroyForcibly(); // keeps its output readable
    process.onExit().join();
    try {
      reader.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  // --- in the process

  private static Actor<Till> till() {
    return Actor.<Till, Integer>stateful(
        () -> 0,
        (count, message, ctx) ->
            switch (message) {
              case Till.Add add -> {
                ctx.reply(add, count + 1);
                yield count + 1;
              }
              case Till.Read read -> {
                ctx.reply(read, count);
                yield count;
              }
            });
  }

  /// A workflow with the name `call PORT ID` calls a [SlowSupplier] twice.
  private static List<String> job(String input, Workflow flow) {
    if (input.startsWith("call ")) {
      Workflow.Step<String> call =
          _ -> SlowSupplier.call(Integer.parseInt(input.split(" ", -1)[1]));
      var parallel = flow.async("beside", String.class, call, StepOptions.limit(CALLS));
      return List.of(
          flow.step("call", String.class, call, StepOptions.limit(CALLS)), parallel.get());
    }
    List<String> tokens = new ArrayList<>();
    for (int i = 0; i < STEPS; i++) {
      int step = i;
      tokens.add(flow.step("step", String.class, Retry.forever(), key -> attempt(flow, step, key)));
      if (step == 2) {
        flow.ask("count", TILL, "till", new Till.Add());
        flow.sleep("pause", Duration.ofMillis(100));
      }
    }
    return tokens;
  }

  private static String attempt(Workflow flow, int step, String key) {
    Store store = flow.system().settings().store().orElseThrow();
    long stored =
        store.entries(new ActorId("job", flow.name()), 0, 100).stream()
            .filter(entry -> entry.tag().startsWith("STEP "))
            .count();
    String token = UUID.randomUUID().toString();
    System.out.println("attempt %s %d %s %s %d .".formatted(flow.name(), step, key, token, stored));
    CompletableFuture.runAsync(
            () -> {}, CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS))
        .join(); // the time of a call to another service
    return token;
  }

  static Store open(String database) {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(database);
    return Stores.postgres(source);
  }

  /// Runs a node until its input ends.
  ///
  /// @param args the URL of the database, the port of this node, and the ports of all nodes
  public static void main(String... args) throws InterruptedException {
    Cluster node =
        Cluster.join(settings ->
            settings
                .withNode("node-" + args[1])
                .withBind("127.0.0.1", Integer.parseInt(args[1]))
                .withSeeds(
                    Stream.of(args).skip(2).map(port -> "127.0.0.1:" + port).toArray(String[]::new))
                .withTiming(Timing.local())
                .withTypes(JOB.actors(), CALLS.actors(), TILL)
                .withSystem(system -> system.withStore(open(args[0]))));
    if (node.awaitReady(Duration.ofMinutes(2))) {
      System.out.println("ready");
    }
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      if (line.equals("leave")) {
        node.close();
        break;
      }
      String name = line;
      Thread.startVirtualThread(() -> start(node, name));
    }
    Runtime.getRuntime().halt(0);
  }

  private static void start(Cluster node, String name) {
    while (!node.isTerminated()) {
      try {
        JOB.on(node, name).start(name);
        return;
      } catch (TalmaException _) {
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      }
    }
  }
}
