package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/// Runs a service on PostgreSQL in a process that lacks the libraries that the service does not
/// need.
@Tag("long")
class OptionalLibrariesTest {
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          "sqlite-jdbc|spring-orm|hibernate|jakarta.persistence|(talma-|modules.)(cluster|workflow|observer)");

  @EnableAutoConfiguration
  static class Service {
    @Bean
    ActorType<Device> device() {
      return Device.type().withState(Integer.class).durable();
    }

    static void main(String[] args) {
      try (var context = SpringApplication.run(Service.class, args)) {
        IO.println("count " + Device.in(context).get("door").ask(new Device.SwitchOn()));
        IO.println(ActorHealth.of(context.getBean(ActorSystem.class)));
        Stores.sqlite(Path.of("none.db")).close();
      }
    }
  }

  @Test
  void serviceRunsWithoutSqliteAndFileNamesTheDependency() throws Exception {
    String path =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(LEFT_OUT.asPredicate().negate())
            .collect(Collectors.joining(File.pathSeparator));
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                path,
                Service.class.getName(),
                "--logging.config=",
                "--talma.ask-timeout=30s",
                "--spring.main.web-application-type=none",
                "--spring.datasource.username=postgres",
                "--spring.datasource.url=" + TestPostgres.newSchema().getUrl())
            .redirectErrorStream(true)
            .start();
    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("count 1", "ActorHealth[", "needs the dependency org.xerial:sqlite-jdbc");
  }
}
