package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.SystemSettings;
import dev.talma.cluster.Cluster;
import dev.talma.durable.Store;
import dev.talma.store.Stores;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Starts new JVMs, and reads from their logs of loaded classes whether a workflow has run.
@Tag("long")
class WarmUpTest {
  private static final WorkflowType<String, String> ORDER =
      WorkflowType.resilient(
          "order",
          String.class,
          String.class,
          (input, _) -> {
            System.out.println("the code of the program runs");
            return input;
          });

  @ParameterizedTest(name = "{0}, setting {1}")
  @CsvSource({
    "joining, none, true",
    "joining, false, false",
    "first, none, false",
    "single, none, false",
    "single, true, true"
  })
  void warmUpRunsWhereItIsWantedAndLeavesNoTrace(String start, String setting, boolean warmsUp)
      throws IOException, SQLException, InterruptedException {
    PGSimpleDataSource source = TestPostgres.newDatabase("");
    List<String> command =
        new ArrayList<>(
            JavaProcess.command(
                System.getProperty("java.class.path"),
                WarmUpTest.class,
                start,
                setting,
                source.getUrl()));
    command.addAll(
        command.indexOf("-cp"), List.of("-Xlog:class+init:stdout:tags", "-Dtalma.log=info"));
    List<String> lines;
    try (Cluster running = start.equals("joining") ? node("running", source, s -> s) : null) {
      assertTrue(running == null || running.awaitReady(WorkflowTestBase.PATIENCE));
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      try (var output = process.inputReader()) {
        lines = output.lines().toList();
        assertEquals(0, process.waitFor());
      } finally {
        process.destroyForcibly();
      }
    }
    assertEquals(
        warmsUp,
        lines.stream()
            .anyMatch(it ->
                it.contains(
                    "Initializing 'dev/talma/workflow/internal/model/RunReport$Finished'")));
    assertEquals(
        List.of(),
        lines.stream()
            .filter(it -> it.contains("warm-up") || it.contains("of the program runs"))
            .filter(it -> !it.startsWith("[class"))
            .toList());
    try (Store store = Stores.postgres(source)) {
      assertEquals(List.of(), store.labelled("warm-up", "DONE", "", 1));
    }
  }

  private static Cluster node(
      String name, PGSimpleDataSource source, UnaryOperator<SystemSettings> settings) {
    return Cluster.join(node ->
        node.withNode(name)
            .withBind("127.0.0.1", 0)
            .withPostgres(source)
            .withTypes(ORDER.actors())
            .withSystem(s -> settings.apply(s.withStore(Stores.postgres(source)))));
  }

  static void main(String[] args) throws SQLException, InterruptedException {
    var source = new PGSimpleDataSource();
    source.setUrl(args[2]);
    source.setUser("postgres");
    source.getConnection().close(); // as a pool does before Talma starts
    UnaryOperator<SystemSettings> settings =
        s -> args[1].equals("none") ? s : s.withWarmUp(Boolean.parseBoolean(args[1]));
    ActorSystem system =
        args[0].equals("single")
            ? ActorSystem.create(
                "shop",
                s -> settings.apply(s.withStore(Stores.postgres(source)).withTypes(ORDER.actors())))
            : node("new", source, settings);
    system.close();
    for (Thread each : Thread.getAllStackTraces().keySet()) {
      if (each.getName().equals("talma-warm-up")) {
        each.join(); // the start waits only for 10 s
      }
    }
  }
}
