package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.RESTARTED;
import static dev.talma.actors.paths.ActorPlace.SPAWNED;
import static dev.talma.actors.paths.ActorStyle.MACHINE;
import static dev.talma.actors.paths.ActorStyle.STATEFUL;
import static dev.talma.actors.paths.Word.ask;
import static dev.talma.actors.paths.Word.tell;

import dev.talma.ActorRef;
import dev.talma.TaskResult;
import dev.talma.durable.Store;
import dev.talma.otp.GenServer;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

/// The cases about the start and the shutdown of a whole system or node.
final class SystemCases {
  private SystemCases() {}

  static List<PathCase> all() {
    return List.of(
        endlessWork("a first event", 0, PathCell::actor),
        endlessWork("a first event's result", 2, PathCell::actor),
        endlessWork("a first event after GenServer.start", 0, SystemCases::startServer)
            .only(path -> path.is(SPAWNED)),
        endlessWork("a first event's result after GenServer.start", 2, SystemCases::startServer)
            .only(path -> path.is(SPAWNED)),
        startOnAClosedStore("a durable type").only(ExecutionPath::isDurable).sees("store closed"),
        startOnAClosedStore("a type in memory")
            .only(path -> path.isNamed() && !path.isDurable())
            .sees("started"));
  }

  /// The actor reads lines in the background, as from a socket, and after the last line none comes.
  private static PathCase endlessWork(
      String origin, int lines, Function<PathCell, ActorRef<Word>> start) {
    return new PathCase("a shutdown loses nothing by the endless ctx.async of " + origin)
        .only(path -> path.isOtp() && !path.is(RESTARTED))
        .start(actor -> actor.next = "connect")
        .on("connect", actor -> readLine(actor, lines))
        .on(
            "line",
            actor -> {
              actor.add("line");
              readLine(actor, lines);
            })
        .client(client -> client.act(cell -> awaitLines(start.apply(cell), lines)))
        .thenShutDown()
        .sees("closed");
  }

  /// The first events of such an actor run only after its starter has got the reply.
  private static ActorRef<Word> startServer(PathCell cell) {
    return cell.path.is(MACHINE)
        ? GenServer.start(cell.system(), () -> new CaseMachine(cell))
        : GenServer.start(cell.system(), () -> new CaseServer(cell));
  }

  private static void awaitLines(ActorRef<Word> actor, int lines) {
    Await.until(
        "the actor has all lines",
        PathSystems.PATIENCE,
        () -> actor.ask(ask("read")).items().size() == lines);
  }

  private static void readLine(Invocation actor, int lines) {
    var left = new Semaphore(lines - actor.state.items().size());
    actor.ctx.async(
        () -> {
          left.acquire();
          return "line";
        },
        result -> tell(result instanceof TaskResult.Success ? "line" : "read"));
  }

  private static PathCase startOnAClosedStore(String type) {
    return new PathCase("a system with " + type + " starts on a closed store")
        .only(path -> path.is(STATEFUL))
        .client(client -> client.act(SystemCases::startOnAClosedStore));
  }

  private static void startOnAClosedStore(PathCell cell) throws IOException {
    try {
      cell.startAndCloseAnotherSystem(closedStore());
      cell.observe("started");
    } catch (IllegalStateException e) {
      cell.observe(e.getMessage().matches("The store .* is closed.*") ? "store closed" : e);
    }
  }

  /// A `MemoryStore` stays open.
  private static Store closedStore() throws IOException {
    Path folder = Files.createTempDirectory("talma-paths");
    try (Store store = Stores.sqlite(folder.resolve("closed.db"))) {
      return store;
    } finally {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
