package dev.talma.actors.cooperation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.NodeLostException;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.codec.Converters;
import dev.talma.codec.RemoteCause;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.Probe;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("C-68")
@SuppressWarnings("serial") // no exception of this test is serialized
class RegisteredExceptionTest {
  static class NoFunds extends RuntimeException {
    NoFunds(String message) {
      super(message);
    }
  }

  static class Overdrawn extends NoFunds {
    Overdrawn() {
      super("overdrawn");
    }
  }

  static class Checked extends Exception {
    Checked(String message) {
      super(message);
    }
  }

  static class WithCause extends RuntimeException {
    WithCause(String message, Throwable cause) {
      super(message, cause);
    }
  }

  static class Unknown extends RuntimeException {
    static final AtomicInteger MADE = new AtomicInteger();

    Unknown(Throwable cause) {
      super(cause);
      MADE.incrementAndGet();
    }
  }

  /// Each test registers another function for this class.
  static class Faulty extends RuntimeException {
    Faulty(String message) {
      super(message);
    }
  }

  static class NoAccount extends RuntimeException {
    NoAccount(String id) {
      super("The account " + id + " does not exist");
    }
  }

  abstract static class Abstract extends RuntimeException {}

  sealed interface Account {}

  record Pay(String how) implements Account, Request<Account, Done> {}

  record Last() implements Account, Request<Account, Box> {}

  record Box(RuntimeException failure) {}

  private static final List<ActorType<Account>> TYPES =
      Variant.allTypes("account", Account.class, _ -> {}, RegisteredExceptionTest::handle);

  private static DevelopmentCluster cluster;
  private static List<ActorRef<Account>> remote;

  @BeforeAll
  static void start() {
    Converters.registerException(NoFunds.class, NoFunds::new);
    Converters.registerException(Checked.class, Checked::new);
    Converters.registerException(WithCause.class, message -> new WithCause(message, null));
    Converters.registerException(NoAccount.class, NoAccount::new);
    var store = new MemoryStore();
    cluster =
        DevelopmentCluster.start(
            2,
            settings ->
                settings
                    .withTypes(TYPES.toArray(ActorType<?>[]::new))
                    .withSystem(system -> system.withStore(store)));
    remote = TYPES.stream().map(type -> accountOn(1, type)).toList();
  }

