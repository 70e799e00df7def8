package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.DURABLE;
import static dev.talma.actors.paths.ActorPlace.NAMED;
import static dev.talma.actors.paths.ActorPlace.RESTARTED;
import static dev.talma.actors.paths.ActorPlace.SPAWNED;
import static dev.talma.actors.paths.IntendedDifference.SERIALIZED_REPLY;
import static dev.talma.actors.paths.IntendedDifference.SHARED_IN_MEMORY;
import static dev.talma.actors.paths.PathCase.PAIRS;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.RequestFailedException;
import dev.talma.actors.paths.PathCase.Pair;
import dev.talma.otp.Agent;
import dev.talma.otp.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The cases about shared and mutable values, and about nulls.
final class ValueCases {
  /// More elements than the check of a shared initial state reads for one message.
  private static final Bag TABLE = new Bag.Mutable(new ArrayList<>(Collections.nCopies(2000, "x")));

  private ValueCases() {}

  static List<PathCase> all() {
    return Stream.of(sharedValues(), copies(), hiddenValues(), unwritableStates(), rows(), nulls())
        .flatMap(List::stream)
        .toList();
  }

  private static List<PathCase> sharedValues() {
    return List.of(
        new PathCase("a reply is the state, which then changes")
            .withEachKind()
            .client(client -> client.ask("a").read().ask("b"))
            .sees("ok [a] ok")
            .but(
                SHARED_IN_MEMORY,
                path -> path.hasMutableState() && path.is(SPAWNED, NAMED),
                "ok [a, b] ok"),
        new PathCase("two actors keep one message")
            .withEachKind()
            .on("keep", actor -> actor.state = actor.message.bag())
            .client(client -> client.act(ValueCases::sendOneKitToBoth).ask("gift").readTwin())
            .sees("ok [kit]")
            .but(
                SHARED_IN_MEMORY,
                path -> path.hasMutableValues() && path.is(SPAWNED, NAMED),
                "ok [kit, gift]"),
        new PathCase("two names begin with one constant")
            .withEachKind()
            .only(path -> path.is(NAMED, DURABLE) && !path.savesItself())
            .start(actor -> actor.state = actor.cell.constant)
            .client(client -> client.ask("a").readTwin())
            .sees("ok []")
            .orRefused(ExecutionPath::hasMutableState),
        new PathCase("two names begin with one concurrent list")
            .only(path -> path.is(NAMED, DURABLE) && !path.savesItself())
            .start(actor -> actor.state = actor.cell.concurrentConstant)
            .client(client -> client.ask("a").readTwin())
            .sees("ok []")
            .orRefused(path -> !path.isDurable()),
        new PathCase("a buffer is sent, extended, and sent again")
            .withEachKind()
            .only(path -> path.isDurable() || path.isInCluster())
            .on(
                "flush",
                withBuffer((actor, buffer) -> {
                  actor.ctx.ask(
                      actor.peer(), new Word.Ask("first", buffer), _ -> Word.tell("done"));
                  actor.ctx.ask(
                      actor.peer(),
                      new Word.Ask("second", buffer.plus("b")),
                      _ -> Word.tell("done"));
                }))
            .client(client -> client.ask("flush"))
            .sees("ok peer:first[a] peer:second[a, b]"),
        new PathCase("a buffer is sent and cleared")
            .withEachKind()
            .only(path -> path.isDurable() || path.isInCluster())
            .on(
                "flush",
                withBuffer((actor, buffer) -> actor.peer().send(new Word.Tell("batch", buffer))))
            .client(client -> client.ask("flush"))
            .sees("ok peer:batch[a]"),
        new PathCase("a buffer is forwarded and cleared")
            .withEachKind()
            .only(path -> path.isDurable() || path.isInCluster())
            .on(
                "flush",
                withBuffer((actor, buffer) -> {
                  actor.request();
                  actor.ctx.forward(new Word.Ask("batch", buffer), actor.peer());
                }))
            .client(client -> client.ask("flush"))
            .sees("[yes] peer:batch[a]"),
        new PathCase("a buffer is the reply, and is cleared")
            .withEachKind()
            .only(path -> path.isDurable() || path.isInCluster())
            .on("flush", withBuffer((actor, buffer) -> actor.ctx.reply(actor.request(), buffer)))
            .client(client -> client.ask("flush"))
            .sees("[a]"),
        new PathCase("odd strings come back")
            .on(
                "check",
                actor -> actor.reply(actor.state.items().equals(List.of("\0", "\ud800", ""))))
            .client(client -> client.send("\0", "\ud800", "").ask("check"))
            .sees("[true]"));
  }

