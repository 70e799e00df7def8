package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.durable.Intervention;
import dev.talma.durable.Retries;
import dev.talma.durable.Store;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/// Runs the commands on the stores of a shop.
class StoreCommandsTest {
  /// A name that would forge a line, clear the screen, and turn the text around.
  private static final String NAME = "47\n11\u001b[2J" + (char) 0x202E + (char) 0x9B;

  sealed interface Payment {
    record Place(long cents) implements Payment {}

    record Charge(long cents) implements Payment {}

    record Pass(long cents) implements Payment {}
  }

  private final AtomicBoolean isBankDown = new AtomicBoolean(true);
  private final VirtualTime time = new VirtualTime(Instant.now());
  @TempDir Path folder;

  private final ActorType<Payment> payments =
      ActorType.of("payment", Payment.class, this::payment)
          .withState(Long.class)
          .durable()
          .withRetries(new Retries(1, Backoff.standard()));

  private final WorkflowType<String, String> trips =
      WorkflowType.resilient(
          "trip",
          String.class,
          String.class,
          (city, flow) -> {
            flow.undo(NAME, _ -> cancelFlight(city));
            String room = flow.step("hotel", String.class, _ -> "a room in " + city);
            if (city.equals("Oslo")) {
              flow.pivot("checked in");
            }
            flow.sleep("nap", Duration.ofMillis(1));
            flow.sleep("cooling off", Duration.ofDays(1));
            return room;
          });

  private static void cancelFlight(String city) {
    if (city.equals("Atlantis")) {
      throw new WorkflowFailedException("the airline is gone");
    }
  }

  private Actor<Payment> payment() {
    return Actor.stateful(
        () -> 0L,
        (paid, message, ctx) ->
            switch (message) {
              case Payment.Place(long cents) -> {
                ctx.remind("charge", Duration.ZERO, new Payment.Charge(cents));
                yield paid;
              }
              case Payment.Pass(long cents) -> {
                ctx.system().actor(payments, "bank").send(new Payment.Charge(cents));
                yield paid - cents;
              }
              case Payment.Charge _ when isBankDown.get() ->
                  throw new IllegalStateException("declined " + NAME);
              case Payment.Charge(long cents) -> paid + cents;
            });
  }

  private TestSystem shop(Store store) {
    return TestSystem.create(
        "shop",
        test ->
            test.withTime(time)
                .toleratingCrashes()
                .withSystem(s ->
                    s.withStore(store)
                        .withAskTimeout(Duration.ofDays(1))
                        .withTypes(payments, trips.actors())));
  }

  private static void passTheNap(TestSystem shop, WorkflowHandle<?, ?>... started) {
    shop.advanceThrough(Duration.ofMillis(10));
    for (WorkflowHandle<?, ?> trip : started) {
      String detail = trip.status().detail();
      assertTrue(detail.contains("cooling off"), detail);
    }
  }

  /// {@return the id of the parked work}
  private String park(TestSystem shop) {
    shop.actor(payments, NAME).send(new Payment.Place(9_007_199_254_740_993L));
    shop.await("the payment is parked", () -> shop.parkedWork().count() == 1);
    return shop.parkedWork().list(1).getFirst().id();
  }

  private static void assertPlain(String text, int lines) {
    assertEquals(lines, text.lines().count(), text);
    assertTrue(text.chars().allMatch(c -> c == '\n' || (c >= ' ' && c < 0x7f)), text);
  }

  @Test
  void operatorFindsParkedPaymentAndRetriesIt() throws SQLException {
    PGSimpleDataSource source = TestPostgres.newSchema();
    String store = "--postgres=" + source.getUrl() + "&user=postgres";
    try (TestSystem shop = shop(Stores.postgres(source))) {
      String id = park(shop);
      assertPlain(Run.of("parked", "list", store).prints(id, "payment:47\\n11", "declined"), 2);
      String shown =
          Run.of("parked", "show", id, store)
              .prints("charge", "IllegalStateException", "at dev.talma.cli.StoreCommandsTest");
      assertPlain(shown.substring(0, shown.indexOf("\ntrace:")), 9);
      assertFalse(shop.parkedWork().list(1).getFirst().error().contains("StoreCommandsTest"));
      assertPlain(
          Run.of("parked", "list", "--json", store)
              .prints("\"message\":{\"type\":\"Charge\",\"cents\":9007199254740993}"),
          1);
      isBankDown.set(false);
      Run.servedBy(shop, time, "parked", "retry", id, store)
          .prints("Done: retry the parked work " + id);
      Await.untilPasses(() -> {
        time.advance(Duration.ofMillis(100));
        Run.of("state", "show", "payment", NAME, "--json", store)
            .prints("\"state\":9007199254740993");
      });
      Run.of("parked", "list", store).prints("No work is parked.");
      Run.of("parked", "retry", id, store).fails(3, "No work with the id");
    }
  }

