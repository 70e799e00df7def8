package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.cluster.Cluster;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.ReusedIdException;
import dev.talma.durable.Transactions;
import dev.talma.upgrade.Kiosks.Add;
import dev.talma.upgrade.Kiosks.Till;
import dev.talma.upgrade.Kiosks.WithSet;
import dev.talma.upgrade.Shipments.Go;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens the [Kiosks] and [Shipments] that released versions have stored. Each fact has a check, and a
/// damage that shows that the check depends on the stored fact.
@ParameterizedClass
@MethodSource("databases")
class ReleasedFormat9Test extends ReleasedDatabase {
  private final Kiosks kiosks = new Kiosks();
  private final Shipments shipments = new Shipments();

  /// A stored fact, with the replacement that damages it in a column.
  enum Fact {
    STATE_TIMEOUT("talma_timer", "message", "timeout of state", "timeout"),
    NAME_OF_TIMEOUT("talma_timer", "message", "java.lang.Long:7", "java.lang.Integer:7"),
    KEY_OF_TIMEOUT("talma_timer", "key", "talma:timeout Long", "talma:timeout of Long"),
    REQUEST_HASH("talma_reply", "body", "\"classes\"", "\"lost\""),
    CAUSE_OF_FAILURE("talma_reply", "failure", "; caused by ", ", because of "),
    CALLER_OF_REQUEST("talma_reply", "body", "\"caller\":\"", "\"caller\":\"other"),
    REQUEST_WITHOUT_EFFECT("talma_reply", "body", "\"effects\"", "\"lost\""),
    CALLER_OF_SIGNAL("talma_state", "body", "\"caller\":\"", "\"caller\":\"other"),
    LIFE_OF_ACTOR("talma_index", "index_name", "(life)", "(lost)"),
    LIFE_IN_WORKFLOW("talma_state", "body", "\"erasures\":0", "\"erasures\":1"),
    LIFE_IN_START("talma_message", "message", "\"erasures\":0", "\"erasures\":1"),
    ERASURE("talma_mark", "kind", "erased", "lost"),
    LEGACY_CALLS("talma_state", "body", "\"legacyCalls\":0", "\"legacyCalls\":9"),
    PARKED_SIGNALS("talma_state", "body", "\"parkedSignals\":[", "\"parkedSignals\":[9"),
    UNREAD_SIGNAL("talma_failure", "message", "\"isUnread\":true", "\"isUnread\":false"),
    UNDOS_OF_FORK("talma_state", "body", "\"tied\":[", "\"tied\":[9"),
    EARLIER_ORIGINS("talma_state", "body", "\"earlierOrigins\":[\"", "\"earlierOrigins\":[\"other"),
    FAILED_INDEX_KEY("talma_index", "key", "failed!", "lost!"),
    LIST_IN_SCHEMA("talma_schema", "body", "\"duplicates\" : true", "\"duplicates\" : false"),
    REGISTERED_TYPE("talma_mark", "kind", "calls", "lost"),
    NAME_OF_CLUSTER("talma_mark", "kind", "cluster", "lost");

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final Damage damage;

    Fact(String table, String column, String intact, String damaged) {
      this.damage = Damage.in(table, column, intact, damaged);
    }
  }

