package dev.talma.actors.cooperation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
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
import dev.talma.durable.RepeatedFailure;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.Probe;
import java.net.BindException;
import java.net.PortUnreachableException;
import java.net.ProtocolException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What an asker gets of an exception from another node, and as a stored answer.
@Tag("gate")
@SuppressWarnings("serial") // no exception of this test is serialized
class ExceptionClassTest {
  private static final String SECRET = "4711-secret";

  record Line(String item, LocalDate due) {}

  static class NoFunds extends RuntimeException {
    final long missing;
    private final List<Line> lines = List.of(new Line(SECRET, LocalDate.EPOCH));
    final String note = null;
    final Optional<String> advice = Optional.empty();
    final transient Thread thrower = Thread.currentThread();

    NoFunds(long missing) {
      super(missing + " cents are missing");
      this.missing = missing;
    }
  }

  static class Overdrawn extends NoFunds {
    @SuppressWarnings("HidingField") // both fields have to arrive
    final boolean missing;

    Overdrawn() {
      super(7);
      missing = true;
    }
  }

  static class Checked extends Exception {}

  static class AddsText extends RuntimeException {
    AddsText(String cart) {
      super(cart);
    }

    @Override
    public String getMessage() {
      return "Cart " + super.getMessage();
    }
  }

  static class KeepsCause extends RuntimeException {
    final NoFunds reason;

    KeepsCause(NoFunds reason) {
      super("outer", reason);
      this.reason = reason;
    }
  }

  static class Unstorable extends RuntimeException {
    final Object anything = new AtomicReference<>(SECRET);
  }

  static class Large extends RuntimeException {
    final String text = SECRET.repeat(10_000);
  }

  static class Vanishes extends RuntimeException {
    final transient String id;

    Vanishes(String id) {
      this.id = id;
    }

    @Override
    public String getMessage() {
      return "No cart " + id;
    }
  }

  abstract static class Abstract extends RuntimeException {}

  sealed interface Account {}

  record Pay(String how) implements Account, Request<Account, Done> {}

  record Last() implements Account, Request<Account, Box> {}

  record Box(RuntimeException failure) {}

  private static final List<ActorType<Account>> TYPES =
      Variant.allTypes("account", Account.class, _ -> {}, ExceptionClassTest::handle);

  private static DevelopmentCluster cluster;
  private static List<ActorRef<Account>> remote;