  @Test
  void operatorErasesActorWithParkedWork() {
    Path file = folder.resolve("shop.db");
    String store = "--sqlite=" + file;
    try (TestSystem shop = shop(Stores.sqlite(file))) {
      String _ = park(shop);
      assertPlain(
          Run.servedBy(shop, time, "state", "erase", "payment", NAME, store)
              .prints("Done: erase the actor payment:47"),
          1);
      assertEquals(0, shop.parkedWork().count());
      Run.of("state", "erase", "payment", NAME, store).fails(3, "no data of payment:47");
    }
  }

  @Test
  void operatorErasesSenderOfParkedMessageOnlyWithTheOption() {
    Path file = folder.resolve("shop.db");
    String store = "--sqlite=" + file;
    try (TestSystem shop = shop(Stores.sqlite(file))) {
      shop.actor(payments, "ada").send(new Payment.Pass(30));
      shop.await("the charge is parked", () -> shop.parkedWork().count() == 1);
      Run.servedBy(shop, time, "state", "erase", "payment", "ada", store)
          .fails(1, "its stored message to payment:bank would be lost");
      assertEquals(1, shop.parkedWork().count());
      Run.servedBy(shop, time, "state", "erase", "payment", "ada", "--drop-messages", store)
          .prints("Done: erase the actor payment:ada, and drop");
      assertEquals(0, shop.parkedWork().count());
      Run.of("actions", "list", store).prints("erase-with-messages");
    }
  }

  @Test
  void operatorReadsTimelineAndCancelsWorkflow() {
    Path file = folder.resolve("shop.db");
    String store = "--sqlite=" + file;
    try (TestSystem shop = shop(Stores.sqlite(file))) {
      var trip = trips.on(shop, "4711").start("Rome");
      passTheNap(shop, trip);
      Run.of("workflows", "list", "--phase", "waiting", store).prints("4711", "cooling off");
      Run.of("workflows", "list", "--phase", "stuck", "--json", store).prints("[]");
      Run.of("workflows", "show", "trip", "4711", store).prints("hotel", "a room in Rome");
      Run.of("workflows", "show", "trip", "4711", "--json", store)
          .prints("\"name\":\"nap\",\"outcome\":\"ok\"");
      Run.of("state", "types", "--json", store)
          .prints("[{\"type\":\"trip\",\"label\":\"WAITING\",\"count\":1}]");
      Run.of("state", "reminders", store).prints("trip:4711", "wake");
      Run.servedBy(shop, time, "workflows", "cancel", "trip", "4711", store)
          .prints("Done: cancel the workflow");
      Await.until("the trip has ended", () -> trip.status().phase() == Phase.CANCELLED);
      Run.of("workflows", "abandon", "trip", "4711", store).fails(1, "has ended as CANCELLED");
      Run.of("workflows", "show", "trip", "4712", store).fails(3, "no workflow trip:4712");
    }
  }

