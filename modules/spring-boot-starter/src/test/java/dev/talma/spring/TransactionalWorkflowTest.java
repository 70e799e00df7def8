package dev.talma.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.talma.ActorSystem;
import dev.talma.Backoff;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.Limit;
import dev.talma.workflow.NothingToUndoException;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.MatchAlwaysTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// The function of a workflow is a method of a bean with `@Transactional`. The store and the bean
/// share a small pool without auto-commit.
@Tag("long")
class TransactionalWorkflowTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final Retry QUICK =
      Retry.upTo(2).withDelays(Backoff.between(Duration.ofMillis(1), Duration.ofMillis(2)));

  private static final Limit LINES = Limit.of("lines").withMaxRunning(1);

  @Transactional(rollbackFor = Exception.class)
  static class Orders {
    public String run(Workflow.Body<String, String> body, String input, Workflow flow)
        throws Exception {
      return body.run(input, flow);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableTransactionManagement
  static class Transactions {}

  private interface Scenario {
    void run(ActorSystem system) throws Exception;
  }

  private final HikariDataSource pool = new HikariDataSource();
  private final JdbcTemplate sql = new JdbcTemplate(pool);
  private final DataSourceTransactionManager manager = new DataSourceTransactionManager(pool);
  private final List<String> attempts = new CopyOnWriteArrayList<>();
  private volatile Workflow.Body<String, String> code = (input, _) -> input;

  private WorkflowType<String, String> type =
      WorkflowType.resilient(
              "order", String.class, String.class, (input, flow) -> code.run(input, flow))
          .withProgress(String.class);

  private void inTransaction(Workflow.Body<String, String> body, Scenario scenario)
      throws SQLException {
    pool.setDataSource(TestPostgres.newSchema());
    pool.setMaximumPoolSize(4);
    pool.setAutoCommit(false);
    new TransactionTemplate(manager)
        .executeWithoutResult(
            _ -> sql.execute("create table line (id text unique deferrable initially deferred)"));
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withUserConfiguration(Transactions.class)
        .withPropertyValues("talma.cluster.enabled=false", "talma.ask-timeout=40s")
        .withBean(DataSource.class, () -> pool)
        .withBean(PlatformTransactionManager.class, () -> manager)
        .withBean(Orders.class)
        .withBean(Limit.class, () -> LINES)
        .withBean(WorkflowType.class, () -> type)
        .run(context -> {
          code = (input, flow) -> context.getBean(Orders.class).run(body, input, flow);
          scenario.run(context.getBean(ActorSystem.class));
        });
  }

  private void insert(String id) {
    attempts.add(id);
    sql.update("insert into line values (?)", id);
  }

  private List<String> lines() {
    return sql.queryForList("select id from line order by id", String.class);
  }

  @Test
  @Tag("WF-26")
  void eachStepIsCommittedOnceAlsoWithMoreWorkflowsThanConnections() throws SQLException {
    List<String> names = IntStream.range(10, 30).mapToObj(String::valueOf).toList();
    inTransaction(
        (name, flow) -> {
          flow.run("a", _ -> insert(name + "a"));
          flow.sleep("cooling off", Duration.ofMillis(50));
          flow.run("b", _ -> insert(name + "b"));
          return name;
        },
        system -> {
          names.forEach(name -> type.on(system, name).start(name));
          names.forEach(name -> assertEquals(name, type.on(system, name).result(PATIENCE)));
          assertEquals(
              names.stream().flatMap(it -> Stream.of(it + "a", it + "b")).toList(), lines());
          assertEquals(2 * names.size(), attempts.size());
        });
  }

  @Test
  @Tag("WF-26")
  void failedAttemptsAndFailedCommitsLeaveNothingAndKeepEarlierSteps() throws SQLException {
    inTransaction(
        (_, flow) -> {
          flow.run("a", _ -> insert("a"), StepOptions.undo((_, _) -> attempts.add("undo")));
          try {
            flow.run(
                "b",
                _ -> {
                  insert("b");
                  throw new IOException("after the insert");
                },
                QUICK.thenFail());
          } catch (StepFailedException _) {
            flow.run("c", _ -> insert("c"));
          }
          flow.run(
              "again", _ -> insert("a"), QUICK.thenFail()); // only the commit notices the duplicate
          return "placed";
        },
        system -> {
          var order = type.on(system, "1").start("in");
          String why =
              assertThrows(WorkflowFailedException.class, () -> order.result(PATIENCE))
                  .getMessage();
          assertTrue(why.contains("The step \"again\" has failed"), why);
          assertEquals(List.of("a", "c"), lines());
          assertEquals(List.of("a", "b", "b", "c", "a", "a", "undo"), attempts);
        });
  }

  @Test
  @Tag("WF-33")
  void undoOfAFailedCallIsCommittedOnceInsideTheFunction() throws SQLException {
    type = type.withKeepTrying(Duration.ZERO);
    inTransaction(
        (_, flow) -> {
          try {
            flow.run(
                "card",
                _ -> {
                  throw new IOException("no answer");
                },
                QUICK.thenFail().withUndo((_, _) -> insert("refund")));
          } catch (StepFailedException _) {
            flow.run("wallet", _ -> insert("wallet"));
          }
          flow.pivot("paid");
          flow.run("ship", _ -> insert("ship"));
          return "placed";
        },
        system -> {
          assertEquals("placed", type.on(system, "1").start("in").result(PATIENCE));
          assertEquals(List.of("refund", "ship", "wallet"), lines());
          assertEquals(List.of("wallet", "refund", "ship"), attempts);
        });
  }

  @Test
  @Tag("WF-26")
  void sqlStepsNeedNoSecondConnection() throws SQLException {
    List<String> names = IntStream.range(10, 30).mapToObj(String::valueOf).toList();
    inTransaction(
        (name, flow) ->
            flow.transaction(
                "a",
                String.class,
                QUICK,
                pool,
                _ -> {
                  insert(name);
                  if (flow.attempt().number() == 1) {
                    throw new IOException("after the insert");
                  }
                  return name;
                }),
        system -> {
          names.forEach(name -> type.on(system, name).start(name));
          names.forEach(name -> assertEquals(name, type.on(system, name).result(PATIENCE)));
          assertEquals(names, lines());
          assertEquals(2 * names.size(), attempts.size());
        });
  }

  /// Calls a body through a second proxy, which is a transactional bean, or has no transaction.
  private Workflow.Body<String, String> through(String proxy, Workflow.Body<String, String> body) {
    var factory = new ProxyFactory(body);
    if (proxy.equals("transactional")) {
      factory.addAdvice(
          new TransactionInterceptor(
              (TransactionManager) manager, new MatchAlwaysTransactionAttributeSource()));
    }
    @SuppressWarnings("unchecked") // the proxy has the interfaces of the body
    var wrapped = (Workflow.Body<String, String>) factory.getProxy();
    return proxy.equals("none") ? body : wrapped;
  }

  @ParameterizedTest
  @Tag("WF-26")
  @ValueSource(strings = {"none", "transactional", "plain"})
  void stepIsCommittedOrFailsAlsoBehindSecondProxy(String proxy) throws SQLException {
    Workflow.Body<String, String> body =
        (_, flow) -> {
          flow.run("a", _ -> insert("a"));
          flow.sleep("cooling off", Duration.ofMillis(50));
          flow.run(
              "b",
              _ -> {
                insert("b");
                assertThrows(DataAccessException.class, () -> sql.execute("select 1 / 0"));
              },
              QUICK.thenFail());
          return "placed";
        };
    inTransaction(
        through(proxy, body),
        system -> {
          var order = type.on(system, "1").start("in");
          String why =
              assertThrows(WorkflowFailedException.class, () -> order.result(PATIENCE))
                  .getMessage();
          assertTrue(why.contains("Its transaction cannot commit"), why);
          assertEquals(List.of("a"), lines());
        });
  }

  @Test
  @Tag("WF-26")
  void stepWhoseTransactionCannotCommitIsStuck() throws SQLException {
    inTransaction(
        (input, _) -> input,
        system -> {
          code =
              (input, flow) -> {
                new TransactionTemplate(manager)
                    .executeWithoutResult(_ -> flow.run("a", _ -> insert("a")));
                return input;
              };
          var order = type.on(system, "1").start("in");
          Await.until("it is stuck", PATIENCE, () -> order.status().phase() == Phase.STUCK);
          assertTrue(order.status().detail().contains("Begin the transaction inside the step"));
          assertEquals(List.of(), lines());
        });
  }

  @Test
  @Tag("WF-26")
  void parallelStepsLimitsAndRepairsWorkInTransaction() throws SQLException {
    var own = new TransactionTemplate(manager);
    inTransaction(
        (_, flow) -> {
          flow.progress("begun");
          var beside =
              flow.async(
                  "a",
                  String.class,
                  _ -> {
                    own.executeWithoutResult(_ -> insert("a"));
                    return "a";
                  },
                  StepOptions.limit(LINES));
          String first = beside.get();
          flow.run(
              "b",
              _ -> {
                insert("b");
                if (flow.attempt().number() < 3) {
                  throw new IllegalStateException("down");
                }
              },
              QUICK.thenWaitForHelp().withLimit(LINES));
          return first;
        },
        system -> {
          var order = type.on(system, "1").start("in");
          Await.until(
              "it waits for help",
              PATIENCE,
              () -> order.status().detail().contains("waits for help"));
          assertEquals(Optional.of("begun"), order.progress(String.class));
          var fork = order.withOverride().fork("2", "b");
          Await.until(
              "the fork waits", PATIENCE, () -> fork.status().detail().contains("waits for help"));
          fork.retry();
          assertEquals("a", fork.result(PATIENCE));
          assertEquals(List.of("a", "b"), lines());
        });
  }

  @Test
  @Tag("WF-42")
  void undoThatFindsNothingInAnInnerTransactionEndsAndLosesNoStep() throws SQLException {
    type = type.withKeepTrying(Duration.ZERO);
    Workflow.Undo<Object> refund =
        (_, _) ->
            new TransactionTemplate(manager)
                .executeWithoutResult(_ -> {
                  throw new NothingToUndoException("no such payment", Duration.ofMillis(300));
                });
    inTransaction(
        (_, flow) -> {
          try {
            flow.run(
                "card",
                _ -> {
                  throw new IOException("no answer");
                },
                QUICK.thenFail().withUndo(refund));
          } catch (StepFailedException _) {
            flow.run("wallet", _ -> insert("wallet"));
          }
          flow.pivot("paid");
          flow.run("ship", _ -> insert("ship"));
          return "placed";
        },
        system -> {
          assertEquals("placed", type.on(system, "1").start("in").result(PATIENCE));
          assertEquals(List.of("ship", "wallet"), lines());
          assertEquals(List.of("wallet", "ship"), attempts);
        });
  }

  @Test
  void commitThatFailsWithACycleOfCausesFailsItsStep() throws SQLException {
    var veto =
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean isReadOnly) {
            var first = new IllegalStateException("first");
            first.initCause(new IllegalStateException("second", first));
            throw first;
          }
        };
    type =
        WorkflowType.resilient(
            "order",
            String.class,
            String.class,
            (input, flow) ->
                flow.transaction(
                    "a",
                    String.class,
                    pool,
                    _ -> {
                      insert("a");
                      TransactionSynchronizationManager.registerSynchronization(veto);
                      return input;
                    },
                    QUICK.thenFail()));
    inTransaction(
        (input, _) -> input,
        system -> {
          var order = type.on(system, "1").start("in");
          String why =
              assertThrows(WorkflowFailedException.class, () -> order.result(PATIENCE))
                  .getMessage();
          assertTrue(why.contains("IllegalStateException: first"), why);
          assertEquals(List.of(), lines());
        });
  }
}
