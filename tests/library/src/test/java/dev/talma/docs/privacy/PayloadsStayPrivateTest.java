package dev.talma.docs.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Rows;
import dev.talma.observation.SystemEvent;
import dev.talma.otp.CallResult;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.Event;
import dev.talma.otp.GenServer;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.InitResult;
import dev.talma.otp.MachineInit;
import dev.talma.otp.Registry;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.otp.Sys;
import dev.talma.otp.Transition;
import dev.talma.otp.UniqueRegistry;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each message and state has a marker, and each name, key and reason has a line break. Then each kind of
/// failure happens. No output has the marker, and no line begins with the text after the break.
class PayloadsStayPrivateTest {
  private static final String SECRET = "hunter2";
  private static final String NAME = "ada\nFORGED";

  enum Plan {
    FREE
  }

  record Profile(Map<String, Integer> pins, Plan plan, YearMonth since, Set<String> notes) {
    static Profile with(String... notes) {
      return new Profile(
          Map.of(SECRET, 1),
          Plan.FREE,
          YearMonth.of(2020, 1),
          new LinkedHashSet<>(Arrays.asList(notes)));
    }
  }

  enum Wish {
    SAVE,
    SAVE_NULL,
    READ_ROW,
    PUT_NULL,
    SAY_NOTHING,
    CRASH
  }

  record LogIn(Wish wish, Profile profile) implements Request<LogIn, Done> {
    LogIn(Wish wish) {
      this(wish, Profile.with(SECRET));
    }
  }

  private static final Rows<Profile> CARDS = Rows.of("cards", Profile.class);

  private static final ActorType<LogIn> IN_MEMORY =
      ActorType.stateful(
          "user",
          LogIn.class,
          Profile.class,
          () -> Profile.with(),
          PayloadsStayPrivateTest::handle);
  private static final ActorType<LogIn> DURABLE = IN_MEMORY.durable().withRows(CARDS);

  private final Outputs outputs = new Outputs();

  @TempDir Path folder;

  private static Profile handle(Profile state, LogIn logIn, Context<LogIn> ctx) {
    switch (logIn.wish) {
      case SAY_NOTHING -> {
        return state;
      }
      case CRASH -> throw new IllegalStateException("a bug");
      case READ_ROW -> assertTrue(ctx.rows(CARDS).get(SECRET).isPresent());
      case PUT_NULL -> ctx.rows(CARDS).put(SECRET, Profile.with(SECRET, null));
      case SAVE -> ctx.rows(CARDS).put(SECRET, logIn.profile);
      case SAVE_NULL -> {}
    }
    ctx.reply(logIn);
    return logIn.wish == Wish.SAVE_NULL ? Profile.with(SECRET, null) : logIn.profile;
  }

  @AfterEach
  void nothingHasLeaked() {
    outputs.close();
    assertEquals(List.of(), outputs.containing(SECRET));
    assertEquals(List.of(), outputs.containing("\nFORGED"));
  }

  private void assertFailure(String expected, Runnable call) {
    String text = outputs.failure(call::run);
    assertTrue(text.contains(expected), text);
  }

  private ActorSystem open(ActorType<?> type) {
    return ActorSystem.create(
        "shop",
        s -> outputs.watch(s).withStore(Stores.sqlite(folder.resolve("shop.db"))).withTypes(type));
  }

