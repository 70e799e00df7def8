package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Store;
import dev.talma.store.RehearsalReport;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Rehearses changes of workflows, and then really starts them.
@ParameterizedClass
@ValueSource(strings = {"sqlite", "postgres"})
@Tag("long")
class RehearsedDeployTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final Limit OLD = Limit.of("old").withMaxRunning(0);
  private static final Limit NEW = Limit.of("new").withMaxRunning(2);

  @Parameter String database;
  private DataSource source;
  private Supplier<Store> store;

  @BeforeEach
  void create(@TempDir Path folder) throws SQLException {
    Path file = folder.resolve("shop.db");
    source = database.equals("sqlite") ? ReleasedDatabase.sqlite(file) : TestPostgres.newSchema();
    store = () -> database.equals("sqlite") ? Stores.sqlite(file) : Stores.postgres(source);
  }

  private ActorSystem open(ActorType<?>... types) {
    return ActorSystem.create(
        "shop", s -> s.withStore(store.get()).withTypes(types).withAskTimeout(PATIENCE));
  }

  private RehearsalReport rehearse(ActorType<?>... types) throws SQLException {
    return RehearsalTest.readOnly(source, types).withIgnored("old").run();
  }

  private static void assertOneBreak(String cause, RehearsalReport report) {
    assertEquals(
        List.of(1, 1), List.of(report.exitCode(), report.findings().size()), report::toString);
    assertTrue(report.findings().getFirst().cause().contains(cause), report::toString);
  }

  private static WorkflowType<String, String> type(Workflow.Body<String, String> body) {
    return WorkflowType.resilient("pay", String.class, String.class, body)
        .withStopTimeout(Duration.ofMillis(50));
  }

  private static void await(WorkflowType<?, ?> type, ActorSystem system, Phase phase, int count) {
    Await.until(
        count + " are " + phase, PATIENCE, () -> type.list(system, phase, "", 99).size() == count);
  }

  @Test
  void renamedStepThatHasBegunIsReportedAndStuck() throws SQLException {
    Set<String> keys = ConcurrentHashMap.newKeySet();
    var gate = Gate.closed("charge", PATIENCE);
    var before =
        type((input, flow) -> {
          if (input.equals("later")) {
            flow.run("check", _ -> {});
          }
          flow.run(
              "charge",
              key -> {
                keys.add(key);
                gate.pass();
              });
          return "paid";
        });
    var after =
        type((input, flow) -> {
          if (input.equals("later")) {
            flow.run("check", _ -> {});
          }
          flow.run("charge card", keys::add);
          return "paid";
        });
    try (var system = open(before.actors())) {
      before.on(system, "1").start("later");
      gate.awaitArrival();
      assertOneBreak("the step \"charge\", which may have begun,", rehearse(after.actors()));
      before.on(system, "2").start("first"); // only the shutdown stores the name of this step
      gate.awaitArrivals(2);
    }
    assertEquals(2, rehearse(after.actors()).findings().getFirst().count());
    assertEquals(0, rehearse(before.actors()).exitCode());
    try (var system = open(after.actors())) {
      await(after, system, Phase.STUCK, 2);
    }
    gate.open();
    try (var system = open(before.actors())) {
      List.of("1", "2").forEach(name -> before.on(system, name).retry());
      await(before, system, Phase.DONE, 2);
    }
    assertEquals(2, keys.size());
  }

  private static WorkflowType<String, String> limited(Limit limit, String place) {
    Workflow.Step<String> call = _ -> "called";
    return switch (place) {
      case "step" ->
          type((_, flow) -> flow.step("call", String.class, call, StepOptions.limit(limit)));
      case "parallel" ->
          type((_, flow) -> flow.async("call", String.class, call, StepOptions.limit(limit)).get());
      default -> type((_, flow) -> flow.step("call", String.class, call)).withLimit(_ -> limit);
    };
  }

  @Test
  void backlogOfRenamedLimitFindsTheNewOneWhichMustBeDeclared() throws SQLException {
    int done = 0;
    for (String place : List.of("step", "parallel", "workflow")) {
      var before = limited(OLD, place);
      try (var system = open(before.actors(), OLD.actors(), NEW.actors())) {
        List.of("a", "b", "c").forEach(name -> before.on(system, place + name).start("in"));
        await(before, system, Phase.WAITING, 3);
      }
      var after = limited(NEW, place);
      assertOneBreak(
          "no limit \"new\"",
          RehearsalTest.readOnly(source, after.actors()).withIgnored("old", "new").run());
      assertEquals(List.of(), rehearse(after.actors(), NEW.actors()).findings());
      try (var system = open(after.actors(), NEW.actors())) {
        done += 3;
        await(after, system, Phase.DONE, done);
      }
    }
  }

  @Test
  void reportIsTrueBesideLiveLoad() throws SQLException {
    var made = new AtomicInteger();
    Workflow.Body<String, String> steps =
        (_, flow) -> {
          flow.run("check", _ -> {});
          flow.all(
              flow.async("a", String.class, _ -> "a"), flow.async("b", String.class, _ -> "b"));
          flow.run("charge", _ -> made.incrementAndGet());
          return flow.receive(String.class);
        };
    var present = type(steps).withMessages(String.class);
    var changed =
        type((input, flow) -> flow.now() + steps.run(input, flow)).withMessages(String.class);
    var isOver = new AtomicBoolean();
    try (var system = open(present.actors())) {
      var load =
          CompletableFuture.runAsync(
              () -> {
                for (int i = 0; i < 5_000 && !isOver.get(); i++) {
                  var order = present.on(system, "o" + i).start("in");
                  if (i % 10 > 0) {
                    order.deliver("1", "end");
                  }
                }
              },
              Thread::startVirtualThread);
      try {
        Await.until("the load runs", PATIENCE, () -> made.get() > 10);
        for (int i = 0; i < 5; i++) {
          assertEquals(List.of(), rehearse(present.actors()).findings());
        }
        assertEquals(1, rehearse(changed.actors()).exitCode());
      } finally {
        isOver.set(true);
        load.join();
      }
    }
  }

  private static WorkflowType<String, String> charging(StepOptions<Object> options) {
    return type((_, flow) -> {
      flow.run("charge", _ -> {}, options);
      flow.sleep("delivery", Duration.ofDays(1));
      return "paid";
    });
  }

  @Test
  void lostUndoIsReportedUnlessTheStepIsNeverUndone() throws SQLException {
    var before = charging(StepOptions.undo((_, _) -> {}));
    try (var system = open(before.actors())) {
      before.on(system, "1").start("in");
      await(before, system, Phase.WAITING, 1);
    }
    assertOneBreak(
        "has had an undo", rehearse(charging(StepOptions.retry(Retry.standard())).actors()));
    assertEquals(List.of(), rehearse(charging(StepOptions.neverUndone()).actors()).findings());
    assertEquals(List.of(), rehearse(before.actors()).findings());
  }

  @Test
  void shorterRetentionIsWarningWithItsCount() throws SQLException {
    var kept = type((input, _) -> input);
    try (var system = open(kept.actors())) {
      List.of("1", "2", "3").forEach(name -> kept.on(system, name).start("in").result(PATIENCE));
    }
    assertEquals(List.of(), rehearse(kept.actors()).findings());
    RehearsalReport report = rehearse(kept.withRetention(Duration.ofNanos(1_000)).actors());
    assertEquals(0, report.exitCode());
    assertEquals(
        List.of("3 ended workflows"),
        report.findings().stream().map(it -> it.count() + " " + it.kind()).toList());
  }
}
