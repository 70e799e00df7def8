package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorStyle.MACHINE;
import static dev.talma.actors.paths.IntendedDifference.NAME_LIVES_ON;
import static dev.talma.actors.paths.IntendedDifference.ROLLBACK;
import static dev.talma.actors.paths.IntendedDifference.STOP_RESULT;
import static dev.talma.actors.paths.IntendedDifference.STORED_STATE;
import static dev.talma.actors.paths.IntendedDifference.STORED_TIMEOUT;
import static dev.talma.actors.paths.PathCase.SOON;
import static dev.talma.actors.paths.PathCase.thenThrows;
import static dev.talma.actors.paths.Word.tell;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.Restart;
import java.util.List;
import java.util.stream.Stream;

/// The cases about the ways to end, and about the clean-up.
final class StopCases {
  private StopCases() {}

  static List<PathCase> all() {
    return Stream.of(stops(), ownEnds(), cleanUps()).flatMap(List::stream).toList();
  }

  private static List<PathCase> stops() {
    return List.of(
        new PathCase("an actor replies and stops")
            .on(
                "bye",
                actor -> {
                  actor.add("x");
                  actor.peer().send(tell("bye"));
                  actor.stops = true;
                })
            .client(client -> client.ask("bye").read())
            .sees("ok NoProcess peer:bye")
            .but(NAME_LIVES_ON, "ok [] peer:bye")
            .but(STORED_STATE, "ok [x] peer:bye"),
        new PathCase("an actor stops without a reply")
            .on(
                "bye",
                actor -> {
                  actor.request();
                  actor.stops = true;
                })
            .client(client -> client.ask("bye"))
            .sees("NotAnswered")
            .but(STOP_RESULT, "TargetStopped"),
        new PathCase("an actor stops with what a move would lose")
            .on(
                "bye",
                actor -> {
                  actor.ctx.deferReply(actor.request());
                  actor.ctx.spawn(Actor.<String>handler(() -> (_, _) -> {}));
                  actor.stops = true;
                })
            .client(client -> client.ask("bye"))
            .sees("TargetStopped"),
        new PathCase("an actor kills itself with a deferred reply")
            .on(
                "bye",
                actor -> {
                  actor.ctx.deferReply(actor.request());
                  actor.self().kill();
                })
            .client(client -> client.ask("bye"))
            .sees("TargetStopped"),
        new PathCase("an actor in memory stops with a state that cannot move")
            .only(path -> !path.isDurable())
            .on(
                "bye",
                actor -> {
                  actor.add(null);
                  actor.stops = true;
                })
            .client(client -> client.ask("bye"))
            .sees("ok"),
        new PathCase("a stop follows a crash")
            .supervised(Restart.always())
            .on("boom", thenThrows(_ -> {}))
            .on("row", actor -> actor.peer().send(tell("row")))
            .client(client ->
                client
                    .ask("a")
                    .act(cell -> {
                      ActorRef<Word> actor = cell.actor();
                      Stream.of("boom", "row")
                          .forEach(it -> cell.path.style().send(actor, tell(it)));
                      actor.stop();
                    }))
            .sees("ok")
            .but(NAME_LIVES_ON, "ok peer:row"),
        new PathCase("a stop ends a deadline")
            .on("hold", actor -> actor.setDeadline("free", SOON))
            .on("free", actor -> actor.peer().send(tell("free")))
            .client(client -> client.ask("hold").stop().waitAMinute())
            .sees("ok")
            .but(STORED_TIMEOUT, "ok peer:free"));
  }

  private static List<PathCase> ownEnds() {
    PathCase.Code stop = actor -> actor.ctx.stop();
    PathCase.Code stopNow = actor -> actor.ctx.stopNow();
    PathCase.Code endNormally = actor -> actor.ctx.stopNow(ExitReason.normal());
    return List.of(
        ending("ctx.stop", stop).sees("ok Shutdown"),
        ending("ctx.stop before a throw", stop.thenThrows())
            .sees("TargetStopped(No) Shutdown")
            .but(ROLLBACK, "TargetStopped(No) alive"),
        ending("ctx.stopNow", stopNow).sees("ok Shutdown"),
        ending("ctx.stopNow before a throw", stopNow.thenThrows())
            .sees("TargetStopped(No) Crashed"),
        ending("ctx.stopNow with a reason", endNormally).sees("ok Normal"),
        ending("ctx.stopNow with a reason before a throw", endNormally.thenThrows())
            .sees("TargetStopped(No) Crashed"));
  }

  private static PathCase ending(String how, PathCase.Code code) {
    return new PathCase("an actor ends by " + how)
        .on("bye", code)
        .client(client -> client.askAndSeeEnd("bye"));
  }

  private static List<PathCase> cleanUps() {
    return List.of(
        new PathCase("the clean-up flushes a batch")
            .withEachKind()
            .cleanUp(actor -> {
              actor.state.items().forEach(item -> actor.peer().send(tell(item)));
              actor.state = actor.state.cleared();
            })
            .client(client -> client.ask("a").ask("b").stop())
            .sees("ok ok peer:a peer:b"),
        new PathCase("the clean-up of a shutdown starts a named actor, and asks it")
            .only(path -> path.is(ActorPlace.RESTARTED))
            .cleanUp(actor -> {
              for (String item : actor.state.items()) {
                Bag _ = actor.durablePeer().ask(Word.ask(item));
              }
              actor.state = actor.state.cleared();
            })
            .client(client -> client.ask("a").read())
            .sees("ok [] peer:a"),
        new PathCase("the clean-up throws in the middle of its flush")
            .only(ExecutionPath::isDurable)
            .cleanUp(actor -> {
              for (String item : actor.state.items()) {
                actor.peer().send(tell(item));
                actor.failOnce();
              }
              actor.state = Bag.of();
            })
            .client(client -> client.send("a", "b").stop().wake().stop())
            .sees("peer:a peer:b"),
        new PathCase("the clean-up changes the state in place, and throws")
            .only(ExecutionPath::isDurable)
            .withEachKind()
            .cleanUp(thenThrows(actor -> actor.state.cleared()))
            .client(client -> client.ask("a").stop().read())
            .sees("ok [a]"),
        new PathCase("the clean-up saves, and throws")
            .only(path -> path.isDurable() && !path.is(MACHINE))
            .cleanUp(thenThrows(actor -> actor.ctx.save(Bag.of())))
            .client(client -> client.ask("a").stop().read())
            .sees("ok [a]"),
        new PathCase("the clean-up after a crash sends, and throws")
            .only(ExecutionPath::isDurable)
            .supervised(Restart.always())
            .on("boom", thenThrows(_ -> {}))
            .cleanUp(thenThrows(actor -> actor.peer().send(tell("bye"))))
            .client(client -> client.ask("a").ask("boom").read())
            .sees("ok TargetStopped(No) [a]"));
  }
}