  private void replaceStored(String table, String before, String after) throws SQLException {
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("shop.db"));
        var update =
            connection.prepareStatement(
                "update "
                    + table
                    + " set body = replace(body, ?1, ?2) where instr(body, ?1) > 0")) {
      update.setString(1, before.replace('`', '"'));
      update.setString(2, after.replace('`', '"'));
      assertTrue(update.executeUpdate() > 0, before + " is not in " + table);
    }
  }

  static final class Sessions extends GenServer<LogIn, Profile> {
    @Override
    protected InitResult<Profile> init() {
      return ok(Profile.with(SECRET));
    }

    @Override
    protected CallResult<Profile> handleCall(Request<LogIn, ?> request, Profile state) {
      return unexpected(request);
    }
  }

  static final class Door extends GenStateMachine<LogIn, String, Profile> {
    @Override
    protected MachineInit<String, Profile> init() {
      return ok(SECRET, Profile.with(SECRET));
    }

    @Override
    protected Transition<String, Profile> handleEvent(
        Event<LogIn> event, String state, Profile data) {
      return unexpected(event);
    }
  }

  @Test
  @Tag("V-25")
  @Tag("V-18")
  void failuresOfServersAndSupervisors() {
    var logIn = new LogIn(Wish.SAVE);
    try (var system = ActorSystem.create("shop", outputs::watch)) {
      system.onEvent(
          SystemEvent.DeadLettered.class,
          _ -> {
            throw new IllegalStateException("a bug");
          });
      ActorRef<LogIn> called = GenServer.start(system, "called", Sessions::new);
      assertFailure("no case for " + LogIn.class.getName(), () -> GenServer.call(called, logIn));
      called.send(logIn);
      outputs.log.next("A listener failed to handle");

      ActorRef<LogIn> door = GenStateMachine.start(system, "door", Door::new);
      assertFailure("no case for the call " + LogIn.class.getName(), () -> door.ask(logIn));

      ChildSpec<LogIn> spec = ChildSpec.server(NAME, Sessions::new);
      var supervisor =
          Supervisor.start(system, "top", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(spec));
      ActorRef<LogIn> child = Supervisor.child(system, supervisor, spec);
      Sys.terminate(child, ExitReason.shutdown(NAME));
      outputs.log.next("restarts its child");
      assertFailure("has no child", () -> Supervisor.terminateChild(supervisor, NAME + 2));

      UniqueRegistry<String, LogIn> names = Registry.unique(system, "names");
      names.register(NAME, GenServer.start(system, "first", Sessions::new), SECRET);
      ActorRef<LogIn> second = GenServer.start(system, "second", Sessions::new);
      assertFailure("is taken", () -> names.register(NAME, second, SECRET));
      GenServer.cast(second, logIn);
      outputs.log.next("crashed");
      outputs.addProblems(system);
    }
  }

  @Test
  @Tag("V-25")
  void failuresOfADurableActor() {
    try (ActorSystem system = open(DURABLE)) {
      ActorRef<LogIn> user = system.actor(DURABLE, NAME);
      user.askOnce(NAME, new LogIn(Wish.SAVE));
      assertFailure("ReusedId", () -> user.askOnce(NAME, new LogIn(Wish.READ_ROW)));
      assertFailure("a bug", () -> user.ask(new LogIn(Wish.CRASH)));
      assertFailure("notes", () -> user.ask(new LogIn(Wish.SAVE_NULL)));
      assertFailure("cannot be stored", () -> user.ask(new LogIn(Wish.PUT_NULL)));
      assertFailure("LogIn", () -> user.ask(new LogIn(Wish.SAY_NOTHING), Duration.ofMillis(50)));
      outputs.addProblems(system);
    }
  }

  /// In the stored JSON, a backtick stands for a double quote.
  @ParameterizedTest
  @Tag("V-25")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          `hunter2`:1  | `hunter2`:`hunter2`     | Profile.pins[0], there is a text where
          `hunter2`:1  | `hunter2`:1,`hunter2`:2 | a field or a key twice
          `hunter2`:1  | `hunter2`:hunter2       | no JSON, at character
          `FREE`       | `hunter2`               | Profile.plan, there is a text which is no constant
          `2020-01`    | `hunter2-hunter2`       | Profile.since
          [`hunter2`]  | `hunter2`               | Profile.notes, there is a text where an array
          """)
  void storedValuesThatCannotBeRead(String before, String after, String expected)
      throws SQLException {
    try (ActorSystem system = open(DURABLE)) {
      system.actor(DURABLE, NAME).ask(new LogIn(Wish.SAVE));
    }
    for (String table : List.of("talma_row", "talma_state")) {
      replaceStored(table, before, after);
      try (ActorSystem system = open(DURABLE)) {
        assertFailure(expected, () -> system.actor(DURABLE, NAME).ask(new LogIn(Wish.READ_ROW)));
        outputs.addProblems(system);
      }
    }
  }

  @Test
  @Tag("V-25")
  void failuresOfAWorkflow() throws SQLException {
    var signUps =
        WorkflowType.resilient(
                "sign-up",
                Profile.class,
                Profile.class,
                (input, flow) -> {
                  Profile _ = flow.step("check", Profile.class, _ -> input);
                  Profile _ = flow.receive(Profile.class);
                  return flow.step("store", Profile.class, _ -> Profile.with(SECRET, null));
                })
            .withMessages(Profile.class)
            .withOperatorMessages(Profile.class);
    try (ActorSystem system = open(signUps.actors())) {
      var waiting = signUps.on(system, NAME).start(Profile.with(SECRET));
      assertFailure("another input", () -> waiting.start(Profile.with(SECRET, SECRET + 2)));
      assertFailure("notes", () -> waiting.deliver(NAME, Profile.with(SECRET, null)));
      Await.until("the wait", () -> waiting.status().phase() == Phase.WAITING);
      Optional<String> refusal =
          Intervention.signal(
                  new ActorId("sign-up", NAME), "id", "Profile", "{\"plan\":\"hunter2\"}", "test")
              .attempt(system);
      assertTrue(refusal.orElseThrow().contains("no valid Profile"), refusal::toString);

      var unstorable = signUps.on(system, NAME + 2).start(Profile.with(SECRET));
      unstorable.deliver("go", Profile.with(SECRET));
      Await.until("the failure", () -> unstorable.status().detail().contains("notes"));
      outputs.addProblems(system);
    }
    replaceStored("talma_entry", "`hunter2`:1", "`hunter2`:`hunter2`");
    try (ActorSystem system = open(signUps.actors())) {
      signUps.on(system, NAME).deliver("go", Profile.with(SECRET));
      Await.until(
          "the replay", () -> signUps.on(system, NAME).status().detail().contains("pins[0]"));
      outputs.addProblems(system);
    }
  }

  @Test
  @Tag("V-25")
  void failuresBetweenTwoNodes() {
    try (var cluster =
        DevelopmentCluster.start(2, c -> c.withTypes(IN_MEMORY).withSystem(outputs::watch))) {
      Cluster here = cluster.node(0);
      Cluster there = cluster.node(1);
      ActorRef<LogIn> user =
          IntStream.range(0, 1_000)
              .mapToObj(number -> NAME + number)
              .filter(name -> here.owner(IN_MEMORY, name).orElseThrow().id().equals(there.id()))
              .map(name -> here.actor(IN_MEMORY, name))
              .findFirst()
              .orElseThrow();
      assertFailure("a bug", () -> user.ask(new LogIn(Wish.CRASH)));
      assertFailure("notes", () -> user.ask(new LogIn(Wish.SAVE, Profile.with(SECRET, null))));
      assertFailure("LogIn", () -> user.ask(new LogIn(Wish.SAY_NOTHING), Duration.ofMillis(50)));

      ActorRef<LogIn> ended = there.spawn(Actor.<LogIn>handler(() -> (_, _) -> {}));
      there.offer("ended", LogIn.class, ended);
      Await.until("the offer", () -> offered(here, there).isPresent());
      ActorRef<LogIn> remote = offered(here, there).orElseThrow();
      ended.kill();
      assertFailure("LogIn", () -> remote.ask(new LogIn(Wish.SAVE)));

      user.ask(new LogIn(Wish.SAVE_NULL)); // a state that cannot move
      outputs.addProblems(there);
      cluster.leave(there);
      outputs.addProblems(here);
    }
  }

  private static Optional<ActorRef<LogIn>> offered(Cluster here, Cluster there) {
    return here.members().stream()
        .filter(member -> member.id().equals(there.id()))
        .findFirst()
        .flatMap(member -> here.at(member, "ended", LogIn.class));
  }
}
