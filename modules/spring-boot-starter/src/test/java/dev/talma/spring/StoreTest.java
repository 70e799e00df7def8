package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

class StoreTest {
  private static final String H2 = "jdbc:h2:mem:store";

  @TempDir private Path folder;

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
          .withPropertyValues("talma.cluster.enabled=false")
          .withBean(
              "device", ActorType.class, () -> Device.type().withState(Integer.class).durable());

  private static DataSource source(String url) {
    return DataSourceBuilder.create().url(url).build();
  }

  private static int switchOn(ApplicationContext context) {
    return Device.in(context).get("door").ask(new Device.SwitchOn());
  }

  @Test
  void stateIsInFile() {
    var durable = runner.withPropertyValues("talma.store.file=" + folder.resolve("actors.db"));
    durable.run(context -> assertThat(switchOn(context)).isEqualTo(1));
    durable.run(context -> assertThat(switchOn(context)).isEqualTo(2));
  }

  @Test
  void workflowOfBeanGoesOnAfterRestartWithoutCaller() {
    var isFirst = new AtomicBoolean(true);
    var finished = new CompletableFuture<String>();
    var job =
        WorkflowType.resilient(
                "job",
                String.class,
                Boolean.class,
                (input, flow) ->
                    flow.step(
                        "a",
                        Boolean.class,
                        _ -> {
                          new CountDownLatch(isFirst.get() ? 1 : 0).await();
                          return finished.complete(input);
                        }))
            .withStopTimeout(Duration.ofMillis(1));
    var durable =
        runner
            .withPropertyValues("talma.store.file=" + folder.resolve("actors.db"))
            .withBean(WorkflowType.class, () -> job);
    durable.run(context -> job.on(context.getBean(ActorSystem.class), "1").start("in"));
    isFirst.set(false);
    durable.run(_ -> assertThat(finished).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("in"));
  }

  @Test
  void applicationStartsWithoutTheModuleOfWorkflows() {
    runner
        .withClassLoader(new FilteredClassLoader(WorkflowType.class))
        .withPropertyValues("talma.store.file=" + folder.resolve("actors.db"))
        .run(context -> assertThat(switchOn(context)).isEqualTo(1));
  }

  /// A tool such as Spring Boot's DevTools starts the application again in the same process.
  @Test
  void applicationCanStartAfterFailedStart() {
    var durable = runner.withPropertyValues("talma.store.file=" + folder.resolve("actors.db"));
    durable
        .withPropertyValues("talma.name=not/legal")
        .run(context -> assertThat(context).hasFailed());
    durable
        .withBean(
            ActorSystemFactory.class,
            () ->
                (_, _) -> {
                  throw new IllegalStateException("on purpose");
                })
        .run(context -> assertThat(context).hasFailed());
    durable.run(context -> assertThat(switchOn(context)).isEqualTo(1));
  }

  @Test
  void propertyChoosesOneOfSeveralDataSources() {
    String sqlite = "jdbc:sqlite:" + folder.resolve("second.db");
    var several =
        runner
            .withBean("first", DataSource.class, () -> source(H2))
            .withBean("second", DataSource.class, () -> source(sqlite));
    several.run(context ->
        assertThat(context).getFailure().rootCause().hasMessageContaining("[first, second]"));
    several
        .withPropertyValues("talma.store.data-source=second")
        .run(context -> assertThat(switchOn(context)).isEqualTo(1));
  }

  @Test
  void newFileOfTheApplicationsDataSourceIsPrivateAndThenKeepsItsMode() throws IOException {
    Path file = folder.resolve("app.db");
    var application = runner.withBean(DataSource.class, () -> source("jdbc:sqlite:file:" + file));
    application.run(context -> assertThat(switchOn(context)).isEqualTo(1));
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    var shared = PosixFilePermissions.fromString("rw-r-----");
    Files.setPosixFilePermissions(file, shared);
    application.run(context -> assertThat(switchOn(context)).isEqualTo(2));
    assertThat(Files.getPosixFilePermissions(file)).isEqualTo(shared);
  }

  @Test
  void otherDatabaseIsRefusedUnlessStoreIsOff() {
    var other = runner.withBean(DataSource.class, () -> source(H2));
    other.run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("H2"));
    other
        .withPropertyValues("talma.store.enabled=false")
        .run(context ->
            assertThat(context).getFailure().rootCause().hasMessageContaining("has no store"));
  }

  @Test
  void customizerReplacesStore() {
    runner
        .withBean(DataSource.class, () -> source(H2))
        .withBean(
            SystemSettingsCustomizer.class, () -> settings -> settings.withStore(new MemoryStore()))
        .run(context -> assertThat(switchOn(context)).isEqualTo(1));
  }
}
