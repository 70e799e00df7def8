package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowType;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

class StepResultsTest extends Service {
  private static final String RESULTS = "select result from talma_step order by 1";
  private static final String OLD_TABLE =
      "create table talma_step (id varchar(36) primary key, done timestamp not null, result text)";
  private DataSource target;

  private final WorkflowType<Integer, Integer> order =
      WorkflowType.resilient(
          "order",
          Integer.class,
          Integer.class,
          (number, flow) ->
              flow.transaction(
                  "book",
                  Integer.class,
                  target,
                  _ -> {
                    effects.add("book " + number);
                    return number;
                  }));

  @BeforeEach
  void useOneDatabase() {
    target = source;
  }

  private WorkflowHandle<Integer, Integer> run(ActorSystem system, int number) {
    var handle = order.on(system, "o" + number).start(number);
    assertEquals(number, handle.result(PATIENCE));
    return handle;
  }

  @Test
  @Tag("long")
  void erasureDeletesOnlyItsResultsAlsoAfterARestartAndInAnOldTable() {
    sql(OLD_TABLE + "; insert into talma_step values ('old', now(), '0')");
    try (ActorSystem first = start("first", order.actors())) {
      run(first, 1);
      run(first, 2);
      awaitRows("select count(to_json(s) ->> 'workflow') from talma_step as s", "2");
    }
    start("second", order.actors()).erase(order.actors(), "o1");
    awaitRows(RESULTS, "0", "2");
  }

  /// The second step sees the old table, and commits while the sweep labels the row of the first.
  @Test
  @Tag("long")
  void rowThatArrivesDuringTheLabellingGetsItsOwner() {
    sql(OLD_TABLE);
    var inserts = new AtomicInteger();
    var isLabelling = new AtomicBoolean();
    var hasCommitted = new AtomicBoolean();
    target =
        intercepted(
            DataSource.class,
            source,
            statement -> {
              if (statement.startsWith("insert") && inserts.incrementAndGet() == 2) {
                Await.until("the labelling", isLabelling::get);
              } else if (statement.startsWith("alter")) {
                Await.until("the second step", () -> inserts.get() == 2);
              } else if (statement.startsWith("update talma_step set workflow")) {
                isLabelling.set(true);
                Await.until("its commit", hasCommitted::get);
              }
            });
    ActorSystem system = start("shop", order.actors());
    run(system, 1);
    run(system, 2);
    hasCommitted.set(true);
    awaitRows("select count(workflow) from talma_step", "2");
  }

