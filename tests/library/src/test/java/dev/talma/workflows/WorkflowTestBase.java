package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.Store;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.support.Rounds;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Promise;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;

/// The base of tests whose workflows run on virtual time, with a function that the test writes. A step
/// that has used up its attempts waits for an operator at once.
@Tag("rounds")
@Tag("rules")
@FirstSetupIsQuick
public abstract class WorkflowTestBase {
  public static final Duration LONG = Duration.ofDays(1_000);
  public static final Duration PATIENCE = Duration.ofSeconds(40);

  public record Approved(String by) {}

  public record Note(String text) {}

  public enum Setup {
    SQLITE,
    MEMORY_IN_CLUSTER,
    POSTGRES,
    POSTGRES_IN_CLUSTER
  }

  @Parameter Setup setup;
  @TempDir public Path folder;

  public final VirtualTime time = new VirtualTime();

  /// What the steps have done, in order.
  public final List<String> effects = new CopyOnWriteArrayList<>();

  public final List<ActorType<?>> otherTypes = new ArrayList<>();
  public volatile Workflow.Body<String, String> code = (input, _) -> input;
  public WorkflowType<String, String> type =
      WorkflowType.resilient(
              "job", String.class, String.class, (input, flow) -> code.run(input, flow))
          .withKeepTrying(Duration.ZERO)
          .withMessages(Approved.class, Note.class);
  public UnaryOperator<SystemSettings> settings = UnaryOperator.identity();
  public Supplier<Store> stores;
  public DevelopmentCluster cluster;
  private ActorSystem system;

  /// The deep tier adds `POSTGRES_IN_CLUSTER`. `.ci/run all` and a soak also add `POSTGRES`.
  public static Stream<Setup> setups() {
    return Rounds.setups(List.of(Setup.SQLITE, Setup.MEMORY_IN_CLUSTER), Setup.values());
  }

  /// For tests of decisions that no cluster changes.
  static Stream<Setup> oneSetup() {
    return Rounds.setups(List.of(Setup.SQLITE), Setup.values());
  }

  /// For tests that use PostgreSQL in each run.
  static Stream<Setup> eachStore() {
    return Rounds.setups(
        List.of(Setup.SQLITE, Setup.MEMORY_IN_CLUSTER, Setup.POSTGRES), Setup.values());
  }

  @BeforeEach
  void chooseStore() throws SQLException {
    switch (setup) {
      case SQLITE -> stores = () -> Stores.sqlite(folder.resolve("jobs.db"));
      case MEMORY_IN_CLUSTER -> {
        Store memory = new MemoryStore();
        stores = () -> memory;
      }
      case POSTGRES, POSTGRES_IN_CLUSTER -> {
        var source = TestPostgres.newSchema();
        stores = () -> Stores.postgres(source);
      }
    }
  }

  /// {@return the system, started at the first call}
  public ActorSystem system() {
    if (system == null) {
      ActorType<?>[] types =
          Stream.concat(Stream.of(type.actors()), otherTypes.stream()).toArray(ActorType<?>[]::new);
      UnaryOperator<SystemSettings> all =
          s -> settings.apply(s.withStore(stores.get()).withTimeSource(time).withAskTimeout(LONG));
      if (setup.name().endsWith("CLUSTER")) {
        cluster = DevelopmentCluster.start(1, node -> node.withTypes(types).withSystem(all));
        system = cluster.node(0);
      } else {
        system = ActorSystem.create("jobs", s -> all.apply(s).withTypes(types));
      }
    }
    return system;
  }

  /// Kills all actors, so that none stores anything more.
  @AfterEach
  public void crash() {
    if (system instanceof Cluster) {
      List.copyOf(cluster.nodes()).forEach(cluster::crash);
      cluster.close();
    } else if (system != null) {
      Thread.currentThread().interrupt();
      system.close();
      boolean _ = Thread.interrupted();
    }
    system = null;
  }

  /// Closes the system in order, and lets the stop timeouts of running steps pass.
  public void close() {
    ActorSystem closing = system();
    Thread _ = Thread.ofVirtual().start(closing::close);
    advanceUntil("the system has closed", closing::isTerminated);
    crash();
  }

  public ClockDriver clock() {
    return new ClockDriver(
        time, PATIENCE, () -> system instanceof Cluster ? cluster.nodes() : List.of());
  }

  public void advanceUntil(String what, BooleanSupplier condition) {
    clock().advanceUntil(ClockDriver.MAX_STEP, () -> assertTrue(condition.getAsBoolean(), what));
  }

  /// Waits until a move or a shutdown has told a running step to finish.
  public static void awaitStoppingStep(ActorSystem node) {
    Await.until(
        "a step is told to finish",
        PATIENCE,
        () ->
            node.snapshot().children().stream()
                .anyMatch(it -> it.path().contains("-run-") && it.state() == State.STOPPING));
  }

  public void crashAndRestart() {
    crash();
    ActorSystem _ = system();
  }

  public WorkflowHandle<String, String> job() {
    return job("1");
  }

  public WorkflowHandle<String, String> job(String name) {
    return type.on(system(), name);
  }

  public WorkflowHandle<String, String> start(Workflow.Body<String, String> body) {
    code = body;
    return job().start("in");
  }

  /// Runs a step whose effect and result are its name.
  public String step(Workflow flow, String name) {
    return flow.step(name, String.class, _ -> effect(name));
  }

  /// Starts a child that a failure of its parent cancels.
  public Promise<String> child(
      Workflow flow, WorkflowType<String, String> childType, String name, String input) {
    return flow.child(childType, name, input, StepOptions.undo((_, _) -> {}));
  }

  public String effect(String name) {
    effects.add(name);
    return name;
  }

  public void awaitEffects(String... expected) {
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of(expected), effects));
  }

  /// Waits until the workflow is in a phase, and its detail contains a text.
  public WorkflowStatus await(Phase phase, String detail) {
    return await(job(), phase, detail);
  }

  public WorkflowStatus await(WorkflowHandle<?, ?> workflow, Phase phase, String detail) {
    List<WorkflowStatus> seen = new ArrayList<>();
    Await.untilPasses(
        PATIENCE,
        () -> {
          WorkflowStatus status = workflow.status();
          seen.addFirst(status);
          assertTrue(
              status.phase() == phase
                  && status.detail().contains(detail)
                  && status.until().map(time.now()::isBefore).orElse(true),
              status::toString);
        });
    return seen.getFirst();
  }

  /// Moves the clock to the end of a wait.
  public void pass(WorkflowStatus wait) {
    time.advance(Duration.between(time.now(), wait.until().orElseThrow()));
  }

  public static void assertContains(String part, Object whole) {
    assertTrue(String.valueOf(whole).contains(part), () -> String.valueOf(whole));
  }
}
