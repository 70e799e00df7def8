package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorSystem;
import dev.talma.durable.Store;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An operator summarizes the open workflows, retries one cause, reads one workflow, and sends a signal.
class OnCallCommandsTest {
  private static final Duration LONG = Duration.ofDays(1_000);

  record Approved(String by) {}

  private final VirtualTime time = new VirtualTime(Instant.now().minus(Duration.ofHours(3)));
  private volatile boolean isDown = true;

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order)
          .withMessages(Approved.class)
          .withOperatorMessages(Approved.class);

  private String order(String step, Workflow flow) {
    flow.run(
        step,
        key -> {
          if (isDown && !step.equals("validate")) {
            throw new IOException("503 for " + key);
          }
        },
        Retry.upTo(1).thenWaitForHelp());
    return step.equals("validate") ? flow.receive(Approved.class).by() : step;
  }

  @Test
  void commandsWorkOnSqlite(@TempDir Path folder) {
    Path file = folder.resolve("shop.db");
    check(Stores.sqlite(file), "--sqlite=" + file);
  }

  @Test
  @Tag("long")
  void commandsWorkOnPostgres() throws SQLException {
    var database = TestPostgres.newSchema();
    check(Stores.postgres(database), "--postgres=" + database.getUrl() + "&user=postgres");
  }

  private void check(Store stored, String store) {
    try (var shop =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(stored)
                    .withTimeSource(time)
                    .withAskTimeout(LONG)
                    .withTypes(orders.actors()))) {
      Map.of("A", "charge", "B", "charge", "C", "ship", "D", "validate")
          .forEach((name, step) -> orders.on(shop, name).start(step));
      Await.until(
          "all orders pause",
          () ->
              orders.list(shop, Phase.STUCK, "", 9).size() == 3
                  && orders.list(shop, Phase.WAITING, "", 9).size() == 1);
      summarizesAndFilters(store);

      isDown = false;
      Run.servedBy(
              shop,
              time,
              "workflows",
              "all",
              "retry",
              "order",
              store,
              "--at",
              "step charge",
              "--exception",
              "IOException")
          .prints("Done: 2. Not done: 0.");
      Await.until(
          "only one cause is left",
          () -> orders.list(shop, Phase.DONE, "", 9).equals(List.of("A", "B")));
      assertEquals(List.of("C"), orders.list(shop, Phase.STUCK, "", 9));
      sendsSignal(shop, store);
    }
  }

  private static void summarizesAndFilters(String store) {
    assertEquals(
        List.of(
            "TYPE PHASE COUNT AT EXCEPTION OLDEST NEWEST MESSAGE",
            "order STUCK 2 step charge IOException 3 h 3 h 503",
            "order STUCK 1 step ship IOException 3 h 3 h 503",
            "order WAITING 1 receive Approved 3 h 3 h"),
        Run.of("workflows", "summary", store)
            .prints()
            .replaceAll(" for .*", "")
            .replaceAll(" +", " ")
            .lines()
            .toList());
    Run.of("workflows", "summary", "order", store, "--json")
        .prints(
            "\"count\":2,\"at\":\"step charge\",\"notAt\":[],\"exception\":\"java.io.IOException\",\"oldest\":\"2");
    Run.of("workflows", "summary", "odrer", store).fails(3, "Its types are [order]");

    assertEquals("AB", listed(store, "--at", "step charge"));
    assertEquals(
        "C", listed(store, "--not-at", "step charge", "--exception", "java.io.IOException"));
    assertEquals("D", listed(store, "--exception", "none"));
    assertEquals("ABCD", listed(store, "--at-since", "4h", "--at-before", "2h"));
    assertEquals("", listed(store, "--at-since", "2h"));
    assertEquals("ABCD", listed(store, "--since", "2h"));
    Run.of("workflows", "list", store, "--at", "step ship").prints("SINCE", "3 h");
    Run.of("workflows", "list", store, "--at", "charge").fails(2, "'step charge'");
    Run.of("workflows", "list", store, "--exception", "none", "--phase", "failed")
        .fails(2, "Only an open workflow");
  }

  private static String listed(String store, String... filter) {
    String out =
        Run.of(Stream.concat(Stream.of("workflows", "list", store), Stream.of(filter)).toArray())
            .prints();
    return out.lines().skip(1).map(it -> it.split(" +", -1)[1]).collect(Collectors.joining());
  }

  private void sendsSignal(ActorSystem shop, String store) {
    Run.servedBy(shop, time, "workflows", "signal", "order", "D", store)
        .prints("Approved '{\"by\":");
    Run.servedBy(shop, time, "workflows", "signal", "order", "D", "Approved", "{\"bye\":1}", store)
        .fails(1, "bye");
    Run.of("workflows", "signal", "order", "D", "{\"by\":\"secret\"}", store)
        .fails(1, "the simple name of its class");
    // This is too long for a key of an index in PostgreSQL.
    String by =
        Stream.generate(UUID::randomUUID)
            .limit(300)
            .map(UUID::toString)
            .collect(Collectors.joining("/ü"));
    Run.servedBy(
            shop,
            time,
            "workflows",
            "signal",
            "order",
            "D",
            "Approved",
            "{\"by\":\"" + by + "\"}",
            store,
            "--id",
            "approval",
            "--reason",
            "by phone")
        .prints("Done: send the signal Approved with the id \"approval\" to the workflow order:D");
    assertEquals(by, orders.on(shop, "D").result(LONG));
    Run.of("workflows", "signal", "order", "D", "Approved", store).fails(1, "has ended as DONE");

    String calls =
        Run.of("workflows", "show", "order", "D", store, "--calls")
            .prints("calls:", "signal  Approved", "by phone");
    assertFalse(calls.contains("timeline:"), calls);
    assertFalse(
        Run.of("workflows", "show", "order", "D", store)
            .prints("timeline:", "receive")
            .contains("calls:"));
  }
}
