package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.postgres.FreePort;
import dev.talma.postgres.PostgresServer;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowNode.Attempt;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs workflows in real processes on PostgreSQL. `./talma soak` runs 1,000 of them, on three
/// nodes.
@Tag("long")
@Timeout(value = 1, unit = TimeUnit.HOURS) // each wait has a limit of its own
class KilledNodesTest {
  private static final boolean IS_FULL = Integer.getInteger("talma.rounds", 1) > 1;
  private static final int WORKFLOWS = IS_FULL ? 1_000 : 60;
  private static final int NODES = IS_FULL ? 3 : 2;
  private static final int KILLS = IS_FULL ? 4 : 1;
  private static final int RESTARTS = IS_FULL ? NODES : 1;
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final List<Attempt> attempts = Collections.synchronizedList(new ArrayList<>());
  private final List<Integer> ports = new ArrayList<>();
  private final List<WorkflowNode> nodes = new ArrayList<>();
  private final List<String> started = new ArrayList<>();

  @TempDir Path folder;

  @Test
  @Tag("WF-2")
  @Tag("WF-3")
  @Tag("WF-4")
  void allFinishThroughKillsRollingRestartAndOutage() throws IOException {
    try (PostgresServer database = TestPostgres.start();
        Store reader = WorkflowNode.open(database.url())) {
      while (ports.size() < NODES) {
        ports.add(FreePort.find());
      }
      try {
        for (int i = 0; i < NODES; i++) {
          nodes.add(new WorkflowNode(database.url(), ports, i, attempts::add));
        }
        nodes.forEach(WorkflowNode::awaitReady);
        int share = Math.ceilDiv(WORKFLOWS, KILLS + RESTARTS + 1);
        for (int i = 0; i < KILLS + RESTARTS; i++) {
          startMore(reader, share);
          int index = i % NODES;
          if (i < KILLS) {
            nodes.get(index).close();
          } else {
            nodes.get(index).leave();
          }
          nodes.set(index, new WorkflowNode(database.url(), ports, index, attempts::add));
          nodes.get(index).awaitReady();
        }
        startMore(reader, share);
        database.restartAfterKill();
        awaitStored(reader, WORKFLOWS, Phase.DONE);
      } finally {
        nodes.forEach(WorkflowNode::close);
      }
      check(database.url());
    }
  }

  @Test
  @Tag("WF-29")
  void limitHoldsWhileNodesAreKilledInTurn() throws IOException {
    try (PostgresServer database = TestPostgres.start();
        Store reader = WorkflowNode.open(database.url());
        var supplier = new SlowSupplier()) {
      ports.addAll(List.of(FreePort.find(), FreePort.find(), FreePort.find()));
      int kills = IS_FULL ? 3 : 1;
      try {
        for (int i = 0; i < 3; i++) {
          nodes.add(new WorkflowNode(database.url(), ports, i, attempts::add));
        }
        nodes.forEach(WorkflowNode::awaitReady);
        for (int i = 0; i < kills; i++) {
          int before = supplier.calls();
          for (int job = 0; job < 60; job++) {
            nodes.get(i).tell("call %d %d-%d".formatted(supplier.port(), i, job));
          }
          awaitStored(reader, 60 * (i + 1), Phase.RUNNING, Phase.WAITING, Phase.DONE);
          Await.until("calls run", PATIENCE, () -> supplier.calls() >= before + 30);
          nodes.get(i).close();
          nodes.set(i, new WorkflowNode(database.url(), ports, i, attempts::add));
          nodes.get(i).awaitReady();
        }
        awaitStored(reader, 60 * kills, Phase.DONE);
      } finally {
        nodes.forEach(WorkflowNode::close);
      }
      int inOneSecond = supplier.mostWithin(Duration.ofSeconds(1));
      System.out.printf(
          "%d calls, at most %d at once, and %d in a second%n",
          supplier.calls(), supplier.mostAtOnce(), inOneSecond);
      assertEquals(WorkflowNode.AT_ONCE, supplier.mostAtOnce());
      // A call may arrive in a later second than its permit, but only while it holds that permit.
      assertTrue(
          inOneSecond <= WorkflowNode.PER_SECOND + WorkflowNode.AT_ONCE,
          () -> inOneSecond + " calls");
    }
  }

