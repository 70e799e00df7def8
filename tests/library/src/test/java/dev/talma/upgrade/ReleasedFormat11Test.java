package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.codec.Converters;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.testkit.Await;
import dev.talma.upgrade.Subscriptions.Bill;
import dev.talma.upgrade.Subscriptions.Price;
import dev.talma.upgrade.Subscriptions.Renew;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Continues the [Subscriptions] and the [Refunds]. Each fact has a check, and a damage that the check has to notice.
@ParameterizedClass
@MethodSource("databases")
class ReleasedFormat11Test extends ReleasedDatabase {
  enum Fact {
    ENTER_TIMEOUTS(inPaidState("\"enterTimeouts\"", "\"lost\"")),
    STATE_OF_ENTER_TIMEOUTS(inPaidState("\"open\",\"areSet\"", "\"late\",\"areSet\"")),
    ENTER_TIMEOUTS_ARE_SET(inPaidState("\"areSet\":true", "\"areSet\":false")),
    NO_TIMEOUT_IS_LEFT(inPaidState("\"anyLeft\":false", "\"anyLeft\":true")),
    ZONE_IN_TIMEOUT(Damage.in("talma_timer", "message", "Berlin", "Paris")),
    SORTED_LOOP(Damage.in("talma_entry", "tag", "inOrder ", "lost ")),
    REPEATED_CALL(Damage.in("talma_entry", "tag", " attempt 2", " lost 2")),
    TYPE_OF_PROPERTY(
        Damage.in("talma_schema", "body", "Fee types cents as int", "Fee lost")
            .where("type = 'locker-fee'")),
    RECORD_MAY_GROW(
        Damage.in("talma_schema", "body", "messages of other classes", "lost")
            .where("type = 'refund'")),
    SECOND_HASH(inHash("\"lost\":")),
    VALUE_OF_SECOND_HASH(inHash("\"converted\":\"0\",\"lost\":")),
    TYPED_FIELD(Damage.inException("code:typed", "code:lost")),
    CLASS_OF_VALUE(Damage.inException("java.lang.Long", "java.lang.Integer")),
    PARTS_OF_VALUE(Damage.inException("parts", "lost")),
    IGNORED_FIELD(Damage.inException("card:ignored", "card:lost"));

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final Damage damage;

    Fact(Damage damage) {
      this.damage = damage;
    }
  }

  private final Subscriptions shop = new Subscriptions();

