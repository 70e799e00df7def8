package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.observation.ActorSnapshot;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Helps to test supervisors: provides a system on virtual time, children of all kinds, and a log.
/// The log has a line `+a` when the child `a` starts, and a line `-a` when it ends.
abstract class SupervisorFixture {
  static final Duration PATIENCE = Duration.ofSeconds(20);
  static final Duration LONG = Duration.ofDays(1);

  TestSystem system;
  private final List<String> log = new ArrayList<>();
  private final Map<String, Init> inits = new ConcurrentHashMap<>();
  private final Map<String, Init> cleanUps = new ConcurrentHashMap<>();

  /// Code that a child runs when it starts or ends.
  interface Init {
    void run() throws Exception;
  }

  /// If an [Init] throws this exception, the `init` of the child returns the result in the
  /// exception.
  static final class Says extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient InitResult<String> result;

    Says(InitResult<String> result) {
      super("init says " + result, null, false, false);
      this.result = result;
    }
  }

  /// The kind of a child.
  enum Kind {
    SERVER,
    HANDLER,
    LOOP
  }

  @BeforeEach
  void createSystem() {
    system =
        TestSystem.create(
            "stage", s -> s.withVirtualTime().withPatience(PATIENCE).toleratingCrashes());
  }

  @AfterEach
  void closeSystem() {
    system.close();
  }

  // --- children

  ChildSpec<Command> child(String id) {
    return child(id, Kind.SERVER);
  }

  ChildSpec<Command> child(String id, Kind kind) {
    return switch (kind) {
      case SERVER -> ChildSpec.server(id, () -> new Server(id));
      case HANDLER -> ChildSpec.handler(id, () -> new TestHandler(id));
      case LOOP -> ChildSpec.actor(id, loop(id));
    };
  }

  /// Sets the code that a child runs at each start. To choose the result of `init`, throw [Says].
  void onInit(String id, Init init) {
    inits.put(id, init);
  }

  /// Sets the code that a child runs at each end.
  void onCleanUp(String id, Init cleanUp) {
    cleanUps.put(id, cleanUp);
  }

  void initNormally(String id) {
    inits.remove(id);
  }

  private void begin(String id) throws Exception {
    Init init = inits.get(id);
    if (init != null) {
      init.run();
    }
    log("+" + id);
  }

  private void cleanUp(String id) throws Exception {
    log("-" + id);
    Init cleanUp = cleanUps.get(id);
    if (cleanUp != null) {
      cleanUp.run();
    }
  }

  private final class Server extends GenServer<Command, String> {
    private final String id;

    Server(String id) {
      this.id = id;
    }

    @Override
    protected InitResult<String> init() throws Exception {
      try {
        begin(id);
        return ok(id);
      } catch (Says says) {
        return says.result;
      }
    }

    @Override
    protected CallResult<String> handleCall(Request<Command, ?> request, String state) {
      return switch (request) {
        case Command.GetId who -> reply(who, id, state);
        default -> unexpected(request);
      };
    }

    @Override
    protected CastResult<String> handleInfo(Command message, String state) throws Exception {
      return switch (message) {
        case Command.End(ExitReason reason) -> stop(reason, state);
        case Command.Run(Command.Code code) -> {
          code.in(ctx());
          yield noReply(state);
        }
        case Command.GetId _ -> noReply(state);
      };
    }

    @Override
    protected void terminate(ExitReason reason, String state) throws Exception {
      cleanUp(id);
    }
  }

  private void execute(String id, Command message, Context<Command> ctx) throws Exception {
    switch (message) {
      case Command.End(ExitReason reason) -> Command.end(ctx, reason);
      case Command.Run(Command.Code code) -> code.in(ctx);
      case Command.GetId who -> ctx.reply(who, id);
    }
  }

  private final class TestHandler implements Handler<Command> {
    private final String id;

    TestHandler(String id) {
      this.id = id;
    }

    @Override
    public void init(Context<Command> ctx) throws Exception {
      begin(id);
    }

    @Override
    public void handle(Command message, Context<Command> ctx) throws Exception {
      execute(id, message, ctx);
    }

    @Override
    public void terminate(ExitReason reason, Context<Command> ctx) throws Exception {
      cleanUp(id);
    }
  }

  private Actor<Command> loop(String id) {
    return (mailbox, ctx) -> {
      begin(id);
      boolean crashed = true;
      try {
        for (Command message : mailbox) {
          execute(id, message, ctx);
        }
        crashed = false;
      } finally {
        if (crashed) {
          log("-" + id);
        }
      }
      cleanUp(id);
    };
  }

  // --- the log

  void log(String line) {
    synchronized (log) {
      log.add(line);
    }
  }

  List<String> log() {
    synchronized (log) {
      return List.copyOf(log);
    }
  }

  /// {@return the lines of the log} This method also empties the log.
  List<String> takeLog() {
    system.settle();
    synchronized (log) {
      List<String> page = List.copyOf(log);
      log.clear();
      return page;
    }
  }

  /// Waits until the system is idle. Then checks that the log has exactly these lines, and empties
  /// the log.
  void expectLog(String... lines) {
    assertEquals(List.of(lines), takeLog());
  }

  /// Waits until the log has a line.
  void awaitLog(String line) {
    Await.until(line + " is noted", PATIENCE, () -> log().contains(line));
  }

  // --- supervisors

  static ActorRef<Command> ref(ActorRef<Supervisor.Message> supervisor, String id) {
    return asCmd(
        Supervisor.whichChildren(supervisor).stream()
            .filter(info -> info.id().equals(id))
            .findFirst()
            .orElseThrow()
            .ref()
            .orElseThrow());
  }

  @SuppressWarnings("unchecked") // all children of this class take commands
  static ActorRef<Command> asCmd(ActorRef<?> ref) {
    return (ActorRef<Command>) ref;
  }

  void crash(ActorRef<Supervisor.Message> supervisor, String id) {
    ref(supervisor, id).send(Command.crash());
    system.settle();
  }

  /// {@return a text for each child, such as `a running`}
  static List<String> states(ActorRef<Supervisor.Message> supervisor) {
    return states(Supervisor.whichChildren(supervisor).stream());
  }

  static List<String> states(Stream<ChildInfo> infos) {
    return infos
        .map(info -> info.id() + " " + info.state().name().toLowerCase(java.util.Locale.ROOT))
        .toList();
  }

  static void assertStates(ActorRef<Supervisor.Message> supervisor, String... expected) {
    assertEquals(List.of(expected), states(supervisor));
  }

  /// Sends a message to a child. The child handles this message until the test opens the returned
  /// gate.
  Gate hold(ActorRef<Command> ref) {
    Gate gate = system.gate("hold " + ref.name());
    ref.send(new Command.Run(_ -> gate.pass()));
    gate.awaitArrival();
    return gate;
  }

  /// Waits until an actor is asked to stop.
  void awaitStopping(ActorRef<?> ref) {
    Await.until(ref + " is asked to stop", () -> isStopping(system.snapshot(), ref.path()));
  }

  private static boolean isStopping(ActorSnapshot snapshot, String path) {
    return snapshot.path().equals(path)
        ? snapshot.state() == ActorSnapshot.State.STOPPING
        : snapshot.children().stream().anyMatch(child -> isStopping(child, path));
  }

  void awaitEnd(ActorRef<?> ref) {
    try {
      assertTrue(ref.awaitTermination(PATIENCE), () -> ref + " has not ended\n" + system.tree());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }
}
