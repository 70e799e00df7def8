package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.DURABLE;
import static dev.talma.actors.paths.ActorPlace.NAMED;
import static dev.talma.actors.paths.ActorPlace.REMOTE_DURABLE;
import static dev.talma.actors.paths.ActorPlace.SPAWNED;
import static dev.talma.actors.paths.ActorPlace.TRIAL;
import static dev.talma.actors.paths.IntendedDifference.ENDS_AT_A_MOVE;
import static dev.talma.actors.paths.IntendedDifference.NOT_STORED;
import static dev.talma.actors.paths.IntendedDifference.RESTART_INSTEAD_OF_RESUME;
import static dev.talma.actors.paths.IntendedDifference.RETRY;
import static dev.talma.actors.paths.IntendedDifference.ROLLBACK;
import static dev.talma.actors.paths.PathCase.thenThrows;
import static dev.talma.actors.paths.Word.ask;
import static dev.talma.actors.paths.Word.tell;

import dev.talma.Actor;
import dev.talma.ReplyTo;
import dev.talma.Stash;
import dev.talma.durable.ParkedWork;
import java.util.List;
import java.util.stream.Stream;

/// The cases about the order of messages, replies, forwards and deferred replies.
final class ReplyCases {
  private ReplyCases() {}

  static List<PathCase> all() {
    return Stream.of(replies(), forwards(), deferredReplies()).flatMap(List::stream).toList();
  }

  private static List<PathCase> replies() {
    return List.of(
        new PathCase("messages keep their order")
            .client(client -> client.ask("a").send("b", "c").read())
            .sees("ok [a, b, c]"),
        new PathCase("a request gets no reply")
            .on(
                "mute",
                actor -> {
                  actor.request();
                  actor.add("x");
                })
            .client(client -> client.ask("mute").read())
            .sees("NotAnswered [x]"),
        new PathCase("a send and an ask keep their order")
            .on(
                "go",
                actor -> {
                  actor.twin().send(tell("1"));
                  actor.ctx.ask(actor.twin(), ask("2"), _ -> tell("got"));
                  actor.twin().send(tell("3"));
                })
            .client(client -> client.ask("go").readTwin())
            .sees("ok [1, 2, 3]"),
        new PathCase("a receiver answers the sender")
            .on("go", actor -> actor.peer().send(tell("who")))
            .client(client -> client.ask("go").read())
            .sees("ok [you] peer:who"),
        new PathCase("only an ask has time left")
            .on("left", actor -> actor.add(actor.ctx.timeLeft().isPresent()))
            .client(client -> client.ask("left").send("left").read())
            .sees("ok [true, false]"),
        new PathCase("a repeated id gets its first reply")
            .only(ExecutionPath::isDurable)
            .withEachKind()
            .client(client -> client.ask("a").askOnce("1", "read").ask("b").askOnce("1", "read"))
            .sees("ok [a] ok [a]"),
        new PathCase("a command is confirmed")
            .on("go", ReplyCases::confirm)
            .client(client -> client.see(cell -> cell.actor().askAsync(new Word.Command("go"))))
            .sees("DONE"),
        new PathCase("a command is confirmed before a throw")
            .on("go", thenThrows(ReplyCases::confirm))
            .client(client -> client.see(cell -> cell.actor().askAsync(new Word.Command("go"))))
            .sees("DONE")
            .but(ROLLBACK, "TargetStopped(No)"),
        new PathCase("a blocking ask follows a send")
            .on(
                "go",
                actor -> {
                  actor.peer().send(tell("1"));
                  actor.add(actor.peer().ask(ask("2")).items().getFirst());
                })
            .client(client -> client.ask("go").read())
            .sees("ok [yes] peer:1 peer:2")
            .orRefused(ExecutionPath::isDurable));
  }

  private static void confirm(Invocation actor) {
    actor.ctx.reply((Word.Command) actor.message);
  }

