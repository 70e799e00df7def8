package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.AskException;
import dev.talma.durable.ReusedIdException;
import dev.talma.upgrade.Pantries.Fill;
import dev.talma.upgrade.Pantries.Stock;
import dev.talma.upgrade.Terminals.Payment;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Repeats the requests of the [Vaults], the [Terminals] and the [Pantries].
/// Each fact has a check, and a damage that the check has to notice.
@ParameterizedClass
@MethodSource("databases")
class ReleasedFormat10RequestsTest extends ReleasedDatabase {
  enum Fact {
    FIELDS_OF_REJECTION(Damage.in("talma_reply", "failure", "codec.Fields", "codec.Lost")),
    NULL_IN_EXCEPTION(Damage.inException("\"code\":\"\"", "\"code\":\"null\"")),
    EMPTY_OPTIONAL_IN_EXCEPTION(Damage.inException("\"advice\":\"null\"", "\"advice\":\"\"")),
    CAUSE_AS_FIELD(Damage.inException("\\\"cause\\\"", "")),
    DETAIL_OF_OWN_MESSAGE(Damage.inException("Throwable.detailMessage", "lost")),
    HIDDEN_FIELD_OF_EXCEPTION(Damage.inException("OverLimit.limit", "OverLimit.lost")),
    HASH_OF_NULLS_AND_COLLECTIONS(inHash("request hash")),
    HASH_OF_CLASSES_OF_COLLECTIONS(inHash("classes")),
    IDS_OF_PLAIN_ASKS(inIdsAt("eve")),
    IDS_OF_NESTED_ASKS(inIdsAt("zoe")),
    MARKER_OF_DEFERRED_REQUEST(Damage.in("talma_failure", "status", "BEGUN", "FAILING"));

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final Damage damage;

    Fact(Damage damage) {
      this.damage = damage;
    }
  }

  static List<Path> databases() throws IOException {
    return since(10);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void damagedFactFailsItsCheck(Fact fact) throws SQLException {
    fact.damage.applyTo(source);
    Executable check =
        switch (fact) {
          case FIELDS_OF_REJECTION -> this::rejectionKeepsItsFields;
          case NULL_IN_EXCEPTION,
              EMPTY_OPTIONAL_IN_EXCEPTION,
              CAUSE_AS_FIELD,
              DETAIL_OF_OWN_MESSAGE,
              HIDDEN_FIELD_OF_EXCEPTION ->
              this::exceptionsKeepTheirClassesAndFields;
          case HASH_OF_NULLS_AND_COLLECTIONS, HASH_OF_CLASSES_OF_COLLECTIONS ->
              this::onlyARequestWithTheSameNullsGetsTheFirstReply;
          case IDS_OF_PLAIN_ASKS -> this::retryRepeatsOnlyTheAsksThatAReceiverHasNotHad;
          case IDS_OF_NESTED_ASKS -> this::retryDoesNotRepeatNestedAsks;
          case MARKER_OF_DEFERRED_REQUEST -> this::deferredRequestWithoutAnAnswerIsParked;
        };
    assertThrows(AssertionError.class, check);
  }

  @Test
  @Tag("gate")
  void rejectionKeepsItsFields() {
    var vaults = new Vaults();
    startAfter(MINUTE, vaults.type);
    var ada = system.actor(vaults.type, "ada");
    ada.ask(new Vaults.Add(100));
    var again = assertThrows(AskException.class, () -> ada.askOnce("take", new Vaults.Take(7)));
    assertEquals(7, assertInstanceOf(Vaults.TooFew.class, again.getCause()).missing);
  }

  @Test
  @Tag("gate")
  void exceptionsKeepTheirClassesAndFields() {
    var terminals = new Terminals();
    startAfter(MINUTE, terminals.type);

    var declined =
        assertInstanceOf(Terminals.Declined.class, terminals.answerTo(Payment.DECLINED, system));
    assertNull(declined.code);
    assertEquals(Optional.empty(), declined.advice);

    var offline =
        assertInstanceOf(Terminals.Offline.class, terminals.answerTo(Payment.OFFLINE, system));
    assertSame(offline.getCause(), offline.reason);
    assertEquals("no line", offline.reason.getMessage());

    var expired =
        assertInstanceOf(Terminals.Expired.class, terminals.answerTo(Payment.EXPIRED, system));
    assertEquals("expired in 2025", expired.getMessage());

    var over =
        assertInstanceOf(
            Terminals.OverDailyLimit.class, terminals.answerTo(Payment.OVER_DAILY_LIMIT, system));
    assertEquals(List.of(900, 50), List.of(over.limit(), over.dailyLimit()));
  }

  @Test
  @Tag("gate")
  void onlyARequestWithTheSameNullsGetsTheFirstReply() {
    startAfter(MINUTE, Pantries.TYPE);
    var ada = system.actor(Pantries.TYPE, "ada");
    assertEquals(
        Stock.empty().toString(),
        assertDoesNotThrow(() -> ada.askOnce("delivery", new Fill(Stock.with(null)))));
    var rejection =
        assertThrows(AskException.class, () -> ada.askOnce("delivery", new Fill(Stock.with(""))));
    assertInstanceOf(ReusedIdException.class, rejection.getCause());
  }

  @Test
  @Tag("gate")
  void retryRepeatsOnlyTheAsksThatAReceiverHasNotHad() {
    var vaults = new Vaults();
    vaults.receivers = List.of("eve", "eve", "eve"); // only the third ask is new
    startAfter(MINUTE, vaults.type);
    system.actor(vaults.type, "ada").askOnce("share", new Vaults.Share());
    assertEquals(3, system.actor(vaults.type, "eve").ask(new Vaults.Add(0)));
  }

  @Test
  @Tag("gate")
  void retryDoesNotRepeatNestedAsks() {
    var vaults = new Vaults();
    vaults.heirs = List.of(); // so the tip has another position among all asks
    startAfter(MINUTE, vaults.type);
    assertEquals(2, system.actor(vaults.type, "lea").askOnce("will", new Vaults.Bequeath()));
    assertEquals(2, system.actor(vaults.type, "zoe").ask(new Vaults.Add(0)));
  }

  @Test
  @Tag("gate")
  void deferredRequestWithoutAnAnswerIsParked() {
    var vaults = new Vaults();
    startAfter(MINUTE, vaults.type);
    system.actor(vaults.type, "kim").ask(new Vaults.Add(1));
    assertTrue(
        system.parkedWork().list(100).stream().anyMatch(it -> it.message().contains("Audit")));
  }

  /// {@return a damage that sets a field of the pantry's hash to zero}
  private static Damage inHash(String field) {
    String label = "\"" + field + "\":";
    return Damage.in("talma_reply", "body", label, label + "\"0\",\"lost\":")
        .where("type = 'pantry'");
  }

  /// {@return a damage of the ids by which a vault knows its requests} The copies for release 13, which
  /// only `version-10` has, stay.
  private static Damage inIdsAt(String vault) {
    return Damage.in("talma_reply", "request", "ask/", "lost/")
        .where("type = 'vault' and name = '" + vault + "'")
        .where("cast(body as text) not like '%\"copy\"%'");
  }
}
