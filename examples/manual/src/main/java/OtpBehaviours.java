import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ActorSystem;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.otp.Agent;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.DuplicateRegistry;
import dev.talma.otp.DynamicSupervisor;
import dev.talma.otp.Event;
import dev.talma.otp.GenServer;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.InitResult;
import dev.talma.otp.MachineInit;
import dev.talma.otp.ParallelOptions;
import dev.talma.otp.Registry;
import dev.talma.otp.RestartType;
import dev.talma.otp.Shutdown;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.otp.Task;
import dev.talma.otp.TaskSupervisor;
import dev.talma.otp.Transition;
import dev.talma.otp.UniqueRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

sealed interface Count {
  record Add(int n) implements Count, Request<Count, Integer> {}

  record Reset() implements Count {}

  record Load() implements Count {}
}

final class Counter extends GenServer<Count, Integer> {
  @Override
  protected InitResult<Integer> init() {
    return ok(0, continueWith(new Count.Load()));
  }

  @Override
  protected CastResult<Integer> handleContinue(Count message, Integer count) {
    return noReply(loadCount(), timeout(Duration.ofMinutes(5))); // loadCount is your slow call
  }

  @Override
  protected CastResult<Integer> handleTimeout(Integer count) {
    return stop(ExitReason.normal(), count);
  }

  @Override
  protected CallResult<Integer> handleCall(Request<Count, ?> request, Integer count) {
    return switch (request) {
      case Count.Add add -> reply(add, count + add.n(), count + add.n());
      default -> unexpected(request);
    };
  }

  @Override
  protected CastResult<Integer> handleInfo(Count message, Integer count) {
    return message instanceof Count.Reset ? noReply(0) : unexpected(message);
  }
}

int loadCount() {
  return 0;
}

enum Position {
  CLOSED,
  OPEN
}

sealed interface Gate {
  record Open() implements Gate {}

  record Pass() implements Gate, Request<Gate, Integer> {}
}

final class GateMachine extends GenStateMachine<Gate, Position, Integer> {
  @Override
  protected MachineInit<Position, Integer> init() {
    return ok(Position.CLOSED, 0); // state, data
  }

  @Override
  protected Transition<Position, Integer> handleEvent(
      Event<Gate> event, Position position, Integer passed) {
    return switch (event) {
      case Event.Cast(Gate.Open()) ->
          nextState(Position.OPEN, stateTimeout(Duration.ofSeconds(30)));
      case Event.Call(Gate.Pass _) when position == Position.CLOSED -> keepStateAndData(postpone());
      case Event.Call(Gate.Pass pass) -> keepState(passed + 1, reply(pass, passed + 1));
      case Event.StateTimeout<Gate> _ -> nextState(Position.CLOSED);
      default -> unexpected(event);
    };
  }
}

void servers(ActorSystem system) {
  ActorRef<Count> counter = GenServer.start(system, "counter", Counter::new);
  IO.println(GenServer.call(counter, new Count.Add(5)));

  ActorRef<Gate> gate = GenServer.start(system, "gate", GateMachine::new);
  CompletableFuture<Integer> passed = gate.askAsync(new Gate.Pass()); // postponed
  GenServer.cast(gate, new Gate.Open());
  IO.println(passed.join()); // 1
}

void supervisors(ActorSystem system) {
  ChildSpec<Count> visits =
      ChildSpec.server("visits", Counter::new)
          .withRestart(RestartType.TRANSIENT) // restart after a crash or kill, not after a stop
          .withShutdown(Shutdown.within(Duration.ofSeconds(2))); // then kill the child
  ChildSpec<Supervisor.Message> sales =
      ChildSpec.supervisor(
          "sales",
          Supervisor.spec(Strategy.REST_FOR_ONE)
              .withChild(ChildSpec.server("orders", Counter::new))
              .withChild(ChildSpec.server("invoices", Counter::new)));
  var shop =
      Supervisor.start(
          system,
          "shop",
          Supervisor.spec(Strategy.ONE_FOR_ONE)
              .withIntensity(3, Duration.ofSeconds(5))
              .withChild(visits)
              .withChild(sales));
  IO.println(Supervisor.child(system, shop, visits).ask(new Count.Add(1)));

  var sessions = startSessions(system);
  DynamicSupervisor.terminateChild(sessions, logIn(sessions));
}

ActorRef<DynamicSupervisor.Message> startSessions(ActorSystem system) {
  return DynamicSupervisor.start(
      system, "sessions", DynamicSupervisor.spec().withMaxChildren(10_000));
}

ActorRef<Count> logIn(ActorRef<DynamicSupervisor.Message> sessions) {
  return DynamicSupervisor.startChild(
      sessions, ChildSpec.server("session", Counter::new).withRestart(RestartType.TEMPORARY));
}

void registries(ActorSystem system) {
  ActorRef<Count> counter = GenServer.start(system, Counter::new);

  UniqueRegistry<String, Count> counters = Registry.unique(system, "counters");
  counters.register("anna", counter);
  Optional<ActorRef<Count>> found = counters.lookup("anna");
  IO.println(found.isPresent());

  DuplicateRegistry<String, Count> groups = Registry.duplicate(system, "groups");
  groups.subscribe("daily", counter);
  int receivers = groups.send("daily", new Count.Reset()); // 1
  IO.println(receivers);
}

int priceOf(String item) {
  return item.length();
}

void tasks(ActorSystem system) {
  try (ActorScope scope = system.scope()) {
    Task<Integer> book = Task.asyncNolink(scope, () -> priceOf("book")); // your slow call
    Task<Integer> lamp = Task.asyncNolink(scope, () -> priceOf("lamp"));
    IO.println(Task.awaitMany(List.of(book, lamp), Duration.ofSeconds(5))); // a List<Integer>
  } // here all tasks of the scope have ended

  List<String> items = List.of("pen", "book", "table");
  List<Integer> prices = Task.parallelMap(system, items, 2, item -> priceOf(item));
  IO.println(prices);

  try (var results = Task.asyncStream(system, items, ParallelOptions.limit(2), this::priceOf)) {
    results.forEach(result -> IO.println(result.orThrow())); // each result is a TaskResult
  }

  TaskSupervisor background = TaskSupervisor.start(system, "background", 100);
  background.start(() -> priceOf("pen")); // nobody waits for the result
  Task<Integer> price = background.asyncNolink(() -> priceOf("book"));
  IO.println(price.join());
}

void main() {
  try (var system = ActorSystem.create("app")) {
    servers(system);
    supervisors(system);
    registries(system);
    tasks(system);
    Agent<Integer> stock = Agent.start(system, "stock", () -> 10);
    stock.update(books -> books - 1);
    int left = stock.get(books -> books); // 9
    IO.println(left);
  }
}