  private static List<PathCase> forwards() {
    PathCase.Code forward = actor -> actor.ctx.forward(actor.request(), actor.peer());
    return List.of(
        new PathCase("a request is forwarded")
            .on("hi", forward)
            .on("no", forward)
            .client(client -> client.ask("hi").ask("no"))
            .sees("[yes] RequestFailed(No) peer:hi peer:no"),
        new PathCase("a request is forwarded before a throw")
            .on("hi", forward.thenThrows())
            .client(client -> client.ask("hi"))
            .sees("[yes] peer:hi")
            .but(ROLLBACK, "TargetStopped(No)"),
        new PathCase("a job is forwarded to a worker that fails once")
            .only(path -> path.is(SPAWNED, NAMED, DURABLE, REMOTE_DURABLE))
            .on("go", actor -> actor.twin().send(ask("job")))
            .on("job", actor -> actor.ctx.forward(actor.request(), actor.ctx.spawn(worker(actor))))
            .client(client -> client.ask("go").waitAMinute().act(ReplyCases::retryParked))
            .sees("ok")
            .but(RETRY, "ok peer:job"),
        new PathCase("a job is forwarded to a worker that does not reply")
            .only(path -> !path.is(TRIAL)) // which reports the child
            .on("go", actor -> actor.twin().send(ask("job")))
            .on(
                "job",
                actor ->
                    actor.ctx.forward(
                        actor.request(),
                        actor.ctx.spawn(
                            Actor.handler(Word.class, () -> (job, _) -> actor.cell.hear(job)))))
            .client(client -> client.ask("go").waitAMinute().act(ReplyCases::retryParked))
            .sees("ok peer:job"));
  }

  /// Does the work of an operator.
  private static void retryParked(PathCell cell) {
    if (cell.path.isDurable()) {
      ParkedWork parked = cell.system().parkedWork();
      parked.list(1_000).stream()
          .filter(
              it -> it.receiver().name().equals(cell.actor(cell.system(), PathCell.TWIN).name()))
          .forEach(it -> parked.retry(it.id()));
    }
  }

  private static Actor<Word> worker(Invocation parent) {
    return Actor.handler(
        Word.class,
        () ->
            (job, ctx) -> {
              parent.failOnce();
              parent.cell.hear(job);
              ctx.reply((Word.Ask) job, Bag.of());
            });
  }

  private static List<PathCase> deferredReplies() {
    PathCase.Code defer = actor -> actor.cell.asker = actor.ctx.deferReply(actor.request());
    PathCase.Code answer = actor -> actor.cell.asker.reply(Bag.of("yours"));
    return List.of(
        new PathCase("a later message gives the reply")
            .withLateReply()
            .on("wait", defer)
            .on("go", answer)
            .client(client -> client.ask("wait").ask("go"))
            .sees("[yours] ok")
            .orRefused(path -> path.is(TRIAL))
            .but(ENDS_AT_A_MOVE, "TargetStopped ok")
            .but(NOT_STORED, "TargetStopped ok"),
        new PathCase("a reply is deferred before a throw")
            .withLateReply()
            .on("wait", defer.thenThrows())
            .on("go", answer)
            .client(client -> client.ask("wait").ask("go"))
            .sees("[yours] ok")
            .orRefused(path -> path.is(TRIAL))
            .but(ENDS_AT_A_MOVE, "TargetStopped ok")
            .but(NOT_STORED, "TargetStopped ok")
            .but(RESTART_INSTEAD_OF_RESUME, "TargetStopped(No) ok"),
        new PathCase("background work gives the reply")
            .on(
                "go",
                actor -> {
                  ReplyTo<Bag> asker = actor.ctx.deferReply(actor.request());
                  actor.ctx.<Bag>async(
                      () -> Bag.of("slow"),
                      result -> {
                        asker.complete(result);
                        return tell("done");
                      });
                })
            .client(client -> client.ask("go").read())
            .sees("[slow] [done]"),
        new PathCase("requests wait in a stash")
            .withLateReply()
            .start(actor -> actor.cell.stash = Stash.of(actor.realContext, 10))
            .on(
                "job",
                actor -> {
                  if (actor.has("open")) {
                    actor.add(actor.message.bag().items());
                  } else {
                    actor.request();
                    actor.cell.stash.stash();
                  }
                })
            .on(
                "open",
                actor -> {
                  actor.add("open");
                  actor.cell.stash.unstashAll();
                })
            .client(client ->
                client.ask("job", _ -> Bag.of("1")).ask("job", _ -> Bag.of("2")).ask("open").read())
            .sees("ok ok ok [open, [1], [2]]")
            .but(NOT_STORED, "TargetStopped TargetStopped ok [open]"));
  }
}
