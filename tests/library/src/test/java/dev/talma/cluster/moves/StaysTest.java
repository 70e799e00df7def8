package dev.talma.cluster.moves;

import static dev.talma.cluster.moves.BusyPatterns.BEGIN;
import static dev.talma.cluster.moves.BusyPatterns.DAY;
import static dev.talma.cluster.moves.BusyPatterns.ask;
import static dev.talma.cluster.moves.Deploys.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.ExitReason;
import dev.talma.TaskResult;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.moves.BusyPatterns.Event;
import dev.talma.cluster.moves.BusyPatterns.Message;
import dev.talma.cluster.moves.BusyPatterns.Read;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The ends, timers and own messages of actors that stay on their old node for open work.
@Tag("long")
@Tag("C-64")
class StaysTest {
  private static final Duration SILENCE = Duration.ofSeconds(4);

  private final BusyPatterns patterns = new BusyPatterns();
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private Deploys cluster;

  @AfterEach
  void close() {
    patterns.answer.complete("paid");
    cluster.close();
  }

  private void start(int leaveSeconds, ActorType<?>... types) {
    List<ActorType<?>> all = new ArrayList<>(List.of(types));
    all.add(patterns.bank);
    cluster = new Deploys(1, all, c -> c.withLeaveTimeout(Duration.ofSeconds(leaveSeconds)));
  }

  private static String read(ActorRef<Message> actor) {
    return actor.ask(new Read(), PATIENCE);
  }

  /// Lets some actors begin their work, and adds a node. {@return actors that belong to that node now}
  private List<ActorRef<Message>> staying(ActorType<Message> type, int count) {
    var caller = (Cluster) cluster.caller();
    var all = IntStream.range(0, 60).mapToObj(i -> caller.actor(type, "" + i)).toList();
    all.forEach(it -> it.send(BEGIN));
    all.forEach(it -> assertEquals("begin", read(it)));
    Cluster next = cluster.join();
    List<ActorRef<Message>> some =
        Await.value(
            "the new owner",
            PATIENCE,
            () ->
                all.stream()
                    .filter(it ->
                        caller
                            .owner(type, it.name())
                            .filter(owner -> owner.id().equals(next.id()))
                            .isPresent())
                    .limit(count)
                    .toList(),
            it -> it.size() == count);
    some.forEach(it -> assertEquals("begin", read(it)));
    return some;
  }