  @BeforeAll
  static void start() {
    Converters.registerException(BindException.class, BindException::new);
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
      case Last last -> ctx.reply(last, new Box(new NoFunds(5)));
      case Pay pay -> ctx.fail(pay, failure(pay.how));
    }
  }

  private static Throwable failure(String how) {
    return switch (how) {
      case "crash" -> throw new NoFunds(5);
      case "fields" -> new NoFunds(5);
      case "subclass" -> new Overdrawn();
      case "checked" -> new Checked().initCause(new NoFunds(5));
      case "jdk" -> new IllegalStateException("a; caused by b: c", new NoFunds(5));
      case "library" -> new ProtocolException("closed").initCause(new NoFunds(5));
      case "registered" -> new BindException("taken").initCause(new NoFunds(5));
      case "function" -> new PortUnreachableException("7");
      case "text" -> new AddsText("7");
      case "cause" -> new KeepsCause(new NoFunds(5));
      case "long" -> new IllegalArgumentException("x".repeat(20_000));
      case "Unstorable" -> new Unstorable();
      case "Large" -> new Large();
      case "Vanishes" -> new Vanishes("7");
      default -> throw new IllegalArgumentException(how);
    };
  }

  private static Throwable causeOf(Executable ask) {
    return assertThrows(AskException.class, ask).getCause();
  }

  private static Throwable sent(String how) {
    return causeOf(() -> remote.getFirst().ask(new Pay(how)));
  }

  private static Throwable stored(int node, String how) {
    ActorRef<Account> account = accountOn(node, TYPES.getLast());
    String id = UUID.randomUUID().toString();
    Throwable _ = causeOf(() -> account.askOnce(id, new Pay(how)));
    return causeOf(() -> account.askOnce(id, new Pay(how)));
  }

  /// {@return the exception from another node, from the store, and from the store of another node}
  private static List<Throwable> copies(String how) {
    return List.of(sent(how), stored(0, how), stored(1, how));
  }

  private static String chain(Throwable thrown) {
    String name = thrown.getClass().getSimpleName();
    return thrown.getCause() == null ? name : name + " " + chain(thrown.getCause());
  }

  @ParameterizedTest
  @ValueSource(strings = {"fields", "subclass", "checked", "jdk", "registered", "text", "cause"})
  @Tag("C-68")
  void exceptionKeepsItsClassMessageAndCauses(String how) {
    Throwable original = failure(how);
    for (Throwable copy : copies(how)) {
      assertEquals(chain(original), chain(copy));
      assertEquals(original.getMessage(), copy.getMessage());
      assertEquals(0, copy.getSuppressed().length);
    }
  }

  @Test
  @Tag("C-68")
  void exceptionKeepsItsFields() {
    for (Throwable copy : copies("subclass")) {
      assertTrue(assertInstanceOf(Overdrawn.class, copy).missing);
      var base = (NoFunds) copy;
      assertEquals(7, base.missing);
      assertEquals(new NoFunds(7).lines, base.lines);
      assertNull(base.note);
      assertEquals(Optional.empty(), base.advice);
      assertNull(base.thrower);
    }
    for (Throwable copy : copies("cause")) {
      assertSame(copy.getCause(), assertInstanceOf(KeepsCause.class, copy).reason);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"fields", "crash"})
  @Tag("C-68")
  void exceptionOfEachKindOfActorKeepsItsStackTrace(String how) {
    for (ActorRef<Account> account : remote) {
      var cause = assertInstanceOf(NoFunds.class, causeOf(() -> account.ask(new Pay(how))));
      assertEquals(5, cause.missing);
      assertEquals("failure", cause.getStackTrace()[0].getMethodName());
    }
  }

  @Test
  @Tag("C-68")
  void longMessageIsCutAndKeepsItsClass() {
    for (Throwable copy : copies("long")) {
      assertEquals(
          8_193, assertInstanceOf(IllegalArgumentException.class, copy).getMessage().length());
    }
  }

  @Test
  @Tag("C-68")
  void exceptionOfALibraryIsAStandInWithKnownCauses() {
    List<Throwable> copies = copies("library");
    assertEquals(
        List.of("RemoteCause NoFunds", "RepeatedFailure NoFunds", "RepeatedFailure NoFunds"),
        copies.stream().map(ExceptionClassTest::chain).toList());
    assertEquals(
        "java.net.ProtocolException: closed; caused by " + new NoFunds(5),
        assertInstanceOf(RepeatedFailure.class, copies.getLast()).getMessage());
  }

  @ParameterizedTest
  @CsvSource({
    "Unstorable, field anything has a java.util.concurrent.atomic.AtomicReference",
    "Large, more than 64 kB",
    "Vanishes, another text"
  })
  @Tag("C-68")
  void noValueIsMadeUp(String how, String reason) {
    try (var log = new LoggedErrors(Level.WARN)) {
      assertEquals(
          List.of("RemoteCause", "RepeatedFailure", "RepeatedFailure"),
          copies(how).stream().map(ExceptionClassTest::chain).toList());
      List<String> warnings = log.all(how + " loses its class");
      assertEquals(1, warnings.size());
      assertTrue(warnings.getFirst().contains(reason), warnings::getFirst);
      assertFalse(log.messages().toString().contains(SECRET));
    }
  }

  @Test
  @Tag("C-68")
  void monitorGetsTheClassOfACrash() {
    Actor<Account> crashing = Actor.handler(() -> ExceptionClassTest::handle);
    cluster.node(1).offer("crashing", Account.class, cluster.node(1).spawn(crashing));
    var near = cluster.node(0);
    var member = near.owner(TYPES.getFirst(), remote.getFirst().name()).orElseThrow();
    Await.until("the offer", () -> near.at(member, "crashing", Account.class).isPresent());
    ActorRef<Account> actor = near.at(member, "crashing", Account.class).orElseThrow();
    Probe<Object> watcher = Probe.in(near, "watcher");
    watcher.watch(actor);
    watcher.send(actor, new Pay("crash"));
    Throwable cause = watcher.expectDown(actor).reason().failure().orElseThrow();
    assertEquals(5, assertInstanceOf(NoFunds.class, cause).missing);
    watcher.stop();
  }

  @Test
  @Tag("C-68")
  void exceptionInAFieldOfAMessageStaysARemoteCause() {
    assertInstanceOf(RemoteCause.class, remote.getFirst().ask(new Last()).failure());
  }

  @Test
  @Tag("C-68")
  void registeredClassSurvivesAFunctionThatChangesItsMessage() {
    Stream.<Function<String, PortUnreachableException>>of(
            id -> new PortUnreachableException("No port " + id),
            id -> new PortUnreachableException(id) {},
            _ -> null,
            _ -> {
              throw new AssertionError("planned");
            })
        .forEach(function -> {
          Converters.registerException(PortUnreachableException.class, function);
          Throwable cause = sent("function");
          assertEquals(PortUnreachableException.class, cause.getClass());
          assertEquals("7", cause.getMessage());
        });
  }

  @Test
  @Tag("C-68")
  void registrationThatWouldLoseSomethingIsRejected() {
    assertRejected("its field", SQLException.class);
    assertRejected("abstract", Abstract.class);
    assertRejected("of Talma", NodeLostException.class);
  }

  private static void assertRejected(String advice, Class<? extends Exception> type) {
    var rejected =
        assertThrows(
            IllegalArgumentException.class, () -> Converters.registerException(type, _ -> null));
    assertTrue(rejected.getMessage().contains(advice), rejected::getMessage);
  }
}