  static List<Path> databases() throws IOException {
    return since(9);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("gate")
  void storedFactKeepsItsMeaning(Fact fact) throws SQLException {
    check(fact);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void damagedFactFailsItsCheck(Fact fact) throws SQLException {
    fact.damage.applyTo(source);
    assertThrows(AssertionError.class, () -> check(fact));
  }

  private void check(Fact fact) throws SQLException {
    switch (fact) {
      case STATE_TIMEOUT, NAME_OF_TIMEOUT -> timeoutsCome();
      case KEY_OF_TIMEOUT -> paymentCancelsTheTimeouts();
      case REQUEST_HASH -> onlyAnEqualRequestGetsTheFirstReply();
      case CAUSE_OF_FAILURE -> repeatedRequestGetsTheFirstFailure();
      case CALLER_OF_REQUEST -> assertEquals("1", answerAtAnotherRate("booking"));
      case REQUEST_WITHOUT_EFFECT -> assertEquals("2", answerAtAnotherRate("quote"));
      case CALLER_OF_SIGNAL -> assertEquals("accepted", answerAtAnotherRate("signal"));
      case LIFE_OF_ACTOR, LIFE_IN_WORKFLOW -> onlyTheSameLifeMayRepeatAStart("ada");
      case LIFE_IN_START -> onlyTheSameLifeMayRepeatAStart("eve");
      case ERASURE -> erasedActorGetsNoOutcome();
      case LEGACY_CALLS -> failureAfterTheLegacyCallsIsUndoneWithoutAQuestion();
      case PARKED_SIGNALS -> forkLeavesTheParkedSignalWithTheOperator();
      case UNREAD_SIGNAL -> retriedUnreadSignalIsParkedAgain();
      case UNDOS_OF_FORK -> forkOfAForkDoesNotGoBackOverAnUndo();
      case EARLIER_ORIGINS -> thirdRunKeepsTheChildOfTheFirst();
      case FAILED_INDEX_KEY -> findDoesNotLeaveOutTheStateWithoutKeys();
      case LIST_IN_SCHEMA -> setDoesNotDropTheDuplicatesOfAList();
      case REGISTERED_TYPE -> jobSendsToATypeThatAnotherSystemHasRegistered();
      case NAME_OF_CLUSTER -> onlyTheStoredClusterRunsTheType();
    }
  }

  // --- durable actors

  private void timeoutsCome() {
    startAfter(HOUR, kiosks.seat);
    advanceUntil(() -> assertEquals(3, kiosks.timeouts.size()));
    assertEquals(
        List.of("held: a \"late\" guest", "Long 7: Seat PAY", "Seat HOLD: Duration PT1M"),
        kiosks.timeouts);
  }

  private void paymentCancelsTheTimeouts() {
    startAfter(MINUTE, kiosks.seat);
    system.actor(kiosks.seat, "12a").ask(Kiosks.Seat.PAY);
    assertEquals(List.of(), select("key from talma_timer where type = 'seat'"));
  }

  private ActorRef<Till> northTill() {
    startAfter(MINUTE, Kiosks.TILL);
    return system.actor(Kiosks.TILL, "north");
  }

  private void onlyAnEqualRequestGetsTheFirstReply() {
    ActorRef<Till> till = northTill();
    assertEquals(5, till.askOnce("receipt 1", new Add(5)));
    var rejection = assertThrows(AskException.class, () -> till.askOnce("receipt 1", new Add(6)));
    assertInstanceOf(ReusedIdException.class, rejection.getCause());
    assertEquals(5, till.ask(new Add(0)));
  }

  private void repeatedRequestGetsTheFirstFailure() {
    ActorRef<Till> till = northTill();
    var failed =
        assertThrows(AskException.class, () -> till.askOnce("refund 1", new Kiosks.Refund()));
    Throwable first = assertInstanceOf(IllegalStateException.class, failed.getCause());
    assertEquals("no change", first.getMessage());
    assertEquals("jammed", assertInstanceOf(IOException.class, first.getCause()).getMessage());
  }

  private void findDoesNotLeaveOutTheStateWithoutKeys() {
    ActorType<?> type = Kiosks.WISHES.withIndex(Kiosks.THIRD_ITEM);
    startAfter(MINUTE, type);
    assertMessage(
        "has no keys for the state of wishes:ada",
        assertThrows(
            IllegalStateException.class, () -> system.find(type, Kiosks.THIRD_ITEM, "tea", "", 9)));
  }

  private void setDoesNotDropTheDuplicatesOfAList() {
    var type = Kiosks.wishes(WithSet.Wishes.class, new WithSet.Wishes(Set.of()));
    startAfter(MINUTE, type);
    assertMessage(
        "only 1 of the 2",
        assertThrows(AskException.class, () -> system.actor(type, "ada").ask(new Kiosks.Show())));
  }

  private void jobSendsToATypeThatAnotherSystemHasRegistered() throws SQLException {
    startAfter(MINUTE);
    try (Connection connection = source.getConnection()) {
      connection.setAutoCommit(false);
      assertDoesNotThrow(() ->
          Transactions.of(system)
              .send(connection, shipments.basket, "ada", new Shipments.Estimate()));
      connection.commit();
    }
    assertEquals(List.of("ada"), select("name from talma_inbox where type = 'basket'"));
  }

  private void onlyTheStoredClusterRunsTheType() {
    assertMessage(
        "belong to the cluster \"production\"",
        assertThrows(IllegalStateException.class, () -> join("staging").close()));
    try (Cluster production = join("production")) {
      assertEquals(5, production.actor(Kiosks.TILL, "north").ask(new Add(0), PATIENCE));
    }
  }

  private Cluster join(String name) {
    return Cluster.join(c ->
        c.withClusterName(name)
            .withTypes(Kiosks.TILL)
            .withSystem(s -> s.withStore(store.get()).withWarmUp(false)));
  }

  // --- workflows

  private WorkflowHandle<String, String> startWith(String shipment) {
    shipments.rate = 2;
    startAfter(MINUTE, shipments.types());
    return shipments.shipment.on(system, shipment);
  }

  private String answerAtAnotherRate(String call) {
    var _ = startWith("exchange");
    advanceUntil(() -> assertTrue(shipments.answers.containsKey(call)));
    return shipments.answers.get(call);
  }

  private void onlyTheSameLifeMayRepeatAStart(String customer) {
    var order = new Shipments.Order(startWith("of " + customer).name());
    awaitMessagesOf(customer);
    ActorRef<Shipments.Basket> basket = system.actor(shipments.basket, customer);
    assertEquals(List.of(), parkedAfter(basket, order, customer));
    basket.ask(new Shipments.Clear());
    assertEquals(1, parkedAfter(basket, order, customer).size());
  }

  private List<String> parkedAfter(
      ActorRef<Shipments.Basket> basket, Shipments.Order order, String customer) {
    basket.ask(order);
    awaitMessagesOf(customer);
    return select("id from talma_failure where target_name = '" + order.shipment() + "'");
  }

  private void erasedActorGetsNoOutcome() {
    var _ = startWith("of bob");
    for (String name : List.of("of ada", "of bob")) {
      shipments.shipment.on(system, name).deliver("go", new Go());
      await(shipments.shipment, name, Phase.DONE);
      awaitMessagesOf(name);
    }
    assertEquals(
        List.of("of ada"), shipments.outcomes.stream().map(it -> it.outcome().name()).toList());
  }

  private void failureAfterTheLegacyCallsIsUndoneWithoutAQuestion() {
    assertEquals(Phase.DONE, statusAfterGo(startWith("legacy")).phase());
  }

  private void forkLeavesTheParkedSignalWithTheOperator() {
    shipments.looksForPayment = true;
    var fork = startWith("unread").withOverride().fork("unread fork", "address");
    await(shipments.shipment, "unread fork", Phase.DONE);
    assertEquals("unpaid", fork.result(PATIENCE));
  }

  private void retriedUnreadSignalIsParkedAgain() {
    var _ = startWith("unread");
    assertTrue(system.parkedWork().retry(parkedSignals().getFirst().id()));
    awaitMessagesOf("unread");
    assertEquals(1, parkedSignals().size());
  }

  private List<ParkedWork.Item> parkedSignals() {
    return system.parkedWork().list(99).stream()
        .filter(it -> it.receiver().name().equals("unread"))
        .toList();
  }

  private void forkOfAForkDoesNotGoBackOverAnUndo() {
    shipments.hasBug = true;
    startAfter(Duration.ZERO, shipments.types()); // before the next try of the stuck function
    var fork = shipments.shipment.on(system, "charged fork").withOverride();
    assertMessage(
        "\"charge\", which has an undo",
        assertThrows(IllegalStateException.class, () -> fork.fork("second fork", "charge")));
  }

  private void thirdRunKeepsTheChildOfTheFirst() {
    assertEquals(Phase.DONE, statusAfterGo(startWith("third run")).phase());
  }

  /// {@return the status of a workflow that has ended, or is stuck}
  private WorkflowStatus statusAfterGo(WorkflowHandle<?, ?> workflow) {
    workflow.deliver("go", new Go());
    advanceUntil(() -> {
      Phase phase = workflow.status().phase();
      assertTrue(phase.isEnded() || phase == Phase.STUCK, phase::toString);
    });
    return workflow.status();
  }

  /// Waits until each stored message of a sender has been handled or parked.
  private void awaitMessagesOf(String sender) {
    String rows = "name from talma_message where name = '" + sender + "'";
    advanceUntil(() -> assertEquals(List.of(), select(rows)));
  }

  private List<String> select(String what) {
    return assertDoesNotThrow(() -> Shelves.select(source, what));
  }

  private static void assertMessage(String part, Throwable failure) {
    assertTrue(failure.getMessage().contains(part), failure::toString);
  }
}
