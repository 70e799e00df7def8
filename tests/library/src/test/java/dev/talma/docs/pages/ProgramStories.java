package dev.talma.docs.pages;

import static dev.talma.docs.pages.Story.ask;
import static dev.talma.docs.pages.Story.construct;
import static dev.talma.docs.pages.Story.field;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.codec.Converters;
import dev.talma.durable.Index;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowType;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/// The [stories][Story] of the guides' whole programs, and of the template of `talma new`.
final class ProgramStories {
  private ProgramStories() {}

  static void charger(Story story) throws Exception {
    Object program = construct("ChargingSession");
    ActorType<Object> chargers = field(program, "chargers");
    WorkflowType<String, String> bills = field(program, "bills");
    TestSystem system = story.start(chargers, bills.actors());
    ActorRef<Object> charger = system.actor(chargers, "north-7");
    if (story.deploy > 1) {
      String session = story.ledger().get("session " + (story.deploy - 1));
      assertEquals(true, ask(charger, "ChargingSession$Unplug", session, story.deploy));
      story.passMinutes(2);
    }
    if (story.deploy % 2 == 0) {
      assertTrue(system.erase(chargers, "north-7"));
    }
    var session = (Optional<?>) ask(charger, "ChargingSession$Plug", "visa");
    story.record("session " + story.deploy, (String) session.orElseThrow());
    if (story.isLast()) {
      assertEquals(
          List.of("paid 2 cents", "paid 3 cents", "paid 4 cents"),
          bills.find(system, WorkflowQuery.all()).entries().stream()
              .flatMap(it -> it.result().stream())
              .sorted()
              .toList());
    }
  }

  static void erasure(Story story) throws Exception {
    ActorType<Object> customers = field(construct("EraseCustomer"), "customers");
    TestSystem system = story.start(customers);
    ActorRef<Object> customer = system.actor(customers, "4711");
    assertEquals(
        story.deploy == 1 ? "nowhere" : "street " + (story.deploy - 1),
        ask(customer, "EraseCustomer$Address"));
    assertEquals(story.deploy > 1, system.erase(customers, "4711"));
    assertEquals("nowhere", ask(customer, "EraseCustomer$Address"));
    assertEquals(List.of(), system.names(customers, "", 10));
    Object _ = ask(customer, "EraseCustomer$MoveTo", "street " + story.deploy);
  }

  /// The key service loses Ada's key after deploy 3, and her letter's name is then used for Bob.
  @SuppressWarnings("unchecked") // the classes have no names here
  static void encryption(Story story) throws Exception {
    Class<?> program = Class.forName("EncryptedField");
    var personal = (Class<Object>) Class.forName("EncryptedField$Personal");
    var sealed = (Class<Object>) Class.forName("EncryptedField$Sealed");
    Converters.register(
        personal, sealed, method(program, "seal", personal), method(program, "open", sealed));
    Map<String, SecretKey> keys = field(program, "KEYS");
    keys.put(story.isLast() ? "bob" : "ada", new SecretKeySpec(new byte[16], "AES"));
    var letters = WorkflowType.resilient("letter", personal, personal, (to, _) -> to);
    TestSystem system = story.start(letters.actors());
    var letter = letters.on(system, "1");
    Object to = construct("EncryptedField$Personal", "ada", Optional.of("Mill Lane"));
    if (story.isLast()) {
      assertEquals(
          construct("EncryptedField$Personal", "ada", Optional.empty()),
          TestWorkflows.finish(system, letter));
      assertTrue(system.erase(letters.actors(), "1"));
      to = construct("EncryptedField$Personal", "bob", Optional.of("High Street"));
    }
    assertEquals(to, TestWorkflows.finish(system, letter.start(to)));
  }

  private static Function<Object, Object> method(Class<?> type, String name, Class<?> parameter)
      throws NoSuchMethodException {
    var method = Story.open(type.getDeclaredMethod(name, parameter));
    return value -> assertDoesNotThrow(() -> method.invoke(null, value));
  }

  /// Only the second version has the index.
  static void search(Story story) throws Exception {
    Object program = construct("FindWorkflows");
    WorkflowType<Object, String> orders = field(program, "orders");
    Index<Object> byCustomer = field(program, "byCustomer");
    TestSystem system = story.start(orders.actors());
    orders.on(system, "" + story.deploy).start(construct("FindWorkflows$Order", "ann", "tea"));
    if (story.deploy == 3) {
      orders.on(system, "1").abandon();
      assertTrue(system.erase(orders.actors(), "1"));
      orders.on(system, "1").start(construct("FindWorkflows$Order", "bob", "rice"));
    }
    story.passMinutes(2);
    if (story.isLast()) {
      Function<String, List<String>> names =
          customer ->
              orders
                  .find(system, WorkflowQuery.all().withKey(byCustomer, customer))
                  .entries()
                  .stream()
                  .map(it -> it.name())
                  .toList();
      assertEquals(List.of("4", "3", "2"), names.apply("ann"));
      assertEquals(List.of("1"), names.apply("bob"));
    }
  }

  @SuppressWarnings("unchecked") // the request comes from the same program
  static void tenants(Story story) throws Exception {
    ActorType<Object> wallets = field(construct("TenantGroups"), "wallets");
    TestSystem system = story.start(wallets);
    var deposit = (Request<Object, Long>) construct("TenantGroups$Wallet$Deposit", 100L);
    if (story.deploy == 3) {
      assertTrue(system.erase(wallets, "acme/ada"));
    }
    String id = story.deploy < 3 ? "payment-1" : "payment-2";
    assertEquals(100, system.actor(wallets, "acme/ada").askOnce(id, deposit));
  }

  /// The mails of the template are lines of the standard output.
  static void template(Story story) throws Exception {
    ActorType<Object> counters = field(Class.forName("com.example.Counter"), "TYPE");
    WorkflowType<String, Done> welcomes = field(Class.forName("com.example.Welcome"), "TYPE");
    PrintStream console = System.out;
    var output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
    try {
      TestSystem system = story.start(counters, welcomes.actors());
      if (story.deploy == 3) {
        assertTrue(system.erase(counters, "home"));
        welcomes.on(system, "user-1").abandon();
        assertTrue(system.erase(welcomes.actors(), "user-1"));
        welcomes.on(system, "user-1").start("new-1");
      }
      Object visits = ask(system.actor(counters, "home"), "com.example.Counter$Visit");
      assertEquals(story.deploy % 2 == 0 ? 2 : 1, visits);
      welcomes.on(system, "user-" + story.deploy).start("old-" + story.deploy);
      story.passMinutes(2);
      if (story.isLast()) {
        story.passDays(1);
        assertEquals(1, ask(system.actor(counters, "home"), "com.example.Counter$Visit"));
      }
    } finally {
      System.setOut(console);
    }
    output
        .toString(StandardCharsets.UTF_8)
        .lines()
        .filter(it -> it.startsWith("Mail"))
        .forEach(it -> story.record(it.split("key ")[1], it.split(" ")[2]));
    if (story.isLast()) {
      assertEquals("new-1:new-1:", String.join("", story.effects("new")));
      assertEquals(
          "old-1:old-2:old-2:old-3:old-3:old-4:old-4:", String.join("", story.effects("old")));
    }
  }
}
