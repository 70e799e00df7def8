package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.store.Stores;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import tools.jackson.databind.json.JsonMapper;

/// The application is a process of its own, because a rehearsal ends its process.
@Tag("long")
class RehearsalPropertyTest {
  @EnableAutoConfiguration
  @EnableScheduling
  static class Shop {
    public static void main(String[] args) {
      SpringApplication.run(Shop.class, args).close();
    }

    @Bean
    WorkflowType<String, Done> order(
        ActorSystem system, JdbcTemplate sql, Environment environment) {
      return sleeping(
          () -> system.isTerminated() ? "closed" : environment.getRequiredProperty("pause"));
    }

    @Bean
    SystemSettingsCustomizer ownStore(Environment environment) {
      String file = environment.getProperty("talma.store.file");
      return settings -> file == null ? settings : settings.withStore(Stores.sqlite(Path.of(file)));
    }

    @Bean
    String otherBean() {
      throw new AssertionError("no type needs this bean");
    }

    @Scheduled(fixedRate = 1)
    void poll() {
      IO.println("the scheduler runs");
    }
  }

  private static WorkflowType<String, Done> sleeping(Supplier<String> pause) {
    return WorkflowType.resilient(
        "order",
        String.class,
        Done.class,
        (_, flow) -> {
          flow.sleep(pause.get(), Duration.ofDays(1));
          return Done.DONE;
        });
  }

  @ParameterizedTest
  @CsvSource({"old, 0, false", "renamed, 1, true"})
  void propertyRehearsesInsteadOfServing(
      String pause, int exitCode, boolean hasOwnStore, @TempDir Path folder) throws Exception {
    Path file = folder.resolve("shop.db");
    Path json = folder.resolve("report.json");
    Path log = folder.resolve("log");
    WorkflowType<String, Done> orders = sleeping(() -> "old");
    try (var system =
        TestSystem.create(
            "shop",
            test ->
                test.withSystem(
                    s -> s.withStore(Stores.sqlite(file)).withTypes(orders.actors())))) {
      TestWorkflows.settle(system, orders.on(system, "o-1").start(""));
    }
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        var sql = connection.createStatement()) {
      sql.execute("pragma journal_mode = delete"); // as in a backup; a store would change this
    }
    byte[] before = Files.readAllBytes(file);
    Path script = Files.writeString(folder.resolve("schema.sql"), "create table added (id int);");

    Process process =
        new ProcessBuilder(
                JavaProcess.command(
                    System.getProperty("java.class.path"),
                    Shop.class,
                    "--talma.rehearsal.enabled=true",
                    "--talma.rehearsal.json=" + json,
                    "--pause=" + pause,
                    hasOwnStore ? "--talma.store.file=" + file : "--talma.store.enabled=true",
                    "--spring.datasource.url=jdbc:sqlite:" + file,
                    "--spring.sql.init.mode=always",
                    "--spring.sql.init.schema-locations=file:" + script,
                    "--server.address=127.0.0.1",
                    "--server.port=0",
                    "--logging.level.root=info"))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      int exit = process.waitFor();
      assertThat(Files.readString(log))
          .contains("Breaks: " + exitCode, "open workflows: 1")
          .doesNotContain("the scheduler runs", "Tomcat", "Exception");
      assertThat(exit).isEqualTo(exitCode);
    } finally {
      process.destroyForcibly();
    }
    var report = new JsonMapper().readTree(Files.readString(json));
    assertThat(report.get("findings").size()).isEqualTo(exitCode);
    assertThat(file).hasBinaryContent(before);
  }
}
