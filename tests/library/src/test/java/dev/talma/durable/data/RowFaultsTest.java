package dev.talma.durable.data;

import static dev.talma.durable.data.Shelf.COUNTS;
import static dev.talma.durable.data.Shelf.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.ActorId;
import dev.talma.durable.Rows;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.store.Rehearsal;
import dev.talma.store.RehearsalReport;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.Fault;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.TestSystem;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rows while the store is slow, away or unfit, and through seeded faults.
class RowFaultsTest {
  private final Shelf shelf = new Shelf();
  private final MemoryStore store = new MemoryStore();

  private static ActorSystem start(Store store, ActorType<?> type) {
    return ActorSystem.create(
        "shop", s -> s.withStore(store).withTypes(type).withAskTimeout(DataTestBase.PATIENCE));
  }

  private Shelf.Run increment() {
    return shelf.show(ctx -> {
      int next = ctx.rows(COUNTS).get("a").orElse(0) + 1;
      ctx.rows(COUNTS).put("a", next);
      return next;
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"loop", "handler"})
  @Tag("DA-24")
  @Tag("long")
  void rowsAgreeWithASortedMapThroughSeededFaults(String name) {
    Set<Fault> seen = new HashSet<>();
    Simulation.defaults()
        .withSeeds(20)
        .withFaults(10, 2)
        .check(trial -> {
          trial.start(new MemoryStore(), shelf.type);
          var model = new RowModel(trial.random());
          for (int i = 0; i <= 25; i++) {
            RowModel.Step step = i < 25 ? model.next() : model.all();
            Shelf.Run run = shelf.show(step::run);
            String id = "step " + i;
            assertEquals(
                step.result(), trial.request(it -> it.actor(shelf.type, name).askOnce(id, run)));
          }
          seen.addAll(trial.faults());
        });
    var wanted =
        List.of(
            Fault.CRASH_BEFORE_COMMIT,
            Fault.CRASH_AFTER_COMMIT,
            Fault.LOST_STORE_ANSWER,
            Fault.STORE_OUTAGE,
            Fault.MOVE);
    assertTrue(seen.containsAll(wanted), seen::toString);
  }

  @Test
  @Tag("long")
  @Tag("DA-24")
  void rowsFollowTheirActorsToOtherNodes() throws SQLException {
    DataSource source = TestPostgres.newSchema();
    long seed = Long.getLong("talma.seed", System.nanoTime());
    var random = new Random(seed);
    List<RowModel> models = Stream.generate(() -> new RowModel(random)).limit(20).toList();
    try (var cluster =
        DevelopmentCluster.start(
            3,
            node ->
                node.withTypes(shelf.type)
                    .withSystem(s ->
                        s.withStore(Stores.postgres(source))
                            .withAskTimeout(DataTestBase.PATIENCE)))) {
      var first = cluster.node(0);
      var leaving = cluster.node(1);
      for (int round = 0; round < 6; round++) {
        if (round == 3) {
          assertTrue(
              IntStream.range(0, models.size())
                  .anyMatch(i ->
                      first
                          .owner(shelf.type, "s" + i)
                          .orElseThrow()
                          .name()
                          .equals(leaving.name())));
          leaving.close();
        }
        for (int i = 0; i < models.size(); i++) {
          RowModel.Step step = round < 5 ? models.get(i).next() : models.get(i).all();
          assertEquals(
              step.result(),
              first.actor(shelf.type, "s" + i).ask(shelf.show(step::run)),
              "seed " + seed);
        }
      }
    }
  }

  @Test
  @Tag("DA-24")
  void readOfAnUnstoredChangeDoesNotWaitForTheStore() {
    try (var system = start(store, shelf.type)) {
      var actor = system.actor(shelf.type, "a");
      assertEquals("1", actor.ask(increment()));
      store.hold();
      var put = actor.askAsync(shelf.change(ctx -> ctx.rows(COUNTS).put("a", 5)));
      var seen = new CompletableFuture<Optional<Integer>>();
      actor.send(shelf.change(ctx -> seen.complete(ctx.rows(COUNTS).get("a"))));
      try {
        Await.until("the actor has read", seen::isDone);
        assertEquals(Optional.of(5), seen.join());
        assertFalse(put.isDone());
      } finally {
        store.release();
      }
    }
  }

  @Test
  @Tag("DA-24")
  void readWaitsThroughAnOutage() {
    try (var system = start(store, shelf.type)) {
      var actor = system.actor(shelf.type, "a");
      assertEquals("1", actor.ask(increment()));
      store.disconnect();
      var second = actor.askAsync(increment());
      Await.until("the outage is known", () -> !system.problems().now().isEmpty());
      assertFalse(second.isDone());
      store.reconnect();
      assertEquals("2", second.join());
    }
  }

  @Test
  @Tag("DA-24")
  void refusedStepLeavesNoRowInMemory() {
    try (var system = start(store, shelf.type)) {
      var actor = system.actor(shelf.type, "a");
      assertEquals("1", actor.ask(increment()));
      store.rejectNext(new ActorId("shelf", "a"));
      assertFails("has refused a change", () -> actor.ask(increment()));
      assertEquals("2", actor.ask(increment()));
    }
  }

  @Test
  void rowsOutliveAnIdleEndAndTheLeaseOfAnActorWithoutAState() {
    var type = shelf.type.withIdleTimeout(Duration.ofSeconds(1));
    try (var system =
        TestSystem.create(
            "shop",
            test -> test.withVirtualTime().withSystem(s -> s.withStore(store).withTypes(type)))) {
      var actor = system.actor(type, "a");
      assertEquals("1", actor.ask(increment()));
      long epoch = store.read(new ActorId("shelf", "a")).orElseThrow().epoch();
      for (int minute = 0; minute < 30; minute++) {
        system.advance(Duration.ofMinutes(1));
      }
      assertEquals("2", actor.ask(increment()));
      assertTrue(store.read(new ActorId("shelf", "a")).orElseThrow().epoch() > epoch);
    }
  }

  @Test
  @Tag("DA-27")
  void unfitTypeIsRefused() {
    assertFails(
        "rows cannot be stored",
        () -> start(store, shelf.bare.withRows(Rows.of("t", Thread.class))).close());
    assertFails("already", () -> shelf.type.withRows(COUNTS));
    assertFails("cannot be \"a b\"", () -> Rows.of("a b", Integer.class));
    var plain = ActorType.of("plain", Shelf.Run.class, shelf.bare.factory());
    assertFails("call durable() before withRows", () -> plain.withRows(COUNTS));
    try (var system = start(store, plain)) {
      assertFails("is not durable", () -> system.actor(plain, "a").ask(increment()));
    }
  }

  @Test
  @Tag("DA-26")
  void rehearsalReadsEachRowAndNamesUndeclaredOnes(@TempDir Path folder) {
    Path file = folder.resolve("shop.db");
    try (var system = start(Stores.sqlite(file), shelf.type)) {
      assertEquals("1", system.actor(shelf.type, "a").ask(increment()));
    }
    RehearsalReport fitting = Rehearsal.of(file, shelf.type).run();
    assertEquals(List.of(), fitting.findings());
    assertEquals(1, fitting.checked().get("rows"));
    for (var changed :
        List.of(Rows.of("renamed", Integer.class), Rows.of("counts", Boolean.class))) {
      RehearsalReport report = Rehearsal.of(file, shelf.bare.withRows(changed)).run();
      assertTrue(report.findings().getFirst().isBreak(), report::toString);
      DataTestBase.assertContains("counts", report);
    }
  }
}
