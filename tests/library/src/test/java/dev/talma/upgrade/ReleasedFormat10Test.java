package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.codec.Converters;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.upgrade.Purses.Plain;
import dev.talma.upgrade.Purses.WithCurrency;
import dev.talma.upgrade.Purses.WithPin;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens the values and the schemas of the [Lockers], the [Pantries] and the [Purses].
/// Each fact has a check, and a damage that the check has to notice.
@ParameterizedClass
@MethodSource("databases")
class ReleasedFormat10Test extends ReleasedDatabase {
  enum Fact {
    RECORD_IN_TIMEOUT(Damage.in("talma_timer", "message", "\"number\":7", "\"number\":8")),
    RECORD_IN_STATE_TIMEOUT(Damage.in("talma_timer", "message", "\"number\":9", "\"number\":8")),
    KIND_OF_TIMEOUT_WITH_RECORD(
        Damage.in("talma_timer", "message", "timeout of state\":{", "timeout\":{")),
    NULL_IN_LIST(Damage.in("talma_timer", "message", "\"key\",null", "\"key\"")),
    NULL_IN_ARRAY(inStock("\"rice\",null", "\"rice\"")),
    NULL_IN_MAP(inStock(",\"salt\":null", "")),
    DEQUE(inStock("\"tea\",\"oil\",\"tea\"", "\"tea\",\"oil\"")),
    QUEUE(inStock("\"milk\",\"eggs\"", "\"eggs\",\"milk\"")),
    ENUM_SET(inStock("\"SMALL\",\"LARGE\"", "\"SMALL\"")),
    ENUM_MAP(inStock("{\"MEDIUM\":2}", "{\"SMALL\":2}")),
    DEQUE_IN_SCHEMA(inSchema("cellar", "\"duplicates\" : true", "\"duplicates\" : false")),
    PROPERTY_OF_BEAN(inSchema("locker-fee", "Fee stores cents", "Fee lost")),
    COMPUTED_PROPERTY(inSchema(Purses.COMPUTED, "Purse computes euros", "Purse lost")),
    ALIAS_OF_PROPERTY(inSchema(Purses.RENAMED, "Purse reads cents as balance", "Purse lost")),
    EARLIER_VERSION_OF_BEAN(moveSchema(1, 4)),
    LATER_VERSION_OF_BEAN(moveSchema(3, 0)),
    STORED_FIELD_OF_BEAN(Damage.in("talma_state", "body", "\"pin\":4711", "\"pin\":4712")),
    OLDER_DATA_KEEP_VALUES(inSchema("locker-tenant", "older data keep their values", "lost"));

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
          case RECORD_IN_TIMEOUT,
              RECORD_IN_STATE_TIMEOUT,
              KIND_OF_TIMEOUT_WITH_RECORD,
              NULL_IN_LIST ->
              this::timeoutsComeWithTheirRecords;
          case NULL_IN_ARRAY, NULL_IN_MAP, DEQUE, QUEUE, ENUM_SET, ENUM_MAP ->
              this::collectionsKeepTheirElementsAndNulls;
          case DEQUE_IN_SCHEMA -> this::setDoesNotDropTheDuplicatesOfADeque;
          case PROPERTY_OF_BEAN -> this::possibleRenameOfAPropertyStopsANewActor;
          case COMPUTED_PROPERTY -> this::lostComputedPropertyIsNoRename;
          case ALIAS_OF_PROPERTY -> this::rollbackDoesNotLoseARenamedProperty;
          case EARLIER_VERSION_OF_BEAN, LATER_VERSION_OF_BEAN ->
              this::writeErasesARemovedPropertyAndKeepsANewerOne;
          case STORED_FIELD_OF_BEAN -> this::storedFieldOfABeanKeepsItsValue;
          case OLDER_DATA_KEEP_VALUES -> this::constructorDoesNotChangeAValueOfOlderData;
        };
    assertThrows(AssertionError.class, check);
  }

  @AfterEach
  void turnJacksonOff() {
    JacksonSwitch.turnOff();
  }

  @Test
  @Tag("gate")
  void timeoutsComeWithTheirRecords() {
    var lockers = new Lockers();
    startAfter(HOUR, lockers.locker);
    advanceUntil(() -> assertEquals(2, lockers.timeouts.size()));
    assertEquals(
        List.of("in rented: Door[number=9]", "Door[number=7] Notes[lines=[key, null]]"),
        lockers.timeouts);
  }

  @Test
  @Tag("gate")
  void collectionsKeepTheirElementsAndNulls() {
    startAfter(MINUTE, Pantries.TYPE);
    assertEquals(
        "[[rice, null], {rice=3, salt=null}, [tea, oil, tea], [milk, eggs], [SMALL, LARGE], {MEDIUM=2}]",
        system.actor(Pantries.TYPE, "ada").ask(new Pantries.Fill(Pantries.Stock.empty())));
  }

  @Test
  @Tag("gate")
  void setDoesNotDropTheDuplicatesOfADeque() {
    assertRejected(Pantries.cellarWithSet(), "ada", "only 2 of the 3");
  }

  @Test
  @Tag("gate")
  void possibleRenameOfAPropertyStopsANewActor() {
    Converters.useJackson();
    var renamed =
        Lockers.showing("locker-fee", Lockers.Renamed.Fee.class, new Lockers.Renamed.Fee());
    assertRejected(renamed, "new", "may be a rename"); // only the schema can stop a new actor
  }

  /// The stored purse has the property `euros`, and lacks `currency`.
  @Test
  @Tag("gate")
  void lostComputedPropertyIsNoRename() {
    Converters.useJackson();
    var type = Purses.type(Purses.COMPUTED, WithCurrency.Purse.class, WithCurrency.Purse::new);
    startAfter(MINUTE, type);
    assertEquals("700 EUR", show(type, "ada"));
  }

  /// Bob's purse has a `balance` of 700, which the earlier class would read as 0 `cents`.
  @Test
  @Tag("gate")
  void rollbackDoesNotLoseARenamedProperty() {
    Converters.useJackson();
    var earlier = Purses.type(Purses.RENAMED, Plain.Purse.class, Plain.Purse::new);
    assertRejected(earlier, "bob", "may be a rename");
  }

  /// This is the second of three versions. The first has written Ada's `fax`, and the third Eve's `mail`.
  @Test
  @Tag("gate")
  void writeErasesARemovedPropertyAndKeepsANewerOne() throws SQLException {
    Converters.useJackson();
    var second = Purses.type(Purses.ORDERED, Plain.Purse.class, Plain.Purse::new);
    startAfter(MINUTE, second);
    assertEquals(Set.of("cents", "uses"), propertiesAfterAWrite(second, "ada"));
    assertEquals(Set.of("cents", "mail", "uses"), propertiesAfterAWrite(second, "eve"));
  }

  private Set<String> propertiesAfterAWrite(ActorType<Kiosks.Show> type, String name)
      throws SQLException {
    String _ = show(type, name);
    String row =
        "body from talma_state where type = '%s' and name = '%s'".formatted(type.name(), name);
    return Pattern.compile("\"(\\w+)\":")
        .matcher(Shelves.select(source, row).getFirst())
        .results()
        .map(it -> it.group(1))
        .collect(Collectors.toSet());
  }

  @Test
  @Tag("gate")
  void storedFieldOfABeanKeepsItsValue() {
    Converters.useJackson();
    var type = Purses.type(Purses.HIDDEN, WithPin.Purse.class, WithPin.Purse::new);
    startAfter(MINUTE, type);
    assertEquals("pin 4711", show(type, "ada"));
  }

  @Test
  @Tag("gate")
  void constructorDoesNotChangeAValueOfOlderData() {
    assertRejected(Lockers.tenants(), "ada", "@FromFields");
  }

  private String show(ActorType<Kiosks.Show> type, String name) {
    return assertDoesNotThrow(() -> system.actor(type, name).ask(new Kiosks.Show()));
  }

  private void assertRejected(ActorType<Kiosks.Show> type, String name, String reason) {
    startAfter(MINUTE, type);
    var failure =
        assertThrows(AskException.class, () -> system.actor(type, name).ask(new Kiosks.Show()));
    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::toString);
  }

  private static Damage inStock(String intact, String damaged) {
    return Damage.in("talma_state", "body", intact, damaged).where("type = 'pantry'");
  }

  private static Damage inSchema(String type, String intact, String damaged) {
    return Damage.in("talma_schema", "body", intact, damaged).where("type = '" + type + "'");
  }

  private static Damage moveSchema(int from, int to) {
    return Damage.in("talma_schema", "number", Integer.toString(from), Integer.toString(to))
        .where("type = '" + Purses.ORDERED + "'");
  }
}
