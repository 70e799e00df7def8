package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Release 13 has stored a plain ask under its position among all asks of its work. Format 9 has only
/// first asks, whose id is the same today. So this test makes such entries from the copies in format 10,
/// which release 14 has stored for release 13.
@Tag("gate")
@ParameterizedClass
@MethodSource("databases")
class OlderAskEntriesTest extends ReleasedDatabase {
  static List<Path> databases() throws IOException {
    return since(10).stream().filter(it -> it.getParent().endsWith("version-10")).toList();
  }

  /// Eve has had two asks, and their copies have the positions 2 and 3. Without its mark, the last copy
  /// answers her third ask, which `ReleasedFormat10RequestsTest` expects to add a coin.
  @Test
  void copyWithoutItsMarkAnswersAnotherAsk() throws SQLException {
    Damage.in("talma_reply", "body", "\"copy\"", "\"lost\"").applyTo(source);
    var vaults = new Vaults();
    vaults.receivers = List.of("eve", "eve", "eve");
    startAfter(MINUTE, vaults.type);
    system.actor(vaults.type, "ada").askOnce("share", new Vaults.Share());
    assertEquals(2, system.actor(vaults.type, "eve").ask(new Vaults.Add(0)));
  }

  @Test
  @Tag("DU-60")
  void retryGetsTheRepliesThatRelease13HasStored() throws SQLException {
    String ofEve = " where type = 'vault' and name = 'eve'";
    String unmarked = "replace(cast(body as text), ',\"entry\":\"copy\"', '')";
    String column = released.endsWith("postgres.sql") ? "json" : "text";
    try (Connection connection = source.getConnection();
        Statement sql = connection.createStatement()) {
      assertEquals(
          2,
          sql.executeUpdate(
              "delete from talma_reply%s and cast(body as text) = %s".formatted(ofEve, unmarked)));
      assertEquals(
          2,
          sql.executeUpdate(
              "update talma_reply set body = cast(%s as %s)%s".formatted(unmarked, column, ofEve)));
    }
    var vaults = new Vaults();
    startAfter(MINUTE, vaults.type);
    system.actor(vaults.type, "ada").askOnce("share", new Vaults.Share());
    assertEquals(2, system.actor(vaults.type, "eve").ask(new Vaults.Add(0)));
  }
}
