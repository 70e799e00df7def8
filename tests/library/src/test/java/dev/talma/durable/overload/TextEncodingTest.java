package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.observation.Problem;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

class TextEncodingTest {
  private static PGSimpleDataSource database(String encoding) throws SQLException {
    String name = "text_" + UUID.randomUUID().toString().replace("-", "");
    var source = new PGSimpleDataSource();
    try (Connection connection = TestPostgres.newSchema().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "create database %s template template0 locale 'C' encoding '%s'"
              .formatted(name, encoding));
      source.setUrl(connection.getMetaData().getURL().replaceFirst("\\?.*", ""));
      source.setUser(connection.getMetaData().getUserName());
    }
    source.setDatabaseName(name);
    return source;
  }

  @ParameterizedTest
  @ValueSource(strings = {"LATIN1", "UTF8"})
  @Tag("long")
  @Tag("OV-9")
  void databaseThatCannotStoreAllTextGetsAWarningAndRepeatsNoStep(String encoding)
      throws SQLException {
    boolean isNarrow = !encoding.equals("UTF8");
    var calls = new AtomicInteger();
    var prices =
        WorkflowType.resilient(
            "price",
            String.class,
            String.class,
            (_, flow) ->
                flow.step("quote", String.class, _ -> calls.incrementAndGet() + " \u20ac"));
    var source = database(encoding);
    try (var log = new LoggedErrors(Level.WARN);
        var system =
            ActorSystem.create(
                "shop", s -> s.withStore(Stores.postgres(source)).withTypes(prices.actors()))) {
      prices.on(system, "tea").start("tea");
      Await.until(
          "the workflow rests",
          () ->
              prices
                  .list(system, isNarrow ? Phase.STUCK : Phase.DONE, "", 1)
                  .equals(List.of("tea")));
      assertEquals(1, calls.get());
      assertEquals(
          isNarrow ? 1 : 0,
          log.messages().stream().filter(it -> it.contains("cannot store all text")).count());
      assertTrue(
          isNarrow
              == system.problems().now().stream()
                  .anyMatch(it -> it.kind().equals(Problem.Kind.REJECTED_COMMIT)));
    }
  }
}
