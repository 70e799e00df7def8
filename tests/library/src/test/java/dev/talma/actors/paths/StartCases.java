package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorStyle.LOOP;
import static dev.talma.actors.paths.ActorStyle.MACHINE;
import static dev.talma.actors.paths.IntendedDifference.STORED_STATE;
import static dev.talma.actors.paths.PathCase.thenThrows;
import static dev.talma.actors.paths.Word.ask;

import dev.talma.Restart;
import dev.talma.Supervision;
import java.util.List;
import java.util.UUID;

/// The cases about the initialization code.
final class StartCases {
  private StartCases() {}

  static List<PathCase> all() {
    return List.of(
        new PathCase("the initial state is random")
            .start(actor -> actor.add(UUID.randomUUID()))
            .client(client ->
                client
                    .act(cell -> cell.lastRead = cell.actor().ask(ask("read")))
                    .see(cell -> cell.actor().ask(ask("read")).equals(cell.lastRead)))
            .sees("true"),
        new PathCase("the first start throws")
            .withLateReply()
            .supervised(Restart.always())
            .start(Invocation::failOnce)
            .client(client -> client.ask("a").read())
            .sees("ok [a]"),
        new PathCase("a later start throws, and the actor restarts")
            .withLateReply()
            .supervised(Restart.always())
            .start(StartCases::failOnceWithSavedState)
            .client(client -> client.ask("a").ask("b").read())
            .sees("ok ok [a, b]"),
        new PathCase("a later start throws, and the actor resumes")
            .only(path -> !path.is(LOOP))
            .start(StartCases::failOnceWithSavedState)
            .client(client -> client.ask("a").wake().read())
            .sees("ok [a]"),
        new PathCase("a later start throws, and a function chooses the supervision")
            .supervised(Supervision.byCause(_ -> Supervision.resume()))
            .start(StartCases::failOnceWithSavedState)
            .client(client -> client.ask("a").wake().read())
            .sees("ok [a]"),
        new PathCase("a start throws after onRestore has changed the state")
            .withEachKind()
            .only(path -> path.startsAgain() && !path.is(MACHINE))
            .supervised(Restart.always())
            .start(actor -> {
              actor.ctx.onRestore(
                  Bag.class,
                  (Bag state) -> actor.cell.hasFailed.get() ? state : state.plus("half"));
              failOnceWithSavedState(actor);
            })
            .client(client -> client.ask("a").wake().read())
            .sees("ok [a]"),
        failingForAWhile("restarts").supervised(Restart.always()),
        failingForAWhile("resumes").only(path -> !path.is(LOOP)),
        new PathCase("a message throws after a later start")
            .supervised(Restart.always())
            .on("boom", thenThrows(_ -> {}))
            .client(client -> client.ask("a").ask("boom").read())
            .sees("ok TargetStopped(No) []")
            .but(STORED_STATE, "ok TargetStopped(No) [a]"),
        new PathCase("the first event throws")
            .only(ExecutionPath::isNamed)
            .start(actor -> actor.next = "load")
            .on(
                "load",
                actor -> {
                  actor.failOnce();
                  actor.addOnce("loaded");
                })
            .client(client -> client.wake().waitAMinute().read())
            .sees("[loaded]"),
        new PathCase("the first event rejects")
            .only(path -> path.isNamed() && path.isOtp())
            .start(actor -> actor.next = "load")
            .on(
                "load",
                actor -> {
                  if (!actor.cell.hasFailed.getAndSet(true)) {
                    throw new RejectionCases.Declined(1);
                  }
                  actor.addOnce("loaded");
                })
            .client(client -> client.wake().waitAMinute().read())
            .sees("[loaded]"),
        new PathCase("a message reads the saved state")
            .only(path -> !path.is(MACHINE))
            .on("saved", actor -> actor.reply = actor.ctx.saved(Bag.class).orElseThrow())
            .client(client -> client.ask("a").ask("b").ask("saved"))
            .sees("ok ok [a, b]"),
        new PathCase("the first event of a later start throws")
            .supervised(Restart.always())
            .start(actor -> actor.next = "load")
            .on(
                "load",
                actor -> {
                  if (actor.has("a")) {
                    actor.failOnce();
                  }
                })
            .client(client -> client.ask("a").wake().read())
            .sees("ok [a]"));
  }

  /// The actor moves again while it waits for its restart.
  private static PathCase failingForAWhile(String supervision) {
    return new PathCase("each start throws for a while, and the actor " + supervision)
        .start(actor -> {
          if (actor.cell.isSettingMissing) {
            throw new PathCase.No();
          }
        })
        .client(client ->
            client
                .ask("a")
                .act(cell -> cell.isSettingMissing = true)
                .wake()
                .wake()
                .act(cell -> cell.isSettingMissing = false)
                .waitAMinute()
                .read())
        .sees("ok [a]");
  }

  private static void failOnceWithSavedState(Invocation actor) {
    if (actor.ctx.saved(Object.class).isPresent()) {
      actor.failOnce();
    }
  }
}