  static List<Path> databases() throws IOException {
    return since(11);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void damagedFactFailsItsCheck(Fact fact) throws SQLException {
    fact.damage.applyTo(source);
    Executable check =
        switch (fact) {
          case ENTER_TIMEOUTS,
              STATE_OF_ENTER_TIMEOUTS,
              ENTER_TIMEOUTS_ARE_SET,
              NO_TIMEOUT_IS_LEFT ->
              this::repeatedEnterEventSetsNoTimeoutAgain;
          case ZONE_IN_TIMEOUT -> this::timeoutComesWithItsZone;
          case SORTED_LOOP -> this::loopStaysSorted;
          case REPEATED_CALL -> this::replayGetsTheReplyToTheRepeatedCall;
          case TYPE_OF_PROPERTY -> this::numberOfABeanIsNotReadAsAnotherType;
          case RECORD_MAY_GROW -> this::protocolOfOneRecordGrows;
          case SECOND_HASH, VALUE_OF_SECOND_HASH ->
              this::onlyAPlainAskWithTheSameConvertedValueGetsTheFirstReply;
          case TYPED_FIELD, CLASS_OF_VALUE, PARTS_OF_VALUE, IGNORED_FIELD ->
              this::rejectionKeepsTheClassesOfItsValues;
        };
    assertThrows(AssertionError.class, check);
  }

  @Test
  @Tag("gate")
  void repeatedEnterEventSetsNoTimeoutAgain() {
    startAfter(MINUTE, shop.types());
    system.actor(shop.subscription, "paid").ask(new Renew(ZoneId.of("Asia/Tokyo")));
    advanceUntil(() -> assertTrue(shop.timeouts.contains("renewal in Asia/Tokyo")));
    assertFalse(shop.timeouts.contains("letter"));
  }

  @Test
  @Tag("gate")
  void timeoutComesWithItsZone() {
    startAfter(MINUTE, shop.types());
    advanceUntil(() -> assertFalse(shop.timeouts.isEmpty()));
    assertEquals(List.of("renewal in Europe/Berlin"), shop.timeouts);
  }

  @Test
  @Tag("gate")
  void loopStaysSorted() {
    assertEquals("[ada, bob, eve]", resultOf("loop"));
  }

  @Test
  @Tag("gate")
  void replayGetsTheReplyToTheRepeatedCall() {
    assertEquals("4711", resultOf("fee"));
    assertEquals(List.of(), shop.bookings);
  }

  @Test
  @Tag("gate")
  void onlyAPlainAskWithTheSameConvertedValueGetsTheFirstReply() {
    startAfter(MINUTE, shop.types());
    assertEquals("900", system.actor(shop.account, "ada").askOnce("bill", new Bill()));
    shop.price = new Price(901);
    assertEquals(
        "ReusedIdException", system.actor(shop.account, "bob").askOnce("bill", new Bill()));
    assertEquals(List.of(), shop.bookings);
  }

  @Test
  @Tag("gate")
  void rejectionKeepsTheClassesOfItsValues() {
    var refunds = new Refunds();
    startAfter(MINUTE, refunds.type);
    var denied = assertInstanceOf(Refunds.Denied.class, refunds.failureOfRefund(system));
    assertEquals(Refunds.Reason.TOO_LATE, denied.code);
    assertArrayEquals(new Object[] {7L, null, new Refunds.Refund("tea")}, denied.arguments);
    assertEquals(Map.of("days", List.of(30)), denied.details);
    assertNull(denied.card);
  }

  @Test
  @Tag("gate")
  void protocolOfOneRecordGrows() {
    var desks =
        ActorType.statefulFrom(
                "refund",
                Refunds.Desk.class,
                Integer.class,
                0,
                (count, message, ctx) -> {
                  ctx.reply((Refunds.Desk.Count) message, count);
                  return count;
                })
            .durable();
    startAfter(MINUTE, desks);
    assertEquals(
        0, assertDoesNotThrow(() -> system.actor(desks, "ada").ask(new Refunds.Desk.Count())));
  }

  /// Jackson would read the stored 120 as true.
  @Test
  @Tag("gate")
  void numberOfABeanIsNotReadAsAnotherType() {
    Converters.useJackson();
    try {
      var fees =
          Lockers.showing("locker-fee", Lockers.Retyped.Fee.class, new Lockers.Retyped.Fee());
      startAfter(MINUTE, fees);
      var failure =
          assertThrows(AskException.class, () -> system.actor(fees, "1").ask(new Kiosks.Show()));
      assertTrue(String.valueOf(failure.getMessage()).contains("another type"), failure::toString);
    } finally {
      JacksonSwitch.turnOff();
    }
  }

  private String resultOf(String name) {
    startAfter(MINUTE, shop.types());
    var open = shop.billing.on(system, name);
    open.deliver("1", "close");
    Await.until(
        "the function has ended",
        PATIENCE,
        () -> Set.of(Phase.DONE, Phase.STUCK).contains(open.status().phase()));
    assertEquals(Phase.DONE, open.status().phase());
    return open.result(PATIENCE);
  }

  private static Damage inPaidState(String intact, String damaged) {
    return Damage.in("talma_state", "body", intact, damaged)
        .where("type = 'subscription' and name = 'paid'");
  }

  private static Damage inHash(String damaged) {
    return Damage.in("talma_reply", "body", "\"converted\":", damaged)
        .where("type = 'subscription-account' and name = 'sales'");
  }
}
