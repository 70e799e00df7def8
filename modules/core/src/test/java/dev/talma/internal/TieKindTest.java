package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TieKindTest {
  /// The rows of the manual's table "What survives" that are about ties.
  private static final Map<String, List<TieKind>> ROWS =
      Map.of(
          "timers of `ctx.timers()`", List.of(TieKind.KEYED_TIMER),
          "open `ctx.askAll` and `ctx.async`", List.of(TieKind.ASK, TieKind.ASYNC_WORK),
          "children and monitors", List.of(TieKind.CHILD, TieKind.MONITOR),
          "readers of the actor's stream", List.of(TieKind.READERS));

  /// `PathDeclarationsTest` checks which cells of the other rows say "lost".
  @Test
  void manualSaysWhatTheTableDoes() throws IOException {
    List<List<String>> table = whatSurvives();
    assertEquals(
        List.of(
            "", "crash, and the actor resumes", "crash, and the actor restarts", "move", "kill"),
        table.getFirst());
    assertEquals(ROWS.size(), table.stream().filter(it -> ROWS.containsKey(it.getFirst())).count());
    for (List<String> row : table.subList(1, table.size())) {
      List<String> cells = row.subList(1, row.size());
      if (ROWS.containsKey(row.getFirst())) {
        ROWS.get(row.getFirst()).forEach(it -> assertEquals(cellsOf(it), cells, it.name()));
      } else {
        assertEquals(
            List.of(),
            cells.stream().filter(it -> !it.equals("kept") && !it.equals("lost")).toList());
      }
    }
  }

  /// An actor that resumes stays in its run, and no tie outlives its process.
  private static List<String> cellsOf(TieKind kind) {
    String ended = kind == TieKind.READERS ? "subscribe again" : "lost";
    String moved =
        switch (kind.move) {
          case MOVES -> "kept";
          case WAITS -> "awaited; in a shutdown for 8 s";
          default -> ended;
        };
    return List.of("kept", kind.restart == TieKind.Restart.KEPT ? "kept" : ended, moved, ended);
  }

  private static List<List<String>> whatSurvives() throws IOException {
    return Files.readAllLines(Path.of("../../docs/manual/one-page.md")).stream()
        .dropWhile(line -> !line.equals("## What survives"))
        .dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|"))
        .filter(line -> !line.startsWith("|---"))
        .map(line -> Stream.of(line.substring(1).split("\\|")).map(String::strip).toList())
        .toList();
  }

  @Test
  void eachTieEndsOnceAlthoughAnotherOneThrowsOrCancelsIt() {
    var cancels = new AtomicInteger();
    try (var system = ActorSystem.create("ties")) {
      Actor<String> subscriber =
          (_, _) -> {
            var inner = new AtomicReference<Cancellable>();
            var _ = Cancellable.endingWithRun(() -> inner.get().cancel());
            inner.set(Cancellable.endingWithRun(cancels::incrementAndGet));
            var _ =
                Cancellable.endingWithRun(() -> {
                  throw new IllegalStateException("the connection is closed");
                });
            var _ = Cancellable.endingWithRun(() -> cancels.addAndGet(10));
          };
      var _ = system.spawn(subscriber).onExit().toCompletableFuture().join();
    }
    assertEquals(11, cancels.get());
  }

  private record Inspect(boolean setsTimer) implements Request<Inspect, Optional<Ties>> {}

  @Test
  void actorGetsItsRecordOnlyWithItsFirstTie() {
    Actor<Inspect> inspected =
        Actor.handler(() ->
            (request, ctx) -> {
              if (request.setsTimer()) {
                ctx.timers().start("later", request, Duration.ofDays(1));
              }
              ctx.reply(request, Optional.ofNullable(Ties.ifAny(ActorRuntime.of(ctx))));
            });
    var type =
        ActorType.of("inspected", Inspect.class, () -> inspected)
            .withIdleTimeout(Duration.ofDays(1));
    try (var system = ActorSystem.create("ties")) {
      var actor = system.actor(type, "a");
      assertNull(actor.ask(new Inspect(false)).orElse(null));
      assertNull(actor.ask(new Inspect(false)).orElse(null));
      assertNotNull(actor.ask(new Inspect(true)).orElse(null));
    }
  }
}
