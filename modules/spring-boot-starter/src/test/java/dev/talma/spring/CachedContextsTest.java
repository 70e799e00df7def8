package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.support.TestPostgres;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/// Runs test classes by hand, in an order that returns to a cached context.
class CachedContextsTest {
  @TempDir private static Path folder;
  private static PGSimpleDataSource postgres;

  private final List<TestContextManager> managers = new ArrayList<>();

  @ImportAutoConfiguration(TalmaAutoConfiguration.class)
  static class Home {
    @Bean
    ActorType<Device> device() {
      return Device.type().withState(Integer.class).durable();
    }
  }

  static class Keeper {
    final ActorRef<Device> door;

    Keeper(ActorRefs<Device> devices) {
      door = devices.get("door");
    }
  }

  static class Database {
    @Bean
    DataSource source() {
      return postgres;
    }
  }

  @ContextConfiguration(classes = Home.class)
  @TestPropertySource(properties = {"talma.cluster.enabled=false", "talma.ask-timeout=30s"})
  static class Base {}

  static class OnFile extends Base {
    @DynamicPropertySource
    static void file(DynamicPropertyRegistry properties) {
      properties.add("talma.store.file", () -> folder.resolve("home.db").toString());
    }
  }

  @ContextConfiguration(classes = Keeper.class)
  static class KeepsReference extends OnFile {}

  @ContextConfiguration(classes = Database.class)
  static class OnPostgres extends Base {}

  @TestPropertySource(properties = "talma.name=other")
  static class AlsoOnPostgres extends OnPostgres {}

  private ApplicationContext run(Object test, Consumer<ApplicationContext> code) throws Exception {
    var manager = new TestContextManager(test.getClass());
    managers.add(manager);
    manager.beforeTestClass();
    manager.prepareTestInstance(test);
    ApplicationContext context = manager.getTestContext().getApplicationContext();
    code.accept(context);
    manager.afterTestClass();
    return context;
  }

  private static Consumer<ApplicationContext> counts(int expected) {
    return context ->
        assertEquals(expected, Device.in(context).get("door").ask(new Device.SwitchOn()));
  }

  @AfterEach
  void closeContexts() {
    managers.forEach(
        each -> each.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE));
  }

  @Test
  @Tag("long")
  void contextsTakeTurnsWithOneFile() throws Exception {
    ApplicationContext first = run(new OnFile(), counts(1));
    run(new KeepsReference(), counts(2));
    assertThat(run(new OnFile(), counts(3))).isSameAs(first);
    run(
        new KeepsReference(),
        context -> {
          new ApplicationContextRunner()
              .withUserConfiguration(Home.class)
              .withPropertyValues(
                  "talma.cluster.enabled=false", "talma.store.file=" + folder.resolve("home.db"))
              .run(beside -> assertThat(beside).getFailure().hasStackTraceContaining("is in use"));
          assertEquals(4, context.getBean(Keeper.class).door.ask(new Device.SwitchOn()));
        });
  }

  @Test
  @Tag("long")
  void pausedContextEndsItsSystemOnlyForTheSameDatabase() throws Exception {
    postgres = TestPostgres.newSchema();
    ActorSystem paused = run(new OnPostgres(), counts(1)).getBean(ActorSystem.class);
    run(new OnFile(), _ -> assertThat(paused.isTerminated()).isFalse());
    run(new AlsoOnPostgres(), counts(2));
    assertThat(paused.isTerminated()).isTrue();
    run(new OnPostgres(), counts(3));
  }
}
