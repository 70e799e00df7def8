package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.codec.Converters;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.inspect.Inspection;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens the [Lockers], the [Deposits] and the [Labels]. Each fact has a check, and a damage that the check has to notice.
@ParameterizedClass
@MethodSource("databases")
class ReleasedFormat10Test extends ReleasedDatabase {
  enum Fact {
    RECORD_IN_TIMEOUT("talma_timer", "message", "\"number\":7", "\"number\":8"),
    NULL_IN_LIST("talma_timer", "message", "\"key\",null", "\"key\""),
    KEPT_REPLY("talma_entry", "body", "4711", "4712"),
    KEPT_EXCEPTION("talma_entry", "body", "4242", "4243"),
    KEPT_ANSWER_OF_HANDLE("talma_entry", "body", "\"NOT_STARTED\"", "\"TOO_LATE\""),
    ABANDONED_STEP("talma_state", "body", "\"abandoned\":{", "\"lost\":{"),
    FIELDS_OF_REJECTION("talma_reply", "failure", "codec.Fields", "codec.Lost"),
    MARK_OF_COPY("talma_reply", "body", "\"copy\"", "\"lost\""),
    MARKER_OF_DEFERRED_REQUEST("talma_failure", "status", "BEGUN", "FAILING"),
    PROPERTY_OF_BEAN("talma_schema", "body", "Fee stores cents", "Fee lost"),
    OLDER_DATA_KEEP_VALUES("talma_schema", "body", "older data keep their values", "lost");

    private final String table;
    private final String column;
    private final String replaced;

    Fact(String table, String column, String intact, String damaged) {
      this.table = table;
      this.column = column;
      this.replaced = "replace(cast(%s as text), '%s', '%s')".formatted(column, intact, damaged);
    }

    String damage(boolean isPostgres) {
      return "update %s set %s = cast(%s as %s) where cast(%2$s as text) <> %3$s"
          .formatted(table, column, replaced, isPostgres && isJson() ? "json" : "text");
    }

    private boolean isJson() {
      return column.equals("body") || column.equals("message");
    }
  }

  static List<Path> databases() throws IOException {
    return since(10);
  }

  @AfterEach
  void turnJacksonOff() {
    JacksonSwitch.turnOff();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("gate")
  void storedFactKeepsItsMeaning(Fact fact) {
    check(fact);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void damagedFactFailsItsCheck(Fact fact) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement sql = connection.createStatement()) {
      assertNotEquals(0, sql.executeUpdate(fact.damage(released.endsWith("postgres.sql"))));
    }
    assertThrows(AssertionError.class, () -> check(fact));
  }

  private void check(Fact fact) {
    switch (fact) {
      case RECORD_IN_TIMEOUT, NULL_IN_LIST -> {
        var lockers = new Lockers();
        startAfter(HOUR, lockers.locker);
        advanceUntil(() -> assertEquals(1, lockers.timeouts.size()));
        assertEquals("Door[number=7] Notes[lines=[key, null]]", lockers.timeouts.getFirst());
      }
      case KEPT_REPLY, KEPT_EXCEPTION, KEPT_ANSWER_OF_HANDLE -> {
        var deposits = new Deposits();
        startAfter(MINUTE, deposits.bank, deposits.deposit.actors());
        var open = deposits.deposit.on(system, "1");
        open.deliver("1", "leave");
        assertEquals(Deposits.OUTCOMES, open.result(PATIENCE));
        assertEquals(List.of(), deposits.holds);
      }
      case ABANDONED_STEP -> {
        startAfter(MINUTE, Labels.TYPE.actors());
        StoreAdmin admin = system.settings().store().orElseThrow().admin().orElseThrow();
        assertEquals(
            List.of("print abandoned 1 true"),
            Inspection.read(admin, new ActorId("label", "1"))
                .orElseThrow()
                .timeline()
                .open()
                .stream()
                .map(it ->
                    "%s %s %d %b"
                        .formatted(it.name(), it.outcome(), it.attempts(), it.key().isPresent()))
                .toList());
      }
      case FIELDS_OF_REJECTION -> {
        var vaults = new Vaults();
        startAfter(MINUTE, vaults.type);
        var ada = system.actor(vaults.type, "ada");
        ada.ask(new Vaults.Add(100));
        var again = assertThrows(AskException.class, () -> ada.askOnce("take", new Vaults.Take(7)));
        assertEquals(7, assertInstanceOf(Vaults.TooFew.class, again.getCause()).missing);
      }
      case MARK_OF_COPY -> {
        var vaults = new Vaults();
        vaults.receivers = List.of("eve", "eve", "eve"); // only the third ask is new
        startAfter(MINUTE, vaults.type);
        system.actor(vaults.type, "ada").askOnce("share", new Vaults.Share());
        assertEquals(3, system.actor(vaults.type, "eve").ask(new Vaults.Add(0)));
      }
      case MARKER_OF_DEFERRED_REQUEST -> {
        var vaults = new Vaults();
        startAfter(MINUTE, vaults.type);
        system.actor(vaults.type, "kim").ask(new Vaults.Add(1));
        assertTrue(
            system.parkedWork().list(100).stream().anyMatch(it -> it.message().contains("Audit")));
      }
      case PROPERTY_OF_BEAN -> {
        Converters.useJackson();
        var renamed =
            Lockers.showing("locker-fee", Lockers.Renamed.Fee.class, new Lockers.Renamed.Fee());
        assertRejected(renamed, "new", "may be a rename"); // only the schema can stop a new actor
      }
      case OLDER_DATA_KEEP_VALUES -> assertRejected(Lockers.tenants(), "ada", "@FromFields");
    }
  }

  private void assertRejected(ActorType<Kiosks.Show> type, String name, String reason) {
    startAfter(MINUTE, type);
    var failure =
        assertThrows(AskException.class, () -> system.actor(type, name).ask(new Kiosks.Show()));
    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::toString);
  }
}
