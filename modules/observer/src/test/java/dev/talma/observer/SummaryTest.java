package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.PositionFilter;
import dev.talma.workflow.inspect.Summary;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each row of the summary has its exact count, and its filter selects exactly those workflows.
class SummaryTest {
  private static final Duration SOON = Duration.ofSeconds(40);

  private static final String IO = IOException.class.getName();

  record Approved(String by) {}

  private final VirtualTime time = new VirtualTime();
  private final CountDownLatch warehouse = new CountDownLatch(1);
  private final CountDownLatch isPacking = new CountDownLatch(1);

  private final WorkflowType<String, String> shipments =
      WorkflowType.resilient(
          "shipment",
          String.class,
          String.class,
          (_, flow) -> flow.step("pick up", String.class, _ -> down(), once()));

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order)
          .withMessages(Approved.class);

  private String order(String kind, Workflow flow) {
    flow.run("validate", _ -> {});
    switch (kind) {
      case "bank" -> flow.run("charge", _ -> down(), once());
      case "timeout" ->
          flow.run(
              "charge",
              _ -> {
                throw new TimeoutException();
              },
              once());
      case "item" -> flow.run("send " + flow.name(), _ -> down(), once());
      case "parallel" ->
          flow.all(
              flow.async("insure", String.class, _ -> down(), once()),
              flow.async("charge", String.class, _ -> down(), once()));
      case "child" -> {
        return flow.child(shipments, flow.name(), kind, StepOptions.pointOfNoReturn()).get();
      }
      case "approval" -> {
        return flow.receive(Approved.class).by();
      }
      case "hung" ->
          flow.run(
              "pack",
              _ -> {
                isPacking.countDown();
                warehouse.await();
              });
      case "bug" -> throw new IllegalStateException("no price for " + flow.name());
      default -> {}
    }
    return kind;
  }

  private static <T> StepOptions<T> once() {
    return Retry.upTo(1).thenWaitForHelp();
  }

  private static String down() throws IOException {
    throw new IOException("503; request-id: " + UUID.randomUUID());
  }

  private ActorSystem shop(Store store) {
    return ActorSystem.create(
        "shop",
        s ->
            s.withStore(store)
                .withTimeSource(time)
                .withAskTimeout(Duration.ofDays(1))
                .withTypes(orders.actors(), shipments.actors()));
  }

  private static StoreAdmin admin(ActorSystem shop) {
    return shop.settings().store().orElseThrow().admin().orElseThrow();
  }

  private void start(ActorSystem shop, String kind, int from, int count) {
    for (int i = from; i < from + count; i++) {
      var _ = orders.on(shop, kind + i).start(kind);
    }
  }

  private static String words(Summary.Row row) {
    return "%s %s %d %s %s"
        .formatted(
            row.actorType(),
            row.phase(),
            row.count(),
            row.call().orElse("others"),
            Summary.simpleName(row.exception()))
        .strip();
  }

  private static List<Summary.Row> awaitRows(StoreAdmin store, Set<String> expected) {
    Await.untilPasses(
        SOON,
        () ->
            assertEquals(
                expected,
                Summary.read(store, Optional.empty()).stream()
                    .map(SummaryTest::words)
                    .collect(Collectors.toSet())));
    return Summary.read(store, Optional.empty());
  }

  private static List<String> names(
      StoreAdmin store, Optional<String> type, Optional<String> phase, PositionFilter at) {
    var filter =
        new WorkflowFilter(
            type,
            phase,
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.of(at));
    List<String> names = new ArrayList<>();
    for (var after = Optional.of(WorkflowFilter.START); after.isPresent(); ) {
      WorkflowFilter.Page page = filter.page(store, after.get(), 400);
      page.rows().forEach(it -> names.add(it.actor().name()));
      after = page.next();
    }
    return names;
  }

  private static List<String> names(StoreAdmin store, Summary.Row row) {
    String exception = row.exception().isEmpty() ? PositionFilter.NO_EXCEPTION : row.exception();
    return names(
        store,
        Optional.of(row.actorType()),
        Optional.of(row.phase()),
        new PositionFilter(
            row.call(), row.notAt(), Optional.of(exception), Optional.empty(), Optional.empty()));
  }

  private static List<String> charging(
      StoreAdmin store, Optional<Instant> since, Optional<Instant> before) {
    return names(
        store,
        Optional.empty(),
        Optional.empty(),
        new PositionFilter(
            Optional.of("step charge"), List.of(), Optional.of("IOException"), since, before));
  }

  @Test
  void rowsAndFiltersAgreeInMemory() throws InterruptedException {
    checkRows(new MemoryStore());
  }

  @Test
  void rowsAndFiltersAgreeOnSqlite(@TempDir Path folder) throws InterruptedException {
    checkRows(Stores.sqlite(folder.resolve("shop.db")));
  }

  @Test
  @Tag("gate")
  void rowsAndFiltersAgreeOnPostgres() throws InterruptedException, SQLException {
    checkRows(Stores.postgres(TestPostgres.newSchema()));
  }

  private void checkRows(Store stored) throws InterruptedException {
    try (ActorSystem shop = shop(stored)) {
      try {
        StoreAdmin store = admin(shop);
        Instant first = time.now();
        start(shop, "bank", 0, 2);
        var _ = awaitRows(store, Set.of("order STUCK 2 step charge IOException"));
        time.advance(Duration.ofSeconds(2));
        start(shop, "bank", 2, 1);
        List.of("timeout", "parallel", "bug", "done", "hung").forEach(it -> start(shop, it, 0, 1));
        List.of("child", "approval").forEach(it -> start(shop, it, 0, 2));
        assertTrue(isPacking.await(SOON.toSeconds(), TimeUnit.SECONDS));

        List<Summary.Row> rows =
            awaitRows(
                store,
                Set.of(
                    "order STUCK 4 step charge IOException",
                    "order STUCK 1 step charge TimeoutException",
                    "order STUCK 1 step insure IOException",
                    "order STUCK 1 the function IllegalStateException",
                    "shipment STUCK 2 step pick up IOException",
                    "order WAITING 2 join shipment",
                    "order WAITING 2 receive Approved",
                    "order RUNNING 1 step pack"));
        Summary.Row bank = rows.getFirst();
        assertEquals(List.of("bank0", "bank1", "bank2", "parallel0"), names(store, bank));
        assertEquals(Optional.of(first), bank.oldest());
        assertTrue(bank.message().startsWith("503; request-id: "), bank.message());
        for (Summary.Row row : rows) {
          assertEquals(row.count(), names(store, row).size(), words(row));
          assertEquals(
              Optional.of(time.now()).filter(_ -> !words(row).contains("the function")),
              row.newest(),
              words(row));
        }

        orders.on(shop, "bank0").retry();
        Await.until(
            "the retry has failed",
            () ->
                Inspection.read(store, new ActorId("order", "bank0"))
                        .orElseThrow()
                        .timeline()
                        .open()
                        .getFirst()
                        .attempts()
                    == 2);
        assertEquals(
            List.of("bank2", "parallel0"),
            charging(store, Optional.of(time.now()), Optional.empty()));
        assertEquals(
            List.of("bank0", "bank1"), charging(store, Optional.empty(), Optional.of(time.now())));
      } finally {
        warehouse.countDown();
      }
    }
  }

  @Test
  void callsBeyondTheLargestTwentyAreGroupedByException() {
    try (ActorSystem shop = shop(new MemoryStore())) {
      start(shop, "bank", 0, 2);
      start(shop, "item", 10, 25);
      start(shop, "timeout", 0, 1);
      Set<String> expected =
          new HashSet<>(
              Set.of(
                  "order STUCK 2 step charge IOException",
                  "order STUCK 6 others IOException",
                  "order STUCK 1 step charge TimeoutException"));
      IntStream.range(10, 29)
          .forEach(it -> expected.add("order STUCK 1 step send item" + it + " IOException"));

      Summary.Row rest = awaitRows(admin(shop), expected).getFirst();
      assertEquals(IO, rest.exception());
      assertEquals(
          IntStream.range(29, 35).mapToObj(it -> "item" + it).toList(), names(admin(shop), rest));
    }
  }

  @Test
  @Tag("long")
  void summaryStopsAtTenThousandOfAPhaseAndSaysSo(@TempDir Path folder) throws SQLException {
    Path file = folder.resolve("shop.db");
    try (ActorSystem shop = shop(Stores.sqlite(file))) {
      start(shop, "approval", 0, 1);
      start(shop, "bank", 0, 1);
      var _ =
          awaitRows(
              admin(shop),
              Set.of("order WAITING 1 receive Approved", "order STUCK 1 step charge IOException"));
    }
    copyApproval(file, 1, 9_999);
    assertEquals(List.of("1 false", "10000 false"), counts(file));
    copyApproval(file, 10_000, 10_000);
    assertEquals(List.of("1 false", "10000 true"), counts(file));
    try (StoreAdmin store = Stores.admin(file)) {
      assertEquals(10_001, names(store, Summary.read(store, Optional.empty()).getLast()).size());
    }
  }

  private static List<String> counts(Path file) {
    try (StoreAdmin store = Stores.admin(file)) {
      return Summary.read(store, Optional.of("order")).stream()
          .map(it -> it.count() + " " + it.isPartial())
          .toList();
    }
  }

  private static void copyApproval(Path file, int first, int last) throws SQLException {
    String copy =
        "with recursive n(i) as (select %d union all select i + 1 from n where i < %d) insert into %s (type, name, %4$s) select type, 'copy' || i, %4$s from %3$s, n where name = 'approval0'";
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement sql = connection.createStatement()) {
      sql.execute(
          copy.formatted(first, last, "talma_state", "epoch, revision, changed, label, body"));
      sql.execute(copy.formatted(first, last, "talma_entry", "number, tag, body, times, next"));
    }
  }
}