  /// {@return a JDBC object that shows each text to a hook before it passes the text on}
  private static <T> T intercepted(Class<T> type, Object real, Consumer<String> hook) {
    return type.cast(
        Proxy.newProxyInstance(
            StepResultsTest.class.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              if (arguments != null && arguments[0] instanceof String text) {
                hook.accept(text);
              }
              Object result = method.invoke(real, arguments);
              Class<?> returned = method.getReturnType();
              return returned == Connection.class || returned == Statement.class
                  ? intercepted(returned, result, hook)
                  : result;
            }));
  }

  @Test
  @Tag("long")
  void resultStaysForAForkAndForAnotherStore() {
    ActorSystem system = start("shop", order.actors());
    settings = s -> s.withStore(new MemoryStore());
    run(start("other", order.actors()), 3);
    var fork = run(system, 1).withOverride().fork("fork", "book");
    fork.result(PATIENCE);
    run(system, 2);
    system.erase(order.actors(), "o1");
    system.erase(order.actors(), "o2");
    awaitRows(RESULTS, "1", "3");
    assertEquals(1, fork.withOverride().fork("again", "book").result(PATIENCE));
    assertEquals(List.of("book 3", "book 1", "book 2"), effects);
    system.erase(order.actors(), "fork");
    system.erase(order.actors(), "again");
    awaitRows(RESULTS, "3");
  }

  @Test
  @Tag("long")
  void resultGoesAfterTheRetention(@TempDir Path folder) {
    var time = new VirtualTime();
    settings = s -> s.withTimeSource(time).withStore(Stores.sqlite(folder.resolve("store.db")));
    var brief = order.withRetention(Duration.ofSeconds(10));
    try (ActorSystem system = start("shop", brief.actors())) {
      brief.on(system, "1").start(1).result(PATIENCE);
      assertEquals(List.of("1"), sql(RESULTS));
      new ClockDriver(time)
          .jumpUntil(
              Duration.ofSeconds(5), () -> assertTrue(sql(RESULTS).isEmpty(), "the deletion"));
    }
  }

  @Test
  @Tag("long")
  void wrapperLeadsToTheTableOfEachTenant() throws SQLException {
    List<DataSource> tenants = List.of(source, TestPostgres.newSchema(), TestPostgres.newSchema());
    ScopedValue<Integer> tenant = ScopedValue.newInstance();
    target =
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (_, method, arguments) -> method.invoke(tenants.get(tenant.orElse(0)), arguments));
    var wrapped = order.withWrapper((number, code) -> ScopedValue.where(tenant, number).run(code));
    ActorSystem system = start("shop", wrapped.actors());
    wrapped.on(system, "1").start(1).result(PATIENCE);
    wrapped.on(system, "2").start(2).result(PATIENCE);
    system.erase(wrapped.actors(), "1");
    Await.until("the deletion", () -> sql(tenants.get(1), RESULTS).isEmpty());
    assertEquals(List.of("2"), sql(tenants.get(2), RESULTS));
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"", "; alter table talma_step add workflow text"})
  void missingRightIsLoggedAndStepsGoOn(String column) {
    String role = source.getCurrentSchema();
    sql(
        OLD_TABLE
            + column
            + "; create role %1$s login; grant usage on schema %1$s to %1$s; grant select, insert, update on talma_step to %1$s"
                .formatted(role));
    var limited = new PGSimpleDataSource();
    limited.setUrl(source.getUrl());
    limited.setUser(role);
    target = limited;
    try (var log = new LoggedErrors(Level.WARN)) {
      ActorSystem system = start("shop", order.actors());
      run(system, 1);
      system.erase(order.actors(), "o1");
      assertTrue(log.next("stay in the table talma_step").contains("right to delete"));
      run(system, 2);
    }
  }

  @Test
  @Tag("long")
  void tableThatNoStepHasReachedIsLoggedAndCleanedLater() throws SQLException {
    target = TestPostgres.newSchema();
    try (ActorSystem first = start("first", order.actors())) {
      run(first, 1);
      awaitRows("select count(*) from talma_mark where name like 'place/%'", "1");
    }
    try (var log = new LoggedErrors(Level.WARN)) {
      ActorSystem second = start("second", order.actors());
      second.erase(order.actors(), "o1");
      log.next("no step of this process has used its DataSource");
      run(second, 2);
      Await.untilPasses(() -> assertEquals(List.of("2"), sql(target, RESULTS)));
    }
  }

  @Test
  @Tag("long")
  void tableUnderANewHostNameIsCleanedWithoutAWarning() throws SQLException {
    PGSimpleDataSource elsewhere = TestPostgres.newSchema();
    target = elsewhere;
    try (ActorSystem first = start("first", order.actors())) {
      run(first, 1);
      awaitRows("select count(*) from talma_mark where name like 'place/%'", "1");
    }
    elsewhere.setServerNames(new String[] {"localhost"});
    try (var log = new LoggedErrors(Level.WARN)) {
      try (ActorSystem second = start("second", order.actors())) {
        run(second, 2);
        second.erase(order.actors(), "o1");
        Await.untilPasses(() -> assertEquals(List.of("2"), sql(target, RESULTS)));
        second.erase(order.actors(), "o2");
        Await.untilPasses(() -> assertEquals(List.of(), sql(target, RESULTS)));
      }
      assertEquals(List.of(), log.all("stay in the table"));
    }
  }

  /// The two host names stand for two servers whose databases and schemas have the same names.
  @Test
  @Tag("long")
  void secondServerWithTheSameNamesIsStillReported() throws SQLException {
    PGSimpleDataSource east = TestPostgres.newSchema();
    var west = new PGSimpleDataSource();
    west.setUrl(east.getUrl().replace("127.0.0.1", "localhost"));
    west.setUser(east.getUser());
    try (ActorSystem first = start("first", order.actors())) {
      target = east;
      run(first, 1);
      target = west;
      run(first, 2);
      awaitRows("select value from talma_mark where name like 'tables/%'", "2");
    }
    try (var log = new LoggedErrors(Level.WARN)) {
      ActorSystem second = start("second", order.actors());
      run(second, 3);
      second.erase(order.actors(), "o1");
      assertTrue(log.next("no step of this process has used").contains("127.0.0.1"));
    }
  }
}
