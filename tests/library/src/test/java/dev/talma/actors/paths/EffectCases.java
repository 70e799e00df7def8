package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.RESTARTED;
import static dev.talma.actors.paths.ActorPlace.TRIAL;
import static dev.talma.actors.paths.IntendedDifference.ENDS_AT_A_MOVE;
import static dev.talma.actors.paths.IntendedDifference.NOT_STORED;
import static dev.talma.actors.paths.IntendedDifference.RESTART_INSTEAD_OF_RESUME;
import static dev.talma.actors.paths.IntendedDifference.ROLLBACK;
import static dev.talma.actors.paths.PathCase.ROWS;
import static dev.talma.actors.paths.PathCase.SOON;
import static dev.talma.actors.paths.Word.ask;
import static dev.talma.actors.paths.Word.tell;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.cron.Cron;
import dev.talma.spi.Schedule;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A [pair of cases][EffectPair] for each method of a context or a reference that has an effect. The
/// methods that answer a request, save the state or end the actor are in the other cases.
final class EffectCases {
  private EffectCases() {}

  private static final Duration PERIOD = Duration.ofSeconds(25);

  static List<PathCase> all() {
    return Stream.of(messages(), signals(), storedData(), timers(), watches(), children())
        .flatMap(List::stream)
        .flatMap(pair -> pair.cases().stream())
        .toList();
  }

  private static List<EffectPair> messages() {
    return List.of(
        output("send", actor -> actor.peer().send(tell("hi"))),
        output("trySend", actor -> actor.peer().trySend(tell("hi"))),
        output("askAsync", actor -> actor.peer().askAsync(ask("hi"))),
        output("askAsync with a timeout", actor -> actor.peer().askAsync(ask("hi"), SOON)),
        new EffectPair(
                "send with a target for the reply",
                actor -> actor.peer().send(ask("hi"), actor.replies()))
            .shownBy(_ -> {}, "peer:hi peer:reply[yes]", "")
            .lostAfterThrow(ROLLBACK),
        heardByPeer("ask", actor -> actor.peer().ask(ask("hi"))),
        heardByPeer("ask with a timeout", actor -> actor.peer().ask(ask("hi"), SOON)),
        heardByPeer("askOnce", actor -> actor.durablePeer().askOnce("1", ask("hi"))),
        heardByPeer(
            "askOnce with a timeout", actor -> actor.durablePeer().askOnce("1", ask("hi"), SOON)),
        heardByPeer("call", actor -> actor.peer().call(ask("hi"))),
        heardByPeer("call with a timeout", actor -> actor.peer().call(ask("hi"), SOON)),
        heardByPeer("callOnce", actor -> actor.durablePeer().callOnce("1", ask("hi"))),
        heardByPeer(
            "callOnce with a timeout", actor -> actor.durablePeer().callOnce("1", ask("hi"), SOON)),
        new EffectPair("ctx.ask", actor -> actor.ctx.ask(actor.peer(), ask("hi"), _ -> tell("got")))
            .shownBy(ClientScript::read, "[got] peer:hi", "[]")
            .lostAfterThrow(ROLLBACK),
        contextAsk(
            "ctx.ask with a fallback",
            actor -> actor.ctx.ask(actor.peer(), ask("hi"), _ -> tell("got"), _ -> tell("failed"))),
        contextAsk(
            "ctx.ask with a timeout",
            actor ->
                actor.ctx.ask(
                    actor.peer(), ask("hi"), SOON, _ -> tell("got"), _ -> tell("failed"))),
        contextAsk(
            "ctx.askAll",
            actor ->
                actor.ctx.askAll(
                    List.of(1),
                    _ -> actor.realPeer(),
                    ask("hi"),
                    SOON,
                    results -> tell(results.failures().isEmpty() ? "got" : "failed"))));
  }

  private static EffectPair heardByPeer(String call, PathCase.Code code) {
    return new EffectPair(call, code).shownBy(_ -> {}, "peer:hi", "");
  }

  private static EffectPair output(String call, PathCase.Code code) {
    return heardByPeer(call, code).lostAfterThrow(ROLLBACK);
  }

  /// A rollback drops the request, so its ask fails.
  private static EffectPair contextAsk(String call, PathCase.Code code) {
    return new EffectPair(call, code)
        .shownBy(ClientScript::read, "[got] peer:hi", "[]")
        .afterThrow(ROLLBACK, "[failed]")
        .lostAfterThrow(RESTART_INSTEAD_OF_RESUME);
  }

  private static List<EffectPair> signals() {
    return List.of(
        endOfPeer("stop", actor -> actor.peer().stop(), "Shutdown").lostAfterThrow(ROLLBACK),
        endOfPeer("stop with a reason", actor -> actor.peer().stop(ExitReason.normal()), "Normal")
            .lostAfterThrow(ROLLBACK),
        endOfPeer("kill", actor -> actor.peer().kill(), "Killed"));
  }

