package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.durable.Rows;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.testkit.ExportedWork;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportTest {
  private static final String NAME = " o\\1=\né😀 ";

  private static final Rows<Integer> SEEN = Rows.of("seen", Integer.class);

  @TempDir Path folder;
  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final List<Map<String, Integer>> seen = new CopyOnWriteArrayList<>();
  private volatile boolean isMended;

  private final WorkflowType<String, String> checkout =
      WorkflowType.resilient(
          "checkout",
          String.class,
          String.class,
          (input, flow) -> {
            flow.run("charge", _ -> effects.add("charge"));
            flow.sleep("pause", Duration.ZERO);
            failUnlessMended(input);
            flow.run("ship", _ -> effects.add("ship"));
            return input;
          });

  private final ActorType<Integer> counter =
      ActorType.of(
              "counter",
              Integer.class,
              () ->
                  Actor.<Integer, Integer>stateful(
                      () -> 0,
                      (sum, number, ctx) -> {
                        if (number > 0) {
                          ctx.remind("later", Duration.ofSeconds(1), -1);
                        } else {
                          failUnlessMended("at " + sum);
                          effects.add("handled at " + sum);
                        }
                        return sum + number;
                      }))
          .withState(Integer.class)
          .durable();

  private void failUnlessMended(String text) {
    if (!isMended) {
      throw new IllegalStateException(text);
    }
  }

  private TestSystem start(Store store) {
    return start(store, counter, checkout.actors());
  }

  private static TestSystem start(Store store, ActorType<?>... types) {
    return TestSystem.create(
        "shop",
        test -> test.withVirtualTime().withSystem(s -> s.withStore(store).withTypes(types)));
  }

  @Test
  void stuckWorkflowFailsInATestAndGoesOnWithMendedCode() {
    Path database = folder.resolve("shop.db");
    Path file = folder.resolve("order.talma");
    try (var system = start(Stores.sqlite(database))) {
      system.crashes().tolerateAll();
      var order = checkout.on(system, NAME).start(NAME);
      system.await("it is stuck", () -> order.status().phase() == Phase.STUCK);
    }
    Run.of("workflows", "export", "checkout", "typo", file, "--sqlite", database).fails(3, "typo");
    Run.of("workflows", "export", "checkout", NAME, file, "--sqlite", database)
        .prints("order.talma");
    Run.of("workflows", "export", "checkout", NAME, file, "--sqlite", database).fails(1, "exists");

    try (var system = start(new MemoryStore())) {
      ExportedWork work = ExportedWork.read(file);
      assertEquals(
          NAME, assertThrows(AssertionError.class, () -> work.run(system)).getCause().getMessage());
      isMended = true;
      ExportedWork.read(file).run(system);
      assertEquals(List.of("charge"), effects);

      work.restore(system);
      var order = checkout.on(system, work.name());
      order.retry();
      assertEquals(NAME, TestWorkflows.finish(system, order));
      assertEquals(List.of("charge", "ship"), effects);
      assertThrows(IllegalStateException.class, () -> work.restore(system));
    }
  }

  @Test
  void parkedWorkMeetsTheStateOfItsReceiver() throws IOException {
    Path database = folder.resolve("shop.db");
    Path file = folder.resolve("parked.talma");
    try (var system = start(Stores.sqlite(database))) {
      system.crashes().tolerateAll();
      system.actor(counter, "c").send(41);
      system.await(
          "it is parked",
          () -> {
            system.advance(Duration.ofSeconds(5));
            return system.parkedWork().count() == 1;
          });
      Run.of(
              "parked",
              "export",
              system.parkedWork().list(1).getFirst().id(),
              file,
              "--sqlite",
              database)
          .prints();
    }
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    // as some editors save it
    Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", " \r\n"));
    ExportedWork work = ExportedWork.read(file);
    try (var system = start(new MemoryStore())) {
      assertEquals(
          "at 41",
          assertThrows(AssertionError.class, () -> work.run(system)).getCause().getMessage());
    }
    isMended = true;
    try (var system = start(new MemoryStore())) {
      work.run(system);
      assertEquals(List.of("handled at 41"), effects);
    }
  }

  @Test
  void rowsAreListedAndExportedWithTheirActor() {
    Path database = folder.resolve("shop.db");
    Path file = folder.resolve("parked.talma");
    ActorType<Integer> type =
        ActorType.of("shelf", Integer.class, () -> Actor.<Integer>handler(() -> this::see))
            .withState(Integer.class)
            .durable()
            .withRows(SEEN);
    try (var system = start(Stores.sqlite(database), type)) {
      system.crashes().tolerateAll();
      system.actor(type, "s").send(41);
      system.actor(type, "s").send(42);
      system.await(
          "it is parked",
          () -> {
            system.advance(Duration.ofSeconds(5));
            return system.parkedWork().count() == 1;
          });
      String id = system.parkedWork().list(1).getFirst().id();
      Run.of("parked", "export", id, file, "--sqlite", database).prints();
    }
    Run.of("state", "show", "shelf", "s", "--sqlite", database).prints("rows:", "seen");
    String page =
        Run.of("state", "rows", "shelf", "s", "seen", "--after", NAME + 41, "--sqlite", database)
            .prints("42");
    assertFalse(page.contains("41"), page);
    Run.of("state", "rows", "shelf", "s", "typo", "--sqlite", database).fails(3, "[seen]");

    isMended = true;
    try (var system = start(new MemoryStore(), type)) {
      ExportedWork.read(file).run(system);
      assertEquals(List.of(Map.of(NAME + 41, 41, NAME + 42, 42)), seen);
    }
  }

  private void see(int number, Context<Integer> ctx) {
    if (number > 0) {
      ctx.rows(SEEN).put(NAME + number, number);
      ctx.remind("later", Duration.ofSeconds(1), -1);
    } else {
      failUnlessMended("not yet");
      seen.add(ctx.rows(SEEN).after("", 10));
    }
  }

  @Test
  void otherFileIsRefused() throws IOException {
    Path file = Files.writeString(folder.resolve("other.json"), "{}");
    assertThrows(IllegalArgumentException.class, () -> ExportedWork.read(file));
  }
}