  /// Returns when the workflows are stored, and some of them are in the middle of their steps.
  private void startMore(Store reader, int count) throws IOException {
    int before = attempts.size();
    for (int i = 0; i < count && started.size() < WORKFLOWS; i++) {
      started.add("job-" + started.size());
      nodes.get(i % NODES).tell(started.getLast());
    }
    awaitStored(reader, started.size(), Phase.RUNNING, Phase.WAITING, Phase.DONE);
    Await.until("steps run", PATIENCE, () -> attempts.size() >= before + count / 2);
  }

  private static void awaitStored(Store reader, int count, Phase... phases) {
    Await.untilPasses(
        PATIENCE,
        () -> {
          Set<String> names = new HashSet<>();
          try {
            for (Phase phase : phases) {
              names.addAll(reader.labelled("job", phase.name(), "", WORKFLOWS));
            }
          } catch (StoreException outage) {
            throw new AssertionError(outage);
          }
          assertEquals(count, names.size());
        });
  }

  private void check(String database) {
    assertEquals(
        List.of(),
        attempts.stream().filter(each -> each.storedBefore() != each.step()).toList(),
        "attempts of a stored step, or before the commit of the step before it");
    Map<String, List<Attempt>> byStep =
        attempts.stream()
            .collect(Collectors.groupingBy(each -> each.workflow() + " " + each.step()));
    try (var system =
        ActorSystem.create(
            "check", s -> s.withStore(WorkflowNode.open(database)).withAskTimeout(PATIENCE))) {
      for (String name : started) {
        List<String> tokens = WorkflowNode.JOB.on(system, name).result(PATIENCE);
        for (int step = 0; step < WorkflowNode.STEPS; step++) {
          List<Attempt> ofStep = byStep.get(name + " " + step);
          assertEquals(1, ofStep.stream().map(Attempt::key).distinct().count(), ofStep::toString);
          assertTrue(ofStep.stream().map(Attempt::token).toList().contains(tokens.get(step)));
        }
      }
      assertEquals(
          WORKFLOWS, system.actor(WorkflowNode.TILL, "till").ask(new WorkflowNode.Till.Read()));
    }
    System.out.printf(
        "%d workflows: %d attempts of %d steps%n", WORKFLOWS, attempts.size(), byStep.size());
  }

  @Test
  @Tag("WF-2")
  void checkoutIsKilledHalfwayAndFinishesAtItsNextRun() throws Exception {
    assertEquals(
        List.of("POST /charge: 503", "POST /charge: 200", "POST /ship: 200"),
        callsOfCheckout("The process is killed"));
    assertEquals(
        List.of("POST /ship: 200, a repeat of a known key", "POST /mail: 200"),
        callsOfCheckout("order-1 is done"));
  }

  @Test
  @Tag("WF-28")
  void agentIsKilledHalfwayAndRepeatsNoCall() throws Exception {
    assertEquals(5, callsOf("agent-loop", "(model|tool).*", "The process is killed").size());
    assertEquals(
        List.of(
            "tool book: flight and room are booked", "model: answer: flight and room are booked"),
        callsOf("agent-loop", "(model|tool).*", "The agent is done"));
  }

  private List<String> callsOfCheckout(String end) throws Exception {
    return callsOf("checkout", "POST.*", end);
  }

  private List<String> callsOf(String example, String call, String end) throws Exception {
    Process process =
        JavaProcess.start(
            Class.forName("dev.talma.examples.Main"),
            ProcessBuilder.Redirect.INHERIT,
            example,
            folder.resolve("example.db").toString());
    List<String> lines = process.inputReader().lines().map(String::strip).toList();
    assertEquals(0, process.waitFor());
    WorkflowTestBase.assertContains(end, lines.getLast());
    return lines.stream().filter(line -> line.matches(call)).toList();
  }
}
