package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Addresses and times, as operators have them at hand. No test connects to a database.
class UsualFormsTest {
  private static final ZonedDateTime NOW =
      ZonedDateTime.parse("2027-01-31T12:00+01:00[Europe/Berlin]");

  @ParameterizedTest
  @CsvSource({
    "1h30m, 2027-01-31T09:30:00Z",
    "7d, 2027-01-24T11:00:00Z",
    "1 day, 2027-01-30T11:00:00Z",
    "2 Hours ago, 2027-01-31T09:00:00Z",
    "1 hour 30 min, 2027-01-31T09:30:00Z",
    "2 weeks, 2027-01-17T11:00:00Z",
    "2027-01-30, 2027-01-29T23:00:00Z",
    "2026-07-01 8:00, 2026-07-01T06:00:00Z",
    "2027-01-31T08:00, 2027-01-31T07:00:00Z",
    "2027-01-31T08:00Z, 2027-01-31T08:00:00Z",
    "2027-01-31T08:00:05+09:00, 2027-01-30T23:00:05Z",
    "08:15, 2027-01-31T07:15:00Z",
    "23:00, 2027-01-30T22:00:00Z"
  })
  void timeIsRead(String text, Instant expected) {
    assertEquals(expected, Times.parse(text, NOW));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5", "1 month", "1 5m", "-2h", "0 days", "2027-02-30", "25:00"})
  void unclearTimeIsRefused(String text) {
    assertThrows(CommandFailure.class, () -> Times.parse(text, NOW));
  }

  @ParameterizedTest
  @CsvSource({
    "postgres://ada:secret@127.0.0.1/shop, secret, 5432",
    "postgresql://ada:a%2Fb+c@127.0.0.1:6432/shop, a/b+c, 6432",
    "postgres://ada:p@ss:word@127.0.0.1/shop, p@ss:word, 5432",
    "postgres://127.0.0.1:6432/shop?user=ada&password=a@b, a@b, 6432",
    "jdbc:postgresql://127.0.0.1/shop?user=ada&password=secret, secret, 5432"
  })
  void addressIsRead(String url, String password, int port) {
    var source = Database.source(url);
    assertEquals(
        List.of("ada", password, "127.0.0.1", port, "shop"),
        List.of(
            source.getUser(),
            source.getPassword(),
            source.getServerNames()[0],
            source.getPortNumbers()[0],
            source.getDatabaseName()));
  }

  @Test
  void optionsOfAnAddressReachTheDriver() {
    assertEquals(
        "require", Database.source("postgres://ada@[::1]/shop?sslmode=require").getSslMode());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"postgres://ada:secret%@127.0.0.1/shop", "postgres://ada:1/secret@127.0.0.1/shop"})
  void refusalHidesThePassword(String url) {
    var refusal = assertThrows(CommandFailure.class, () -> Database.source(url));
    assertFalse(refusal.getMessage().contains("secret"));
  }
}