  /// A restart of the system would end the peer, too.
  private static EffectPair endOfPeer(String call, PathCase.Code code, String reason) {
    ClientScript.Step watchPeer =
        cell -> {
          cell.peer().ask(ask("ping"));
          cell.peer().onExit().thenAccept(end -> cell.hear(tell(Observation.textOf(end))));
        };
    return new EffectPair(call, code)
        .both(it -> it.only(path -> !path.is(RESTARTED)).client(client -> client.act(watchPeer)))
        .shownBy(_ -> {}, "peer:" + reason, "");
  }

  private static List<EffectPair> storedData() {
    PathCase.Code remind = actor -> actor.ctx.remind("key", SOON, tell("due"));
    PathCase.Code emit = actor -> actor.ctx.emit(tell("event"));
    Schedule eachMinute = Cron.of("* * * * *", ZoneOffset.UTC);
    Consumer<ClientScript> countEvents =
        client ->
            client.see(cell ->
                cell.system()
                    .events(cell.type(), Word.Tell.class, cell.nameOf(PathCell.FIRST), 0, 10)
                    .size());
    return List.of(
        reminder("ctx.remind", remind),
        reminder("ctx.remindEvery", actor -> actor.ctx.remindEvery("key", PERIOD, tell("due"))),
        reminder("ctx.remindOn", actor -> actor.ctx.remindOn("key", eachMinute, tell("due"))),
        durable("ctx.cancelReminder", actor -> actor.ctx.cancelReminder("key"))
            .after(remind)
            .shownBy(EffectCases::readLater, "[]", "[due]")
            .lostAfterThrow(ROLLBACK),
        durable(
                "ctx.deleteState",
                actor -> {
                  actor.ctx.deleteState();
                  if (actor.cell.path.savesItself()) {
                    actor.state = Bag.of();
                  }
                })
            .after(actor -> actor.add("a"))
            .shownBy(client -> client.stop().read(), "[]", "[a]")
            .lostAfterThrow(ROLLBACK),
        durable(
                "ctx.stored",
                actor -> {
                  actor.peer().send(tell("hi"));
                  actor.ctx.stored();
                })
            .shownBy(_ -> {}, "peer:hi", ""),
        data("ctx.emit", emit).shownBy(countEvents, "1", "0").lostAfterThrow(ROLLBACK),
        data("ctx.deleteEvents", actor -> actor.ctx.deleteEvents())
            .after(emit)
            .shownBy(countEvents, "0", "1")
            .lostAfterThrow(ROLLBACK),
        data("a change of ctx.rows", actor -> actor.ctx.rows(ROWS).put("key", "row"))
            .both(it ->
                it.on("read", actor -> actor.reply(actor.ctx.rows(ROWS).get("key").isPresent())))
            .shownBy(ClientScript::read, "[true]", "[false]")
            .lostAfterThrow(ROLLBACK),
        data("a change of ctx.journal", actor -> actor.ctx.journal().append("entry", "{}"))
            .both(it -> it.on("read", actor -> actor.reply(actor.ctx.journal().size())))
            .shownBy(ClientScript::read, "[1]", "[0]")
            .lostAfterThrow(ROLLBACK));
  }

  private static EffectPair durable(String call, PathCase.Code code) {
    return new EffectPair(call, code).both(it -> it.only(ExecutionPath::isDurable));
  }

  private static EffectPair data(String call, PathCase.Code code) {
    return new EffectPair(call, code).both(PathCase::withStoredData);
  }

  private static EffectPair reminder(String call, PathCase.Code code) {
    return durable(call, code)
        .both(it -> it.on("due", actor -> actor.addOnce("due")))
        .shownBy(client -> readLater(client.waitAMinute()), "[due]", "[]")
        .lostAfterThrow(ROLLBACK);
  }

  private static void readLater(ClientScript client) {
    client.waitAMinute().read();
  }

  private static List<EffectPair> timers() {
    return List.of(
        timer(
            "timers.start", actor -> actor.ctx.timers().start("key", tell("tick"), SOON), "[tick]"),
        timer(
            "timers.startAtFixedRate",
            actor -> actor.ctx.timers().startAtFixedRate("key", tell("tick"), PERIOD),
            "[tick, tick]"),
        timer(
            "timers.startWithFixedDelay",
            actor -> actor.ctx.timers().startWithFixedDelay("key", tell("tick"), PERIOD),
            "[tick, tick]"),
        timerWithoutKey("ctx.schedule", actor -> actor.ctx.schedule(tell("tick"), SOON), "[tick]"),
        timerWithoutKey(
            "ctx.schedule of a request",
            actor -> actor.ctx.schedule(ask("tick"), SOON, actor.replies()),
            "[tick] peer:replyok"),
        timerWithoutKey(
            "ctx.scheduleEvery",
            actor -> actor.ctx.scheduleEvery(tell("tick"), PERIOD),
            "[tick, tick]"));
  }

  /// A rollback keeps a new timer. Otherwise, a poll that sets its next timer first would end.
  private static EffectPair timer(String call, PathCase.Code code, String ticks) {
    return new EffectPair(call, code)
        .shownBy(EffectCases::readLater, ticks, "[]")
        .lost(NOT_STORED)
        .lostAfterThrow(RESTART_INSTEAD_OF_RESUME);
  }