  private static void sendOneKitToBoth(PathCell cell) {
    var kit = new Word.Tell("keep", cell.bag("kit"));
    cell.actor().send(kit);
    cell.actor(cell.system(), PathCell.TWIN).send(kit);
  }

  /// Hands a buffer over, and then clears it for its next use.
  private static PathCase.Code withBuffer(BiConsumer<Invocation, Bag> handOver) {
    return actor -> {
      Bag buffer = actor.cell.bag("a");
      handOver.accept(actor, buffer);
      buffer.cleared();
    };
  }

  /// A graph in which each level has the next level twice.
  private record Level(Bag bag, List<Level> below) {}

  private static List<PathCase> copies() {
    return List.of(
        new PathCase("a graph with shared parts is sent")
            .withEachKind()
            .on(
                "send",
                actor -> {
                  var graph = new Level(actor.cell.bag("leaf"), List.of());
                  for (int i = 0; i < 72; i++) {
                    graph = new Level(actor.cell.bag(), List.of(graph, graph));
                  }
                  reporter(actor, ValueCases::lowestBag).send(graph);
                })
            .client(client -> client.ask("send"))
            .sees("ok peer:got[leaf]"),
        new PathCase("one value is sent to two actors")
            .withEachKind()
            .on(
                "send",
                actor -> {
                  var first = new AtomicReference<Level>();
                  Function<Level, Bag> comparing =
                      got ->
                          first.compareAndSet(null, got) || first.get() == got
                              ? Bag.of("shared")
                              : Bag.of("apart");
                  var one = reporter(actor, comparing);
                  var other = reporter(actor, comparing);
                  var value = new Level(actor.cell.bag("a"), List.of());
                  one.send(value);
                  other.send(value);
                })
            .client(client -> client.ask("send"))
            .sees("ok peer:got[shared] peer:got[shared]"),
        new PathCase("two names begin with one large table")
            .only(path -> path.is(NAMED, DURABLE) && !path.savesItself())
            .start(actor -> actor.state = TABLE)
            .on("size", actor -> actor.reply(actor.state.items().size()))
            .client(
                client -> client.ask("size").see(cell -> cell.ask(PathCell.TWIN, Word.ask("size"))))
            .sees("[2000] [2000]"));
  }

  private static Bag lowestBag(Level level) {
    return level.below.isEmpty() ? level.bag : lowestBag(level.below.getLast());
  }

  /// {@return an actor in memory beside the actor of a case, which shows the client what it has got}
  private static ActorRef<Level> reporter(Invocation actor, Function<Level, Bag> shown) {
    PathCell cell = actor.cell;
    return actor
        .ctx
        .system()
        .spawn(
            Actor.<Level>handler(
                () -> (level, _) -> cell.hear(new Word.Tell("got", shown.apply(level)))));
  }

  private static List<PathCase> unwritableStates() {
    return List.of(
        choosing("a state gets a value of its declared class", Bag.Payment::new)
            .client(ClientScript::read)
            .sees("ok ok [a, pay]"),
        choosing("a state gets a value of a subclass", Bag.Card::new)
            .only(path -> path.isDurable() || !path.savesItself())
            .client(ClientScript::read)
            .sees("ok ok [a, pay]")
            .orRefused(path -> path.isDurable() || path.canMove()),
        choosing("a state gets a value of a subclass, and a deadline is cancelled", Bag.Card::new)
            .only(path -> !path.savesItself() && !path.is(RESTARTED))
            .on("a", actor -> actor.setDeadline("free", PathCase.SOON))
            .client(client -> client.waitAMinute().read())
            .sees("ok ok [pay]")
            .orRefused(path -> path.isDurable() || path.canMove()));
  }

  private static PathCase choosing(String name, Supplier<Bag.Payment> payment) {
    return new PathCase(name)
        .withEachKind()
        .only(path -> path.is(ValueKind.BEAN))
        .on(
            "pay",
            actor -> {
              ((Bag.Bean) actor.state).payment = payment.get();
              actor.add("pay");
              actor.cancelDeadline("free");
            })
        .client(client -> client.ask("a").ask("pay"));
  }

