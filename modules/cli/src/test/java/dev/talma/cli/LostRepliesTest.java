package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreException;
import dev.talma.support.TestPostgres;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// A failure of the store after a write never looks like "not done".
class LostRepliesTest {
  private static final Intervention PAID =
      Intervention.signal(new ActorId("order", "7"), "pay-1", "Paid", "{}", InterventionClient.BY);
  private static final InterventionClient.Change SIGNAL =
      new InterventionClient.Change(PAID, "7", Optional.of("pay-1"));
  private static final StoreException LOST = failure("08006");
  private static final Object OK = "ok";

  private interface Use {
    int of(InterventionClient client, ResultPrinter output) throws InterruptedException;
  }

  @Command
  private static final class Tool implements Callable<Integer> {
    @Mixin private InterventionClient client = new InterventionClient();
    @Mixin private ResultPrinter output = new ResultPrinter();
    private final Use use;

    Tool(Use use) {
      this.use = use;
    }

    @Override
    public Integer call() throws InterruptedException {
      return use.of(client, output);
    }
  }

  private static StoreException failure(String state) {
    return new StoreException("The store could not write", new SQLException("an error", state));
  }

  /// {@return a store whose calls get these replies in turn} The last reply is repeated.
  private static StoreAdmin store(Object... replies) {
    var left = new ArrayDeque<>(List.of(replies));
    return (StoreAdmin)
        Proxy.newProxyInstance(
            StoreAdmin.class.getClassLoader(),
            new Class<?>[] {StoreAdmin.class},
            (_, _, _) -> {
              Object reply = left.size() > 1 ? left.removeFirst() : left.getFirst();
              if (reply instanceof StoreException failure) {
                throw failure;
              }
              return reply;
            });
  }

  private static Run run(int timeout, Use use) {
    var out = new StringWriter();
    var err = new StringWriter();
    int exitCode =
        new CommandLine(new Tool(use))
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute("--json", "--timeout=" + timeout);
    return new Run(exitCode, out.toString().replaceAll("\\s", ""), err.toString());
  }

  private static Run signal(int timeout, Object... replies) {
    return run(timeout, (client, output) -> client.make(List.of(SIGNAL), store(replies), output));
  }

  private static void assertUnknown(Run run, String advice) {
    run.fails(1, "Unknown whether");
    run.fails(1, advice);
    assertTrue(run.out().matches("(?s).*\"outcome\": ?\"unknown\".*\"id\".*"), run.out());
  }

  @Test
  void outcomeIsUnknownWithItsIdIfTheStoreFailsAtOrAfterTheRequest() {
    assertUnknown(signal(1, LOST), "--id pay-1");
    assertUnknown(signal(1, LOST, List.of()), "--id pay-1");
    assertUnknown(signal(1, OK, LOST), "--id pay-1");
  }

  @Test
  void toolLearnsTheOutcomeIfTheStoreComesBack() {
    signal(60, LOST, List.of(PAID.withReason("")), LOST, List.of(), Optional.of(""))
        .prints("\"outcome\":\"done\"");
  }

  @Test
  void requestThatTheServerRejectsIsNotDone() {
    signal(1, failure("42501")).fails(1, "Not done");
  }

  @Test
  void allPrintsItsSumsIfTheSearchFailsAfterABatch() {
    Stream<List<InterventionClient.Change>> batches =
        Stream.of(true, false)
            .map(isFirst -> {
              if (!isFirst) {
                throw LOST;
              }
              return List.of(SIGNAL);
            });
    StoreAdmin store = store(OK, List.of(), Optional.of(""));
    Run run = run(60, (client, output) -> client.makeAll(batches, store, output));
    run.fails(1, "further matches stay as they are");
    assertEquals("{\"done\":1,\"notDone\":0}", run.out());
  }

  @Test
  void cancellationStaysDoneIfTheWorkflowCannotBeReadAfterwards() {
    var change = new InterventionClient.Change(Intervention.Action.CANCEL, "order", "7");
    StoreAdmin store = store(OK, List.of(), Optional.of(""));
    Use cancel =
        (client, output) ->
            client.cancel(
                change,
                () -> {
                  throw LOST;
                },
                store,
                output);
    run(60, cancel).prints("\"outcome\":\"done\"");
  }

  @Test
  void messageIsUnknownIfItsConnectionBreaks() throws SQLException {
    var source = TestPostgres.newSchema();
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      for (String function :
          List.of(
              "talma_send(text, text, text, jsonb, text)",
              "talma_start(text, text, jsonb)",
              "talma_deliver(text, text, text, text, jsonb)")) {
        statement.execute(
            "create function %s returns boolean language sql as 'select pg_terminate_backend(pg_backend_pid())'"
                .formatted(function));
      }
    }
    String options = " --json --postgres " + source.getUrl() + "&user=postgres";
    assertUnknown(messages("send account ada Deposit" + options), "--id operator-");
    assertUnknown(messages("start order 7" + options), "the same name");
    assertUnknown(messages("deliver order 7 pay-1 Paid" + options), "the id pay-1");
  }

  private static Run messages(String line) {
    return Run.of((Object[]) ("messages " + line).split(" "));
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void outcomeIsUnknownIfTheCausesOfTheFailureFormACycle() {
    var driver = new SQLException("an error without a state");
    var failure = new StoreException("The store could not write", driver);
    driver.initCause(failure);
    assertUnknown(signal(1, failure), "--id pay-1");
  }
}
