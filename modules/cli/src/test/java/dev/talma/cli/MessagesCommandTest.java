package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessagesCommandTest {
  private static final Duration PATIENCE = Duration.ofSeconds(45);

  record Deposit(long cents) {}

  record Approved(String by) {}

  private static final ActorType<Deposit> ACCOUNT =
      ActorType.of(
              "account",
              Deposit.class,
              () ->
                  Actor.<Deposit, Long>stateful(() -> 0L, (sum, deposit, _) -> sum + deposit.cents))
          .withState(Long.class)
          .durable()
          .withSqlMessages(Deposit.class);

  private static final WorkflowType<String, String> CHECKOUT =
      WorkflowType.resilient(
              "checkout",
              String.class,
              String.class,
              (item, flow) -> item + " by " + flow.receive(Approved.class).by)
          .withMessages(Approved.class)
          .withSqlStart()
          .withSqlMessages(Approved.class);

  private String url = "";

  private Run run(String line) {
    return Run.of(
        Stream.concat(Stream.of(line.split(" ")), Stream.of("--postgres", url)).toArray());
  }

  @Test
  void operatorSeesAndSendsMessages() throws SQLException {
    var source = TestPostgres.newSchema();
    url = source.getUrl() + "&user=postgres";
    run("messages list").fails(1, "start the program once");
    try (var system =
        ActorSystem.create(
            "shop",
            s -> s.withStore(Stores.postgres(source)).withTypes(ACCOUNT, CHECKOUT.actors()))) {
      Await.untilPasses(
          PATIENCE,
          () ->
              run("messages list")
                  .prints(
                      "select talma_send('account', 'NAME', 'Deposit', '{\"cents\":1}');",
                      "select talma_start('checkout', 'NAME', '\"text\"');",
                      "select talma_deliver('checkout', 'NAME', 'ID', 'Approved', '{\"by\":\"text\"}');"));
      run("messages list acount").fails(3, "accepts nothing");
      run("messages send account ada Deposit {\"cent\":7}").fails(1, "Its fields are: cents");
      run("messages send account ada Deposit {cents}").fails(1, "invalid input syntax");
      run("messages send account ada Deposit \uFEFF{\"cents\":4711} --id 1").prints("Stored");
      run("messages send account ada Deposit {\"cents\":4711} --id 1").prints("Nothing was stored");
      Await.untilPasses(PATIENCE, () -> run("state show account ada").prints("4711"));

      run("messages start checkout a \"tea\"").prints("Stored");
      run("messages deliver checkout a mail Approved {\"by\":\"sales\"} --json").prints("true");
      Await.untilPasses(PATIENCE, () -> run("workflows show checkout a").prints("DONE"));
      assertEquals("tea by sales", CHECKOUT.on(system, "a").result(PATIENCE));
    }
    Run.of("messages", "list", "--sqlite", "a.db").fails(2, "needs --postgres");
  }
}