  private static EffectPair timerWithoutKey(String call, PathCase.Code code, String ticks) {
    return timer(call, code, ticks).both(it -> it.orRefused(ExecutionPath::canMove));
  }

  private static List<EffectPair> watches() {
    PathCase.Code trapAndLink =
        actor -> {
          actor.ctx.trapExits(exit -> tell(Observation.textOf(exit.reason())));
          actor.ctx.link(actor.peer());
        };
    return List.of(
        watch("ctx.monitor", WatchCases::monitorPeer, "[Shutdown]"),
        watch("ctx.monitor for a signal", actor -> actor.ctx.monitor(actor.peer()), "[signal]")
            .both(it -> it.only(ExecutionPath::isOtp)),
        watch("ctx.link with ctx.trapExits", trapAndLink, "[Shutdown]"),
        watch(
                "ctx.link with ctx.trapExits for a signal",
                actor -> {
                  actor.ctx.trapExits();
                  actor.ctx.link(actor.peer());
                },
                "[signal]")
            .both(it -> it.only(ExecutionPath::isOtp)),
        new EffectPair("ctx.unlink", actor -> actor.ctx.unlink(actor.peer()))
            .both(it -> it.only(path -> !path.isMoved() && !path.is(TRIAL, RESTARTED)).orReported())
            .after(trapAndLink)
            .shownBy(client -> client.stopPeer().read(), "[]", "[Shutdown]"),
        new EffectPair(
                "ctx.adapt",
                actor -> actor.cell.adapter = actor.ctx.adapt(String.class, Word::tell))
            .both(it -> it.only(path -> !path.is(RESTARTED)).orRefused(ExecutionPath::canMove))
            .shownBy(
                client -> client.act(cell -> cell.adapter.send("adapted")).read(),
                "[adapted]",
                "[]")
            .lostAfterThrow(RESTART_INSTEAD_OF_RESUME),
        new EffectPair(
                "onExit",
                actor -> {
                  actor.peer().ask(ask("ping"));
                  actor.peer().onExit().thenRun(() -> actor.cell.hear(tell("ended")));
                })
            .both(it -> it.only(path -> !path.isMoved() && !path.is(RESTARTED)))
            .shownBy(ClientScript::stopPeer, "peer:ended", ""));
  }

  private static EffectPair watch(String call, PathCase.Code code, String state) {
    return new EffectPair(call, code)
        .both(it -> it.only(path -> !path.is(RESTARTED)).orRefused(ExecutionPath::canMove))
        .shownBy(client -> client.stopPeer().read(), state, "[]")
        .lostAfterThrow(RESTART_INSTEAD_OF_RESUME);
  }

  private static List<EffectPair> children() {
    return List.of(
        child("ctx.spawn", actor -> actor.ctx.spawn(helper(actor)), "[]"),
        child("ctx.spawn with a name", actor -> actor.ctx.spawn("child", helper(actor)), "[]"),
        child("ctx.spawnLinked", actor -> actor.ctx.spawnLinked(helper(actor)), "[]"),
        child(
            "ctx.spawnLinked with a name",
            actor -> actor.ctx.spawnLinked("child", helper(actor)),
            "[]"),
        child(
            "ctx.spawnMonitored",
            actor -> actor.ctx.spawnMonitored(helper(actor), _ -> tell("down")),
            "[down]"),
        child(
            "ctx.spawnMonitored with a name",
            actor -> actor.ctx.spawnMonitored("child", helper(actor), _ -> tell("down")),
            "[down]"),
        child("ctx.scope", actor -> actor.ctx.scope().spawn(helper(actor)), "[]"),
        background("ctx.async", actor -> actor.ctx.async(() -> "work", _ -> tell("done"))),
        background(
            "ctx.async with a timeout",
            actor -> actor.ctx.async(() -> "work", SOON, _ -> tell("done"))));
  }

  /// {@return a child that tells the peer after a while that it still runs, and then ends}
  private static Actor<Word> helper(Invocation parent) {
    ActorRef<Word> peer = parent.realPeer();
    return (mailbox, ctx) -> {
      ctx.schedule(tell("child"), SOON);
      peer.send(mailbox.take());
    };
  }

  private static EffectPair child(String call, PathCase.Code code, String state) {
    return new EffectPair(call, code)
        .both(it -> it.orRefused(path -> path.is(TRIAL)))
        .shownBy(EffectCases::readLater, state + " peer:child", "[]")
        .lost(NOT_STORED)
        .lost(ENDS_AT_A_MOVE)
        .lostAfterThrow(RESTART_INSTEAD_OF_RESUME);
  }

  private static EffectPair background(String call, PathCase.Code code) {
    return new EffectPair(call, code)
        .shownBy(ClientScript::read, "[done]", "[]")
        .lostAfterThrow(RESTART_INSTEAD_OF_RESUME);
  }
}