  @Test
  void operatorSkipsStuckUndoAndCannotCancelPastPivot() {
    Path file = folder.resolve("shop.db");
    String store = "--sqlite=" + file;
    try (TestSystem shop = shop(Stores.sqlite(file))) {
      var oslo = trips.on(shop, "north").start("Oslo");
      var trip = trips.on(shop, "a/b").start("Atlantis");
      passTheNap(shop, trip, oslo);
      Run.of("workflows", "cancel", "trip", "north", store).fails(1, "point of no return");
      assertFalse(
          new Intervention(Intervention.Action.CANCEL, "trip", "north", "a test").carryOut(shop));
      Run.of("workflows", "skip-undo", "trip", "a/b", NAME, store).fails(1, "It is WAITING");
      trip.cancel();
      Await.until("the undo is stuck", () -> trip.status().phase() == Phase.STUCK);
      Run.of("workflows", "show", "trip", "a/b", store).prints("stuck", "the airline is gone");
      Run.of("workflows", "cancel", "trip", "a/b", store).fails(1, "call skip-undo");
      Run.of("workflows", "skip-undo", "trip", "a/b", "hotel", store).fails(1, "is not stuck at");
      assertFalse(Intervention.skipUndo("trip", "a/b", "hotel", "a test").carryOut(shop));
      Run.servedBy(shop, time, "workflows", "skip-undo", "trip", "a/b", NAME, store)
          .prints("Done: skip the undo");
      Await.until("the trip has ended", () -> trip.status().phase() == Phase.CANCELLED);
      Run.of("workflows", "show", "trip", "a/b", "--json", store).prints("\"outcome\":\"skipped\"");
    }
  }

  @Test
  void lookingChangesNothingAndRequestWithoutProgramIsWithdrawn() throws Exception {
    Path file = folder.resolve("shop.db");
    String store = "--sqlite=" + file;
    String id;
    try (TestSystem shop = shop(Stores.sqlite(file))) {
      id = park(shop);
    }
    byte[] before = Files.readAllBytes(file);
    Run.of("parked", "list", store).prints(id);
    assertPlain(Run.of("state", "list", "payment", store).prints("47\\n11"), 2);
    Run.of("state", "list", "paymnt", store).fails(3, "The types with data are [payment]");
    assertArrayEquals(before, Files.readAllBytes(file));

    Run.of("parked", "discard", id, "--timeout", 1, store).fails(1, "so it is withdrawn");
    try (var admin = Stores.admin(file)) {
      assertEquals(0, admin.requested().size());
      assertTrue(admin.parked(id).isPresent());
    }
  }

  @Test
  void toolReadsJournalWithoutTheColumnOfTimes() throws SQLException {
    PGSimpleDataSource source = TestPostgres.newSchema();
    String store = "--postgres=" + source.getUrl() + "&user=postgres";
    try (TestSystem shop = shop(Stores.postgres(source))) {
      var trip = trips.on(shop, "4711").start("Rome");
      passTheNap(shop, trip);
    }
    Run.of("workflows", "show", "trip", "4711", "--json", store).prints("\"attempts\":1");
    execute(source, "alter table talma_entry drop column times");
    Run show = Run.of("workflows", "show", "trip", "4711", store);
    show.prints("a room in Rome");
    assertTrue(show.err().contains("have no times"), show::toString);
  }

  @Test
  void onlyPrintedSqlCreatesTables() throws SQLException {
    PGSimpleDataSource source = TestPostgres.newSchema();
    String store = "--postgres=" + source.getUrl() + "&user=postgres";
    Run.of("parked", "list", store).fails(1, "has no tables of Talma");
    Run.of("members", store).fails(1, "no cluster with the name \"talma\"");
    Run.of("state", "types", store).fails(1, "has no tables of Talma");
    execute(source, Run.of("sql").prints("talma_state", "talma_cluster"));
    Run.of("state", "types", store).prints("The store has no actors.");
  }

  private static void execute(DataSource source, String sql) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Test
  void wrongInputGetsClearError() throws Exception {
    Path missing = folder.resolve("missing.db");
    Run.of("parked", "list", "--sqlite", missing).fails(1, "There is no file");
    assertFalse(Files.exists(missing));
    Path text = Files.writeString(folder.resolve("notes.txt"), "no database".repeat(100));
    Run.of("parked", "list", "--sqlite", text).fails(1, "not a database");
    Run wrongUrl = Run.of("parked", "list", "--postgres", "postgres://ada:secret/x@127.0.0.1/shop");
    wrongUrl.fails(2, "needs a URL like");
    assertFalse(wrongUrl.err().contains("secret"));
    Run.of("parked", "lst").fails(2, "Did you mean");
    Run.of("parked").fails(2, "Missing required subcommand");
    Run.of("workflows", "list", "--phase", "late").fails(2, "STUCK");
  }
}