  private static List<PathCase> hiddenValues() {
    return List.of(
        new PathCase("a reply has a transient field")
            .withEachKind()
            .only(path -> path.is(ValueKind.BEAN))
            .on(
                "get",
                actor -> {
                  var account = new Bag.Bean();
                  account.isBlocked = true;
                  actor.reply = account;
                })
            .client(client ->
                client.see(cell ->
                    cell.actor()
                        .askAsync(Word.ask("get"))
                        .thenApply(it -> ((Bag.Bean) it).isBlocked)))
            .sees("true")
            .but(SERIALIZED_REPLY, "false"),
        billing("retried work asks with another value", "b")
            .sees("TargetStopped(No) [ReusedId] peer:book[a]"),
        billing("retried work asks with an equal value", "a")
            .sees("TargetStopped(No) [yes] peer:book[a]"));
  }

  /// The first attempt books the invoice "a", and then fails.
  private static PathCase billing(String name, String invoiceOfRetry) {
    return new PathCase(name)
        .withEachKind()
        .only(ExecutionPath::isDurable)
        .on(
            "bill",
            actor -> {
              Bag invoice = actor.cell.bag(actor.cell.hasFailed.get() ? invoiceOfRetry : "a");
              try {
                actor.reply = actor.durablePeer().ask(new Word.Ask("book", invoice));
              } catch (RequestFailedException failed) {
                actor.reply(Observation.textOf(failed.getCause()));
              }
              actor.failOnce();
            })
        .client(client -> client.askOnce("1", "bill").askOnce("1", "bill"));
  }

  private static List<PathCase> rows() {
    return List.of(
        redeeming("a changed row is put under another key", changed -> changed)
            .sees("ok ok [voucher] []"),
        redeeming(
                "an unchanged part of a changed row is put under another key",
                changed -> new Pair(Bag.of(), changed.second()))
            .sees("ok TargetStopped(StateNotStored) [voucher] [none]"));
  }

  /// Takes the voucher out of a customer's row in place, and puts only another row.
  private static PathCase redeeming(String name, UnaryOperator<Pair> parcelOf) {
    return new PathCase(name)
        .withEachKind()
        .withStoredData()
        .only(ExecutionPath::hasMutableState)
        .on(
            "join",
            actor ->
                actor
                    .ctx
                    .rows(PAIRS)
                    .put("ada", new Pair(actor.cell.bag("voucher"), actor.cell.bag("Leeds"))))
        .on(
            "redeem",
            actor -> {
              Pair ada = actor.ctx.rows(PAIRS).get("ada").orElseThrow();
              ada.first().cleared();
              actor.ctx.rows(PAIRS).put("parcel", parcelOf.apply(ada));
            })
        .on("ada", ValueCases::replyWithRow)
        .on("parcel", ValueCases::replyWithRow)
        .client(client -> client.ask("join").ask("redeem").ask("ada").ask("parcel"));
  }

  private static void replyWithRow(Invocation actor) {
    actor.reply =
        actor.ctx.rows(PAIRS).get(actor.message.text()).map(Pair::first).orElse(Bag.of("none"));
  }

  private static List<PathCase> nulls() {
    return List.of(
        new PathCase("a state has a null")
            .withEachKind()
            .on("null", actor -> actor.add(null))
            .on("size", actor -> actor.reply(actor.state.items().size()))
            .client(client -> client.ask("a").ask("null").ask("size"))
            .sees("ok ok [2]"),
        new PathCase("a request has a null")
            .withEachKind()
            .client(client -> client.ask("a", cell -> cell.bag("b", null)).read())
            .sees("ok [a]"),
        new PathCase("a reply has a null")
            .withEachKind()
            .on(
                "get",
                actor -> {
                  actor.add("x");
                  actor.reply = actor.cell.bag("a", null);
                })
            .client(client -> client.ask("get").read())
            .sees("[a, null] [x]"),
        new PathCase("a task and an agent return null")
            .on(
                "work",
                actor -> {
                  ActorSystem system = actor.ctx.system();
                  actor.add(Task.async(actor.realContext, () -> null).join());
                  actor.add(Task.parallelMap(system, List.of(1), 1, _ -> null).getFirst());
                  actor.add(Agent.start(system, () -> 0).get(_ -> null));
                })
            .client(client -> client.ask("work").read())
            .sees("ok [null, null, null]"),
        new PathCase("a reply is null")
            .on(
                "get",
                actor -> {
                  actor.add("x");
                  actor.ctx.reply(actor.request(), null);
                })
            .client(client -> client.ask("get").read())
            .sees("TargetStopped(NullPointer) []"));
  }
}