  /// As [BusyPatterns#type], as a loop. It returns at `return`, and from `watch` on it reports a silence.
  private static ActorType<Message> loop(String name, BusyPatterns.Rule rule) {
    Actor<Message> actor =
        (mailbox, ctx) -> {
          String state = ctx.saved(String.class).orElse("new");
          Duration timeout = DAY;
          while (!state.equals("return")) {
            Message message = mailbox.poll(timeout).orElse(new Event("due"));
            if (message instanceof Event(String text)) {
              rule.on(text, ctx);
              timeout = text.equals("watch") ? SILENCE : timeout;
              state = text;
              ctx.save(state);
            } else {
              ctx.reply((Read) message, state);
            }
          }
        };
    return ActorType.of(name, Message.class, () -> actor)
        .withState(String.class)
        .withRole("worker");
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void ownEndCallsTheMoveOff(boolean isLoop, boolean closes) {
    BusyPatterns.Rule rule =
        (event, ctx) -> {
          switch (event) {
            case "begin" -> ask(ctx, patterns.bank, "done");
            case "stopNow" -> ctx.stopNow();
            case "stop" -> ctx.stop();
            case "crash" -> throw new IllegalStateException("planned");
            default -> {}
          }
        };
    var sessions = isLoop ? loop("session", rule) : patterns.type("session", _ -> {}, rule);
    start(300, sessions);
    var actors = staying(sessions, 4);
    Map<ActorRef<?>, ExitReason> reasons = monitor(actors);
    Cluster old = cluster.oldest();
    var left =
        closes
            ? CompletableFuture.runAsync(() -> cluster.leave(old), Thread::startVirtualThread)
            : CompletableFuture.completedFuture(null);

    List<String> ends = List.of("stopNow", "stop", "crash", isLoop ? "return" : "stopNow");
    IntStream.range(0, 4).forEach(i -> actors.get(i).send(new Event(ends.get(i))));

    Await.until("the monitor has seen each end", PATIENCE, () -> reasons.size() == 4);
    assertEquals(
        List.of("Shutdown", "Shutdown", "Crashed", isLoop ? "Normal" : "Shutdown"),
        actors.stream().map(it -> reasons.get(it).getClass().getSimpleName()).toList());
    actors.forEach(it -> assertEquals("new", read(it)));
    patterns.answer.complete("paid");
    var _ = left.join();
  }

  private Map<ActorRef<?>, ExitReason> monitor(List<ActorRef<Message>> actors) {
    Map<ActorRef<?>, ExitReason> reasons = new ConcurrentHashMap<>();
    var isWatching = new CompletableFuture<Boolean>();
    Actor<Runnable> watcher =
        (mailbox, ctx) -> {
          for (var each : actors) {
            ctx.monitor(each, down -> () -> reasons.put(each, down.reason()));
            var _ = read(each);
          }
          isWatching.complete(true);
          mailbox.forEach(Runnable::run);
        };
    var _ = cluster.caller().spawn(watcher);
    Await.until("the monitors", PATIENCE, isWatching::isDone);
    return reasons;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void messagesAfterAnOwnEndReachTheNextActorInOrder(boolean isDurable) {
    var plain =
        patterns.type(
            "log",
            _ -> {},
            (event, ctx) -> {
              switch (event) {
                case "begin" -> ask(ctx, patterns.bank, "done");
                case "end" -> ctx.stopNow();
                default -> seen.add(event);
              }
            });
    var type = isDurable ? plain.durable() : plain;
    start(300, type);
    var actor = staying(type, 1).getFirst();
    List<String> numbers = IntStream.range(0, 900).mapToObj(String::valueOf).toList();
    actor.send(new Event("end"));
    numbers.forEach(it -> actor.send(new Event(it)));
    assertEquals("899", read(actor));
    assertEquals(numbers, seen);
  }

  private final CompletableFuture<ActorRef<Message>> device = new CompletableFuture<>();

  /// The messages of an asked actor are never held back, so its echoes show whether the others are.
  private final ActorType<Message> archive =
      BusyPatterns.service(
          "archive",
          (message, ctx) -> {
            if (message instanceof Read read) {
              var _ = patterns.answer.thenAccept(ctx.deferReply(read)::reply);
            } else {
              device.join().send(message);
            }
          });

  private void watchUntilAReadingIsHeldBack() {
    device.join().send(new Event("watch"));
    Await.until(
        "a reading is held back",
        PATIENCE,
        () -> {
          seen.clear();
          device.join().send(new Event("reading"));
          cluster.caller().actor(archive, "1").send(new Event("echo"));
          Await.until("the echo", PATIENCE, () -> seen.contains("echo"));
          return !seen.contains("reading");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"timer", "reminder", "receive"})
  void dueTimerComesAfterTheMessagesThatWereHeldBack(String kind) {
    BusyPatterns.Rule rule =
        (event, ctx) -> {
          if (event.equals("begin") || event.equals("watch")) {
            ask(ctx, archive, "done");
          }
          switch (event + " " + kind) {
            case "watch timer" -> ctx.timers().start("silence", new Event("due"), SILENCE);
            case "watch reminder" -> ctx.remind("silence", SILENCE, new Event("due"));
            default -> {}
          }
          seen.add(event);
        };
    var plain =
        kind.equals("receive") ? loop("device", rule) : patterns.type("device", _ -> {}, rule);
    var type = kind.equals("reminder") ? plain.durable() : plain;
    start(30, type, archive);
    device.complete(staying(type, 1).getFirst());
    watchUntilAReadingIsHeldBack();

    cluster.time.advance(SILENCE);

    Await.until("the next message", PATIENCE, () -> seen.size() > 1);
    assertEquals("reading", seen.get(1));
    if (!kind.equals("receive")) { // the reading has ended that receive
      Await.until("the timer", PATIENCE, () -> seen.contains("due"));
    }
  }

  /// The second timer is in the mailbox before the first one returns to it.
  @Test
  void timersKeepTheirOrder() {
    var type =
        patterns.type(
            "device",
            _ -> {},
            (event, ctx) -> {
              switch (event) {
                case "begin" -> ask(ctx, archive, "done");
                case "watch" -> {
                  ask(ctx, archive, "done");
                  ctx.timers().start("open", new Event("open"), SILENCE);
                }
                case "slow" -> {
                  ctx.timers().start("close", new Event("close"), Duration.ofMillis(1));
                  cluster.time.advance(Duration.ofMillis(1));
                  new CompletableFuture<>().completeOnTimeout("", 300, TimeUnit.MILLISECONDS).get();
                }
                default -> seen.add(event);
              }
            });
    start(30, type, archive);
    device.complete(staying(type, 1).getFirst());
    watchUntilAReadingIsHeldBack();
    device.join().send(new Event("slow"));

    cluster.time.advance(SILENCE);

    Await.until("both timers", PATIENCE, () -> seen.size() == 4);
    assertEquals(List.of("echo", "reading", "open", "close"), seen);
  }

  @Test
  void actorThatEndsBecauseACloseHoldsItsMessagesBackStillMoves() {
    var restored = new CompletableFuture<String>();
    var type =
        patterns.type(
            "device",
            ctx -> {
              ctx.schedule(new Event("idle"), SILENCE).cancel(); // permits the later timer

              ctx.onRestore(
                  String.class,
                  state -> {
                    restored.complete(state);
                    return state;
                  });
            },
            (event, ctx) -> {
              switch (event) {
                case "begin" -> ask(ctx, archive, "done");
                case "watch" -> {
                  ask(ctx, archive, "done");
                  ctx.schedule(new Event("idle"), SILENCE);
                }
                case "idle" -> ctx.stopNow();
                default -> seen.add(event);
              }
            });
    start(30, type, archive);
    device.complete(staying(type, 1).getFirst());
    Cluster old = cluster.oldest();
    var left = CompletableFuture.runAsync(() -> cluster.leave(old), Thread::startVirtualThread);
    watchUntilAReadingIsHeldBack();

    cluster.time.advance(SILENCE);

    Await.until("the move", PATIENCE, restored::isDone);
    assertEquals("idle", restored.join());
    patterns.answer.complete("paid");
    left.join();
  }

  /// No message is fetched for an actor in the middle of a message, so a detour would never end.
  @Test
  void ownMessagesNeedNoDetour() {
    Actor<Message> actor =
        (mailbox, ctx) -> {
          for (Message message : mailbox) {
            if (message instanceof Read read) {
              ctx.reply(read, "begin");
            } else if (message.equals(BEGIN)) {
              ask(ctx, patterns.bank, "done");
            } else if (message.equals(new Event("work"))) {
              for (int i = 0; i < 3; i++) {
                ctx.self().send(new Event("part"));
                seen.add(mailbox.poll(Duration.ZERO).map(it -> ((Event) it).text()).orElse("none"));
              }
            }
          }
        };
    var type =
        ActorType.of("batch", Message.class, () -> actor)
            .withConstantInitialState()
            .withRole("worker");
    start(300, type);
    staying(type, 1).getFirst().send(new Event("work"));
    Await.until("the work", PATIENCE, () -> seen.size() == 3);
    assertEquals(List.of("part", "part", "part"), seen);
  }

  @Test
  void cutWorkSaysSoAndTheExportOfTheManualBeginsAgain() {
    var exports = new Exports(patterns.answer::get).type().withRole("worker");
    var orders =
        patterns.type(
            "order",
            _ -> {},
            (event, ctx) -> {
              switch (event) {
                case "begin" ->
                    ctx.ask(
                        ctx.system().actor(patterns.bank, "1"),
                        new Read(),
                        DAY,
                        Event::new,
                        it -> new Event("cut off: " + ((AskTimeoutException) it).isCutOff()));
                case "cut off: true" -> {
                  seen.add(event);
                  throw new IllegalStateException("planned");
                }
                default -> {}
              }
            });
    start(10, exports, orders);
    var export = cluster.caller().actor(exports, "1");
    var order = cluster.caller().actor(orders, "1");
    export.send(new Exports.Begin());
    order.send(BEGIN);
    assertEquals("running", export.ask(new Exports.Status(), PATIENCE));
    assertEquals("begin", read(order));

    cluster.roll();

    assertEquals(List.of("cut off: true"), seen);
    assertEquals("begin", read(order), "a crash after the cut keeps the state");
    assertEquals("running", export.ask(new Exports.Status(), PATIENCE));
    patterns.answer.complete("orders.csv");
    Await.until(
        "the file", PATIENCE, () -> export.ask(new Exports.Status(), PATIENCE).equals("done"));
    assertFalse(new TaskResult.Failure<>(ExitReason.shutdown()).isCutOff());
  }
}
