package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Index;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowPage;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.KeyFilter;
import dev.talma.workflow.inspect.NewestFirst;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class FindWorkflowsTest extends DataTestBase {
  private static final Duration LONG = Duration.ofDays(1_000);
  private static final String ODD = "a=b'%_*\\\0<b>\n\ud83d é";
  private static final Index<Sale> TENANT =
      Index.of("tenant", Sale.class, it -> Set.of(it.tenant()));
  private static final Index<Sale> ITEM = Index.of("item", Sale.class, Sale::items);
  private static final WorkflowQuery ALL = WorkflowQuery.all();
  private static final WorkflowQuery ACME = ALL.withKey(TENANT, "acme");
  private static final WorkflowType<Sale, Integer> PLAIN = type("sale");

  record Sale(String tenant, List<String> items) {}

  record Paid() {}

  private WorkflowType<Sale, Integer> sales;

  private static WorkflowType<Sale, Integer> type(String name) {
    return WorkflowType.resilient(name, Sale.class, Integer.class, FindWorkflowsTest::sale)
        .withMessages(Paid.class)
        .withRetention(Duration.ofHours(1));
  }

  private static Integer sale(Sale sale, Workflow flow) {
    if (sale.items().contains("unpaid")) {
      var _ = flow.receive(Paid.class, LONG);
    }
    flow.run(
        "pack",
        _ -> {
          if (sale.items().contains("sold out")) {
            throw new WorkflowFailedException("sold out");
          }
        },
        StepOptions.retry(Retry.upTo(1).withTimeout(LONG)));
    return sale.items().size();
  }

  @BeforeEach
  void declareIndexes() {
    deploy(PLAIN.withIndex(TENANT).withIndex(ITEM));
  }

  private void deploy(WorkflowType<Sale, Integer> type) {
    crash();
    sales = type;
    types = List.of(type.actors());
  }

  private void sell(String name, String tenant, String... items) {
    awaitRest(sales.on(system(), name).start(new Sale(tenant, List.of(items))));
  }

  private static void awaitRest(WorkflowHandle<?, ?> sale) {
    Await.until(
        sale + " waits or has ended",
        PATIENCE,
        () -> !Set.of(Phase.NOT_STARTED, Phase.RUNNING).contains(sale.status().phase()));
  }

  private Instant tick() {
    time.advance(Duration.ofMillis(7));
    return time.now();
  }

  /// Follows the cursors through pages of two, and checks that only the last page is smaller.
  private List<String> names(WorkflowQuery query) {
    List<String> names = new ArrayList<>();
    for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
      WorkflowPage<Sale, Integer> page =
          sales.find(system(), query.withLimit(2).withCursor(next.get()));
      page.entries().forEach(it -> names.add(it.name()));
      next = page.next();
      assertTrue(next.isEmpty() || page.entries().size() == 2, page::toString);
    }
    return names;
  }

  private StoreAdmin admin() {
    return system().settings().store().orElseThrow().admin().orElseThrow();
  }

  private static WorkflowFilter filter(String key) {
    return new WorkflowFilter(
        Optional.empty(),
        Optional.empty(),
        "",
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(key));
  }

  private List<String> namesForTools(String key) {
    return filter(key).page(admin(), WorkflowFilter.START, 99).rows().stream()
        .map(it -> it.actor().name())
        .toList();
  }

  @Test
  @Tag("WQ-1")
  void queriesCombineConditionsAndKeepTheirOrder() {
    sell("z", "acme", "unpaid");
    Instant second = tick();
    List.of("b1", "b2", "b3").forEach(name -> sell(name, "acme", "tea", name));
    Instant third = tick();
    sell("other", "acme2", "tea");
    tick();
    sell("a", "acme", "sold out");
    tick();
    sales.on(system(), "z").deliver("1", new Paid());
    assertEquals(1, sales.on(system(), "z").result(LONG));

    assertEquals(List.of("a", "b3", "b2", "b1", "z"), names(ACME));
    assertEquals(List.of("b3", "b2", "b1"), names(ACME.withKey(ITEM, "tea")));
    assertEquals(List.of("b3", "b2", "b1"), names(ACME.withNamePrefix("b")));
    assertEquals(List.of("b3", "b2", "b1"), names(ACME.withStarted(second, third)));
    assertEquals(List.of("z"), names(ACME.withStarted(Instant.MIN, second)));
    assertEquals(List.of("a"), names(ACME.withPhases(Phase.FAILED, Phase.STUCK)));
    assertEquals(List.of("b3", "b2", "b1", "z"), names(ACME.withPhases(Phase.DONE)));
    assertEquals(List.of("a", "b1", "b2", "b3", "z"), namesForTools("tenant=acme"));

    assertEquals(List.of("z", "a", "other"), names(ALL).subList(0, 3));
    assertEquals(
        List.of("b1", "b2", "b3"), names(ALL.withNamePrefix("b")).stream().sorted().toList());
    WorkflowPage<Sale, Integer> failed =
        sales.find(system(), ALL.withPhases(Phase.FAILED).withLimit(1));
    assertEquals(Optional.empty(), failed.next());
    Instant failure = failed.entries().getFirst().changed();
    assertEquals(List.of("z", "a"), names(ALL.withChanged(failure, Instant.MAX)));
    assertEquals(List.of("b3", "b2", "b1"), names(ACME.withChanged(Instant.MIN, failure)));
  }

  @Test
  @Tag("WQ-1")
  void entriesHaveTheirValuesAndWakeNoWorkflow() {
    Instant start = tick();
    sell("1", "acme", "unpaid", "tea");
    Instant end = tick();
    sales.on(system(), "1").deliver("1", new Paid());
    assertEquals(2, sales.on(system(), "1").result(LONG));
    sell("2", "acme", "unpaid");
    crash();
    var id = new ActorId("sale", "1");
    long epoch = admin().read(id).orElseThrow().epoch();

    var found = sales.find(system(), ACME).entries();

    assertEquals(Phase.WAITING, found.getFirst().status().phase());
    assertEquals(Optional.empty(), found.getFirst().result());
    assertEquals(Optional.empty(), found.getFirst().ended());
    assertEquals(new Sale("acme", List.of("unpaid", "tea")), found.getLast().input());
    assertEquals(Optional.of(2), found.getLast().result());
    assertEquals(start, found.getLast().started());
    assertEquals(Optional.of(end), found.getLast().ended());
    assertEquals(epoch, admin().read(id).orElseThrow().epoch());
  }

  @Test
  @Tag("WQ-1")
  void workflowIsListedOnceWhileItChangesItsPhase() {
    for (int i = 0; i < 10; i++) {
      String name = "sale" + i;
      var sale = sales.on(system(), name).start(new Sale("acme", List.of("unpaid")));
      var paid =
          CompletableFuture.runAsync(
              () -> {
                sale.deliver("1", new Paid());
                assertEquals(1, sale.result(LONG));
              },
              Thread::startVirtualThread);
      do {
        assertEquals(List.of(name), names(ALL.withNamePrefix(name)));
      } while (!paid.isDone());
      paid.join();
    }
  }

  @Test
  @Tag("WQ-2")
  void keysAndNamesStayText() {
    List<String> keys = List.of("007", "7", "", "a", "A", ODD, "界".repeat(255));
    keys.forEach(key -> sell("n" + keys.indexOf(key), key));
    for (String key : keys) {
      assertEquals(List.of("n" + keys.indexOf(key)), names(ALL.withKey(TENANT, key)));
      assertEquals(List.of("n" + keys.indexOf(key)), namesForTools("tenant=" + key));
    }
    assertEquals(List.of("tenant=" + ODD), KeyFilter.keysOf(admin(), new ActorId("sale", "n5")));

    List<String> odd = List.of(ODD + 3, ODD + 2, ODD + 1);
    odd.forEach(name -> sell(name, "acme"));
    assertEquals(odd, names(ACME.withNamePrefix(ODD)));
    assertEquals(3, names(ALL.withNamePrefix(ODD)).size());
    assertEquals(List.of(), names(ALL.withNamePrefix("*")));
    assertEquals(List.of(), names(ACME.withNamePrefix("%")));
  }

  @Test
  @Tag("WQ-2")
  void forksAndNewStartsHaveTheKeys() {
    assertEquals(List.of(), names(ACME));
    List.of("1", "2", "3").forEach(name -> sell(name, "acme", "sold out"));
    tick();
    awaitRest(sales.on(system(), "2").withOverride().fork("2-fork", "pack"));
    awaitRest(sales.on(system(), "3").startOver("0-again", true));

    assertEquals(List.of("0-again", "3", "2-fork", "2", "1"), names(ACME));
  }

  @Test
  void toolsPageThroughSeveralTypesWithTheSameStart() {
    var returns = type("return").withIndex(TENANT);
    var gifts = type("gift");
    types = List.of(sales.actors(), returns.actors(), gifts.actors());
    for (var type : List.of(gifts, returns, sales)) {
      sales = type;
      List.of("1", "2").forEach(name -> sell(name, "acme"));
      assertEquals(2, names(type.equals(gifts) ? ALL : ACME).size());
    }
    List<String> found = new ArrayList<>();
    Optional<NewestFirst.Place> next = Optional.empty();
    do {
      var page = NewestFirst.read(admin(), List.of(), filter("tenant=acme"), next, 1).orElseThrow();
      page.rows().forEach(it -> found.add(it.actor().toString()));
      next = page.next();
    } while (next.isPresent());

    assertEquals(List.of("return:2", "return:1", "sale:2", "sale:1"), found);
  }

  @Test
  @Tag("WQ-3")
  void existingWorkflowsGetNewAndChangedKeysWithoutWakingUp() {
    deploy(PLAIN);
    sell("2", "acme");
    tick();
    sell("1", "acme", "unpaid");
    assertStoredKeys();
    long epoch = admin().read(new ActorId("sale", "2")).orElseThrow().epoch();

    deploy(PLAIN.withIndex(TENANT));
    assertEquals(List.of("1", "2"), names(ACME));

    deploy(PLAIN.withIndex(Index.of("tenant", Sale.class, it -> Set.of("eu-" + it.tenant()))));
    Await.untilPasses(
        PATIENCE, () -> assertEquals(List.of("1", "2"), names(ALL.withKey(TENANT, "eu-acme"))));
    assertEquals(List.of(), names(ACME));
    assertEquals(epoch, admin().read(new ActorId("sale", "2")).orElseThrow().epoch());
  }

  @Test
  @Tag("WQ-4")
  void erasureAndRetentionDeleteTheKeysEvenOfARemovedIndex() {
    sell("erased", "acme");
    sell("expired", "acme");
    sell("open", "acme", "unpaid");
    assertTrue(system().erase(sales.actors(), "erased"));
    assertEquals(List.of("open", "expired"), names(ACME));
    assertStoredKeys("expired", "open");

    deploy(PLAIN);
    clock().jumpUntil(Duration.ofMinutes(31), () -> assertEquals(List.of("open"), names(ALL)));
    assertStoredKeys("open");
    sell("expired", "other");
    assertEquals(List.of("open"), namesForTools("tenant=acme"));
  }

  @Test
  @Tag("WQ-4")
  void keysThatRelease6LeavesBehindMatchNothingAndAreDeleted() {
    sell("gone", "acme");
    sell("reused", "acme");
    assertEquals(2, names(ACME).size());
    deploy(PLAIN);
    if (setup == Setup.MEMORY) { // this store has no data of format 6
      assertFalse(stores.get().ended().deleteUntil("sale", time.now()));
    } else {
      List.of("entry", "state", "ended").forEach(table -> sql("delete from talma_" + table));
    }
    tick();
    sell("reused", "other");
    assertEquals(List.of(), namesForTools("tenant=acme"));
    assertEquals(
        List.of(),
        NewestFirst.read(admin(), List.of(), filter("tenant=acme"), Optional.empty(), 9)
            .orElseThrow()
            .rows());
    assertEquals(List.of(), KeyFilter.keysOf(admin(), new ActorId("sale", "reused")));

    declareIndexes();
    Await.untilPasses(
        PATIENCE, () -> assertEquals(List.of("reused"), names(ALL.withKey(TENANT, "other"))));
    assertStoredKeys("reused");
  }

  private void assertStoredKeys(String... workflows) {
    if (setup != Setup.MEMORY) {
      assertEquals(
          List.of(workflows),
          sql("select name from talma_index union select name from talma_indexed order by 1"));
    }
  }

  @Test
  void faultyIndexIsLoggedAndStopsNoWorkflow() {
    try (var log = new LoggedErrors()) {
      sell("1", "x".repeat(256), "tea");

      assertEquals(List.of("1"), names(ALL.withKey(ITEM, "tea").withPhases(Phase.DONE)));
      log.awaitLine("ERROR The state of sale:1 gets no keys in the index \"tenant\"");
    }
  }

  @Test
  void wrongQueriesNameTheirMistake() {
    List.of("1", "2").forEach(name -> sell(name, "acme"));
    String cursor = sales.find(system(), ALL.withLimit(1)).next().orElseThrow();

    assertRejected("cursor", () -> sales.find(system(), ACME.withCursor(cursor)));
    assertRejected("cursor", () -> sales.find(system(), ALL.withCursor("page 2")));
    assertRejected("withIndex", () -> names(ALL.withKey(Order.STATUS, "open")));
    assertRejected("needs a key", () -> names(ALL.withStarted(Instant.EPOCH, Instant.MAX)));
    assertRejected("The time range is empty", () -> ALL.withChanged(Instant.MAX, Instant.MIN));
    assertRejected("at least 1", () -> ALL.withLimit(0));
    assertRejected("already", () -> sales.withIndex(TENANT));
    assertRejected("[tenat]", () -> namesForTools("tenat=acme"));
  }

  private static void assertRejected(String part, Executable call) {
    assertContains(part, assertThrows(IllegalArgumentException.class, call).getMessage());
  }

  @Test
  @Tag("WQ-6")
  void customStoreRunsTheWorkflowsAndSaysWhatItCannotQuery() {
    Supplier<Store> own = stores;
    stores =
        () ->
            Spy.on(
                own.get(),
                (method, _, call) -> method.equals("admin") ? Optional.empty() : call.run());
    sell("1", "acme", "tea");
    assertEquals(List.of("1"), sales.list(system(), Phase.DONE, "", 9));
    assertContains("Store.admin()", assertThrows(IllegalStateException.class, () -> names(ALL)));
    assertStoredKeys();

    crash();
    stores = () -> withCustomAdmin(own.get());
    assertContains("by key", assertThrows(IllegalStateException.class, () -> names(ACME)));
    if (setup == Setup.MEMORY) {
      assertContains(
          "StoreAdmin.newest", assertThrows(IllegalStateException.class, () -> names(ALL)));
    } else {
      assertEquals("acme", sales.find(system(), ALL).entries().getFirst().input().tenant());
    }
  }

  private static Store withCustomAdmin(Store store) {
    Object admin =
        Proxy.newProxyInstance(
            Store.class.getClassLoader(),
            new Class<?>[] {StoreAdmin.class},
            (_, method, arguments) -> method.invoke(store.admin().orElseThrow(), arguments));
    return Spy.on(
        store, (method, _, call) -> method.equals("admin") ? Optional.of(admin) : call.run());
  }

  @Test
  @Tag("WQ-3")
  void changedIndexIsRepairedBesideOneThatThrows() {
    var failing =
        PLAIN.withIndex(Index.of("first", Sale.class, it -> Set.of(it.items().getFirst())));
    deploy(failing.withIndex(TENANT));
    sell("1", "old");
    assertEquals(List.of(), names(ACME));
    deploy(failing.withIndex(Index.of("tenant", Sale.class, _ -> Set.of("acme"))));
    clock().advanceUntil(Duration.ofMillis(200), () -> assertEquals(List.of("1"), names(ACME)));
  }

  /// A shortened prefix would find a next page among the others.
  @Test
  @Tag("WQ-1")
  void storeSearchesTheWholePrefix() {
    List<String> all =
        List.of("n#1", "n|1", "nö1", "n%1", "n_1", "n!1", "n\\1", "n]1", "n\0a", "n😀1", "n！1");
    all.forEach(it -> sell(it, "acme"));
    for (String name : all) {
      for (String prefix : List.of(name, name.substring(0, name.length() - 1))) {
        assertEquals(List.of(name), names(ALL.withNamePrefix(prefix)));
        assertEquals(List.of(name), names(ACME.withNamePrefix(prefix)));
        assertEquals(
            List.of(name),
            byName(prefix).page(admin(), WorkflowFilter.START, 9).rows().stream()
                .map(it -> it.actor().name())
                .toList());
      }
      var page = NewestFirst.read(admin(), admin().groups(1), byName(name), Optional.empty(), 1);
      page.ifPresent(it -> assertEquals(Optional.empty(), it.next(), name));
    }
    assertEquals(10, byName("n*1").page(admin(), WorkflowFilter.START, 99).rows().size());
  }

  private static WorkflowFilter byName(String name) {
    return new WorkflowFilter(
        Optional.empty(),
        Optional.empty(),
        name,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
