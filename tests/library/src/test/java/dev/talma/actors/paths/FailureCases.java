package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.MOVED;
import static dev.talma.actors.paths.IntendedDifference.NEW_START;
import static dev.talma.actors.paths.IntendedDifference.NOT_STORED;
import static dev.talma.actors.paths.IntendedDifference.REPEATED_ASK;
import static dev.talma.actors.paths.IntendedDifference.RESTART_INSTEAD_OF_RESUME;
import static dev.talma.actors.paths.IntendedDifference.RETRY;
import static dev.talma.actors.paths.IntendedDifference.ROLLBACK;
import static dev.talma.actors.paths.IntendedDifference.SHARED_IN_MEMORY;
import static dev.talma.actors.paths.IntendedDifference.STORED_STATE;
import static dev.talma.actors.paths.IntendedDifference.STORED_TIMEOUT;
import static dev.talma.actors.paths.PathCase.SOON;
import static dev.talma.actors.paths.PathCase.thenThrows;
import static dev.talma.actors.paths.Word.ask;
import static dev.talma.actors.paths.Word.tell;

import dev.talma.Restart;
import java.util.List;
import java.util.stream.Stream;

/// The cases about failed requests, crashes and rollbacks.
final class FailureCases {
  private FailureCases() {}

  static final class NoFunds extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  static List<PathCase> all() {
    return Stream.of(failedRequests(), crashes()).flatMap(List::stream).toList();
  }

  private static List<PathCase> failedRequests() {
    PathCase.Code reject = actor -> actor.ctx.fail(actor.request(), new NoFunds());
    return List.of(
        new PathCase("ctx.fail rolls nothing back")
            .on(
                "no",
                actor -> {
                  actor.add("x");
                  actor.peer().send(tell("hi"));
                  actor.ctx.fail(actor.request(), new PathCase.No());
                })
            .client(client -> client.ask("no").read())
            .sees("RequestFailed(No) [x] peer:hi"),
        new PathCase("a request is failed before a throw")
            .on("no", reject.thenThrows())
            .client(client -> client.ask("no"))
            .sees("RequestFailed(NoFunds)")
            .but(ROLLBACK, "TargetStopped(No)"),
        new PathCase("a failure keeps its class")
            .on("no", reject)
            .client(client ->
                client.see(cell ->
                    cell.actor()
                        .askAsync(ask("no"))
                        .handle((_, failure) -> failure.getCause() instanceof NoFunds)))
            .sees("true"),
        new PathCase("a repeated failure keeps its class")
            .only(ExecutionPath::isDurable)
            .on("no", reject)
            .client(client -> client.askOnce("1", "no").askOnce("1", "no"))
            .sees("RequestFailed(NoFunds) RequestFailed(NoFunds)"));
  }

  private static List<PathCase> crashes() {
    PathCase.Code save =
        actor -> {
          actor.add("x");
          actor.ctx.save(actor.state);
        };
    PathCase.Code resume =
        actor -> {
          actor.request();
          actor.ctx.resume(new PathCase.No());
        };
    return List.of(
        new PathCase("a message throws after a change")
            .withEachKind()
            .on("boom", thenThrows(actor -> actor.add("x")))
            .client(client -> client.ask("a").ask("boom").read())
            .sees("ok TargetStopped(No) [a]")
            .but(SHARED_IN_MEMORY, ExecutionPath::hasMutableState, "ok TargetStopped(No) [a, x]"),
        new PathCase("a message saves")
            .only(ExecutionPath::savesItself)
            .on("go", save)
            .client(client -> client.ask("go").read())
            .sees("ok [x]"),
        new PathCase("a message throws after a save")
            .only(ExecutionPath::savesItself)
            .on("boom", save.thenThrows())
            .client(client -> client.ask("boom").send("b").read())
            .sees("TargetStopped(No) [b]")
            .but(NEW_START, path -> path.is(MOVED), "TargetStopped(No) [x, b]"),
        new PathCase("a message throws after its reply")
            .on("boom", thenThrows(actor -> actor.ctx.reply(actor.request(), Bag.of("ok"))))
            .client(client -> client.ask("boom"))
            .sees("ok")
            .but(ROLLBACK, "TargetStopped(No)"),
        new PathCase("a message resumes after its own failure")
            .on("boom", resume)
            .client(client -> client.ask("a").ask("boom").read())
            .sees("ok TargetStopped(No) [a]"),
        new PathCase("a message resumes, and throws")
            .on("boom", resume.thenThrows())
            .client(client -> client.ask("a").ask("boom").read())
            .sees("ok TargetStopped(No) [a]"),
        new PathCase("a message throws beside a deadline")
            .on("hold", actor -> actor.setDeadline("free", SOON))
            .on("boom", thenThrows(_ -> {}))
            .client(client -> client.ask("hold").ask("boom").waitAMinute().read())
            .sees("ok TargetStopped(No) [free]")
            .but(NOT_STORED, "ok TargetStopped(No) []")
            .but(RESTART_INSTEAD_OF_RESUME, "ok TargetStopped(No) []")
            .but(STORED_TIMEOUT, "ok TargetStopped(No) [free]"),
        new PathCase("a message from another actor throws once")
            .on(
                "go",
                actor -> {
                  actor.twin().send(tell("1"));
                  actor.twin().send(tell("2"));
                })
            .on(
                "1",
                actor -> {
                  actor.failOnce();
                  actor.add("1");
                })
            .client(client -> client.ask("go").waitAMinute().readTwin())
            .sees("ok [2]")
            .but(RETRY, "ok [1, 2]"),
        new PathCase("a request throws once")
            .on(
                "go",
                actor -> {
                  actor.failOnce();
                  actor.add("x");
                })
            .client(client -> client.ask("go").waitAMinute().read())
            .sees("TargetStopped(No) []")
            .but(REPEATED_ASK, "ok [x]"),
        new PathCase("an actor restarts")
            .supervised(Restart.always())
            .on("boom", thenThrows(_ -> {}))
            .client(client -> client.ask("a").send("boom", "b").read())
            .sees("ok [b]")
            .but(STORED_STATE, "ok [a, b]"));
  }
}
