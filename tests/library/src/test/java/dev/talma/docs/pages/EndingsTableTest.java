package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.observation.ActorSnapshot;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.Event;
import dev.talma.otp.GenServer;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.InitResult;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs each row of the manual's table of endings, for each kind of actor, in memory and durable.
class EndingsTableTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int SAVED = 7;

  enum Kind {
    LOOP,
    HANDLER,
    SERVER,
    MACHINE
  }

  sealed interface Message {}

  /// Adds to the state, and returns the sum.
  record Add(int more) implements Message, Request<Message, Integer> {}

  record Block(boolean thenCrashes) implements Message {}

  record Waiting() implements Message {}

  private final Gate blocked = Gate.closed("the message before the waiting one");
  private final Gate cleaning = Gate.closed("the clean-up");
  private final AtomicBoolean isWaitingHandled = new AtomicBoolean();
  private final AtomicInteger cleanUps = new AtomicInteger();
  private final MemoryStore store = new MemoryStore();

  static List<Arguments> cases() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/actors.md"));
    List<String> rows =
        page.substring(page.indexOf("| ending |"))
            .lines()
            .takeWhile(it -> !it.isEmpty())
            .skip(2)
            .toList();
    assertEquals(6, rows.size());
    List<Arguments> cases = new ArrayList<>();
    for (String row : rows) {
      List<String> cells = Stream.of(row.split("\\|", -1)).skip(1).map(String::strip).toList();
      for (Kind kind : Kind.values()) {
        boolean isExcepted =
            kind == Kind.LOOP && cells.get(2).contains("except for the code after a loop");
        for (boolean isDurable : List.of(false, true)) {
          var expected =
              new Outcome(
                  cells.get(1).startsWith("yes"),
                  cells.get(2).startsWith("yes") && !isExcepted,
                  cells.get(isDurable ? 4 : 3).startsWith("yes"));
          cases.add(Arguments.of(cells.getFirst(), kind, isDurable, expected));
        }
      }
    }
    return cases;
  }

  record Outcome(boolean handlesWaiting, boolean cleansUp, boolean keepsState) {}

  @ParameterizedTest
  @MethodSource("cases")
  @Tag("E-12")
  void endingIsAsTheTableSays(String ending, Kind kind, boolean isDurable, Outcome expected)
      throws InterruptedException {
    ActorType<Message> type = isDurable ? type(kind).durable() : type(kind);
    assertEquals(
        expected,
        switch (ending) {
          case "move" -> move(type.withRole("worker"));
          case "shutdown" -> shutdown(type);
          case "idle end" -> idleEnd(type.withIdleTimeout(Duration.ofMillis(20)));
          default -> endInALivingSystem(type, ending);
        });
  }

  private ActorSystem system(ActorType<Message> type) {
    return ActorSystem.create("endings", s -> s.withStore(store).withTypes(type));
  }

  /// Saves a state, and leaves one message waiting behind a blocked one.
  private ActorRef<Message> busy(ActorSystem system, ActorType<Message> type, boolean crashes) {
    cleaning.open();
    ActorRef<Message> actor = system.actor(type, "one");
    assertEquals(SAVED, actor.ask(new Add(SAVED), PATIENCE));
    actor.send(new Block(crashes));
    actor.send(new Waiting());
    blocked.awaitArrival();
    return actor;
  }

  /// The answer comes after the waiting message, if that is ever handled.
  private Outcome outcome(ActorRef<Message> actor) {
    boolean keepsState = actor.ask(new Add(0), PATIENCE) == SAVED;
    return new Outcome(isWaitingHandled.get(), cleanUps.get() > 0, keepsState);
  }

  private Outcome endInALivingSystem(ActorType<Message> type, String ending) {
    try (var system = system(type)) {
      ActorRef<Message> actor = busy(system, type, ending.equals("crash"));
      switch (ending) {
        case "stop" -> actor.stop();
        case "kill" -> {
          var end = actor.onExit();
          actor.kill();
          assertEquals(ExitReason.killed(), end.join());
        }
        default -> assertEquals("crash", ending);
      }
      blocked.open();
      return outcome(actor);
    }
  }

  private Outcome shutdown(ActorType<Message> type) throws InterruptedException {
    ActorSystem first = system(type);
    var _ = busy(first, type, false);
    Thread closing = Thread.ofPlatform().start(first::close);
    Await.until("close() waits", () -> closing.getState() == Thread.State.TIMED_WAITING);
    blocked.open();
    closing.join();
    try (var second = system(type)) {
      return outcome(second.actor(type, "one"));
    }
  }

  /// The message arrives while the clean-up runs.
  private Outcome idleEnd(ActorType<Message> type) {
    try (var system = system(type)) {
      ActorRef<Message> actor = system.actor(type, "one");
      assertEquals(SAVED, actor.ask(new Add(SAVED), PATIENCE));
      cleaning.awaitArrival();
      actor.send(new Waiting());
      cleaning.open();
      return outcome(actor);
    }
  }

  private Outcome move(ActorType<Message> type) throws InterruptedException {
    try (var cluster =
        DevelopmentCluster.start(1, c -> c.withTypes(type).withSystem(s -> s.withStore(store)))) {
      Cluster leaving = cluster.add(c -> c.withRoles("worker"));
      ActorRef<Message> actor = busy(cluster.node(0), type, false);
      cluster.add(c -> c.withRoles("worker"));
      Thread shutdown = Thread.ofPlatform().start(() -> cluster.leave(leaving));
      Await.until(
          "the actor has to move",
          PATIENCE,
          () ->
              leaving.snapshot().children().stream()
                  .anyMatch(it ->
                      it.path().equals(actor.path())
                          && it.state() == ActorSnapshot.State.STOPPING));
      blocked.open();
      shutdown.join();
      return outcome(actor);
    }
  }

  // --- the same actor in four kinds

  private void handleOther(Message message) throws InterruptedException {
    if (message instanceof Block(boolean thenCrashes)) {
      blocked.pass();
      if (thenCrashes) {
        throw new IllegalStateException("planned");
      }
    } else {
      isWaitingHandled.set(true);
    }
  }

  /// Only the actor that has the state counts.
  private void cleanUp(int sum) throws InterruptedException {
    if (sum == SAVED) {
      cleanUps.incrementAndGet();
      cleaning.pass();
    }
  }

  private ActorType<Message> type(Kind kind) {
    Actor<Message> actor =
        switch (kind) {
          case LOOP ->
              (mailbox, ctx) -> {
                var code = new Plain();
                code.init(ctx);
                for (Message message : mailbox) {
                  code.handle(message, ctx);
                }
                cleanUp(code.sum);
              };
          case HANDLER -> Actor.handler(Plain::new);
          case SERVER -> GenServer.actor(Server::new);
          case MACHINE -> GenServer.actor(Machine::new);
        };
    var type = ActorType.of("sum", Message.class, () -> actor.supervised(Restart.always()));
    return kind == Kind.MACHINE
        ? type.withGenericState(StateAndData.class, String.class, Integer.class)
        : type.withState(Integer.class);
  }

  private final class Plain implements Handler<Message> {
    private int sum;

    @Override
    public void init(Context<Message> ctx) {
      sum = ctx.saved(Integer.class).orElse(0);
    }

    @Override
    public void handle(Message message, Context<Message> ctx) throws InterruptedException {
      if (message instanceof Add add) {
        sum += add.more();
        ctx.save(sum);
        ctx.reply(add, sum);
      } else {
        handleOther(message);
      }
    }

    @Override
    public void terminate(ExitReason reason, Context<Message> ctx) throws InterruptedException {
      cleanUp(sum);
    }
  }

  private final class Server extends GenServer<Message, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0);
    }

    @Override
    protected CallResult<Integer> handleCall(Request<Message, ?> request, Integer sum) {
      Add add = (Add) request;
      return reply(add, sum + add.more(), sum + add.more());
    }

    @Override
    protected CastResult<Integer> handleInfo(Message message, Integer sum)
        throws InterruptedException {
      handleOther(message);
      return noReply(sum);
    }

    @Override
    protected void terminate(ExitReason reason, Integer sum) throws InterruptedException {
      cleanUp(sum);
    }
  }

  private final class Machine extends GenStateMachine<Message, String, Integer> {
    @Override
    protected MachineInit<String, Integer> init() {
      return ok("open", 0);
    }

    @Override
    protected Transition<String, Integer> handleEvent(
        Event<Message> event, String state, Integer sum) throws InterruptedException {
      return switch (event) {
        case Event.Call(Add add) -> keepState(sum + add.more(), reply(add, sum + add.more()));
        case Event.Info(Message message) -> {
          handleOther(message);
          yield keepStateAndData();
        }
        default -> unexpected(event);
      };
    }

    @Override
    protected void terminate(ExitReason reason, String state, Integer sum)
        throws InterruptedException {
      cleanUp(sum);
    }
  }
}