  private static ActorRef<Account> accountOn(int node, ActorType<Account> type) {
    return cluster.node(0).actor(type, Variant.nameOn(cluster.node(node), type, "a"));
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  private static void handle(Account message, Context<Account> ctx) {
    ctx.save(1);
    switch (message) {
      case Last last -> ctx.reply(last, new Box(new NoFunds("planned")));
      case Pay pay -> ctx.fail(pay, failure(pay.how));
    }
  }

  private static Throwable failure(String how) {
    return switch (how) {
      case "crash" -> throw new NoFunds("planned");
      case "subclass" -> new Overdrawn();
      case "checked" -> new Checked(null).initCause(new NoFunds("inner"));
      case "nested" -> new Unknown(new NoFunds("inner"));
      case "constructor" -> new WithCause("outer", new NoFunds("inner"));
      case "built" -> new NoAccount("7").initCause(new NoAccount("8"));
      case "faulty" -> new Faulty("planned");
      case "fail" -> new NoFunds("planned");
      default -> new Faulty(how);
    };
  }

  private static Throwable causeOf(Executable ask) {
    return assertThrows(AskException.class, ask).getCause();
  }

  private static Throwable causeOf(String how) {
    return causeOf(() -> remote.getFirst().ask(new Pay(how)));
  }

  private static String chain(Throwable thrown) {
    String name = thrown.getClass().getSimpleName();
    return thrown.getCause() == null ? name : name + " " + chain(thrown.getCause());
  }

  @ParameterizedTest
  @CsvSource({
    "fail, NoFunds",
    "crash, NoFunds",
    "built, NoAccount NoAccount",
    "subclass, RemoteCause",
    "checked, Checked NoFunds",
    "nested, RemoteCause NoFunds"
  })
  void exactlyTheRegisteredClassesKeepTheirClass(String how, String expected) {
    for (ActorRef<Account> account : remote) {
      assertEquals(expected, chain(causeOf(() -> account.ask(new Pay(how)))), account::toString);
    }
  }

  @Test
  void exceptionKeepsItsMessageAndStackTrace() {
    Throwable cause = causeOf("fail");
    assertEquals("planned", cause.getMessage());
    assertEquals("failure", cause.getStackTrace()[0].getMethodName());
    assertEquals("The account 7 does not exist", causeOf("built").getMessage());
    assertEquals("failure", causeOf("built").getStackTrace()[0].getMethodName());
    assertNull(causeOf("checked").getMessage());
  }

  @Test
  void causeIsSuppressedIfTheConstructorHasSetOne() {
    var outer = assertInstanceOf(WithCause.class, causeOf("constructor"));
    assertInstanceOf(NoFunds.class, outer.getSuppressed()[0]);
  }

  @Test
  void monitorGetsTheClassOfACrash() {
    Actor<Account> crashing = Actor.handler(() -> RegisteredExceptionTest::handle);
    cluster.node(1).offer("crashing", Account.class, cluster.node(1).spawn(crashing));
    var near = cluster.node(0);
    var member = near.owner(TYPES.getFirst(), remote.getFirst().name()).orElseThrow();
    Await.until("the offer", () -> near.at(member, "crashing", Account.class).isPresent());
    ActorRef<Account> actor = near.at(member, "crashing", Account.class).orElseThrow();
    Probe<Object> watcher = Probe.in(near, "watcher");
    watcher.watch(actor);
    watcher.send(actor, new Pay("crash"));
    assertInstanceOf(NoFunds.class, watcher.expectDown(actor).reason().failure().orElseThrow());
    watcher.stop();
  }

  @Test
  void classThatIsNotRegisteredIsNeverMade() {
    int before = Unknown.MADE.get();
    var cause = assertInstanceOf(RemoteCause.class, causeOf("nested"));
    assertEquals(Unknown.class.getName(), cause.type());
    assertEquals(before + 1, Unknown.MADE.get());
  }

  @Test
  void exceptionInAFieldStaysARemoteCause() {
    assertInstanceOf(RemoteCause.class, remote.getFirst().ask(new Last()).failure());
  }

  @Test
  void faultyFunctionLeavesARemoteCauseAndWarnsOnce() {
    List<Function<String, Faulty>> functions =
        List.of(
            message -> new Faulty("No account " + message),
            message -> new Faulty(message) {},
            _ -> null,
            _ -> {
              throw new AssertionError("planned");
            });
    for (Function<String, Faulty> function : functions) {
      try (var log = new LoggedErrors(Level.WARN)) {
        Converters.registerException(Faulty.class, function);
        assertEquals(
            "planned", assertInstanceOf(RemoteCause.class, causeOf("faulty")).getMessage());
        assertInstanceOf(RemoteCause.class, causeOf("faulty"));
        assertEquals(1, log.all("stays a RemoteCause").size());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "No cart %s, 7",
    "%s is empty, 7",
    "No cart %s, ''",
    "No cart %s, No cart 7",
    "[$1 (%s)*], a)*]",
    "No cart %s!, \uE000"
  })
  void functionThatAddsFixedTextGetsOnlyItsArgument(String format, String id) {
    List<String> arguments = new CopyOnWriteArrayList<>();
    Converters.registerException(
        Faulty.class,
        argument -> {
          arguments.add(argument);
          return new Faulty(format.formatted(argument));
        });
    String message = format.formatted(id);
    try (var log = new LoggedErrors(Level.WARN)) {
      assertEquals(message, assertInstanceOf(Faulty.class, causeOf(message)).getMessage());
      assertEquals(List.of(), log.all("stays a RemoteCause"));
    }
    assertEquals(id, arguments.getLast());
    assertEquals(3, arguments.size());
  }

  @Test
  void functionThatKeepsTheMessageRunsOnce() {
    var calls = new AtomicInteger();
    Converters.registerException(
        Faulty.class,
        message -> {
          calls.incrementAndGet();
          return new Faulty(message);
        });
    assertInstanceOf(Faulty.class, causeOf("No cart 7"));
    assertEquals(1, calls.get());
  }

  @Test
  void functionMayRejectTheWholeMessageAsAnId() {
    Converters.registerException(
        Faulty.class,
        id -> {
          if (id.contains(" ")) {
            throw new IllegalArgumentException("An id has no spaces");
          }
          return new Faulty("No cart " + id);
        });
    assertInstanceOf(Faulty.class, causeOf("No cart 7"));
  }

  @Test
  void functionThatDoesMoreThanAddTextLeavesARemoteCause() {
    String changed = "has changed the message";
    assertStaysRemote("No cart 7", id -> "No cart " + Long.parseLong(id), "\"No cart 7\"");
    assertStaysRemote("No cart a", id -> "No cart " + id.toUpperCase(Locale.ROOT), changed);
    assertStaysRemote("No cart 7", id -> "No cart " + id.substring(2), changed);
    assertStaysRemote("7 and 7", id -> id + " and " + id, changed);
    assertStaysRemote("No item 7", id -> "No cart " + id, changed);
    assertStaysRemote("aba", id -> "ab" + id + "ba", changed);
    assertStaysRemote("No cart 7", _ -> null, changed);
  }

  private static void assertStaysRemote(String message, UnaryOperator<String> build, String fault) {
    Converters.registerException(Faulty.class, id -> new Faulty(build.apply(id)));
    try (var log = new LoggedErrors(Level.WARN)) {
      assertEquals(message, assertInstanceOf(RemoteCause.class, causeOf(message)).getMessage());
      String warning = log.next("stays a RemoteCause");
      assertTrue(warning.contains(fault), warning);
    }
  }

  @Test
  void classThatWouldLoseSomethingIsRejected() {
    assertRejected("reply with a record", SQLException.class);
    assertRejected("abstract", Abstract.class);
    assertRejected("of Talma", NodeLostException.class);
  }

  private static void assertRejected(String advice, Class<? extends Exception> type) {
    var rejected =
        assertThrows(
            IllegalArgumentException.class, () -> Converters.registerException(type, _ -> null));
    assertTrue(rejected.getMessage().contains(advice), rejected::getMessage);
  }

  @Test
  void repeatedAskOnceGivesTheRegisteredClass() {
    for (int node = 0; node < 2; node++) {
      ActorRef<Account> account = accountOn(node, TYPES.getLast());
      assertInstanceOf(NoFunds.class, causeOf(() -> account.askOnce("1", new Pay("fail"))));
      Throwable again = causeOf(() -> account.askOnce("1", new Pay("fail")));
      assertEquals("planned", assertInstanceOf(NoFunds.class, again).getMessage());
    }
  }
}
