package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
    "1d12h, 2027-01-29T23:00:00Z",
    "1 week 1 day, 2027-01-23T11:00:00Z",
    "yesterday, 2027-01-29T23:00:00Z",
    "Today 8:00, 2027-01-31T07:00:00Z",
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
    assertEquals(expected, TimeArgumentParser.parse(text, NOW));
  }

  /// On that night, the clocks of Berlin show each time from 02:00 to 02:59 twice.
  @ParameterizedTest
  @CsvSource({
    "2026-10-25T02:15+01:00, 02:30, 2026-10-25T00:30:00Z",
    "2026-10-25T02:15+01:00, 02:10, 2026-10-25T01:10:00Z",
    "2026-10-25T02:45+02:00, 02:30, 2026-10-25T00:30:00Z"
  })
  void timeOfDayIsTheLastOneWhenTheClocksGoBack(String now, String text, Instant expected) {
    assertEquals(
        expected, TimeArgumentParser.parse(text, ZonedDateTime.parse(now + "[Europe/Berlin]")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "99999999999999d",
        "",
        "5",
        "1 month",
        "1 5m",
        "-2h",
        "0 days",
        "2027-02-30",
        "25:00"
      })
  void unclearTimeIsRefused(String text) {
    assertThrows(CommandFailure.class, () -> TimeArgumentParser.parse(text, NOW));
  }

  @ParameterizedTest
  @CsvSource({
    "postgres://ada:secret@127.0.0.1/shop, secret, 5432",
    "postgresql://ada:a%2Fb+c@127.0.0.1:6432/shop, a/b+c, 6432",
    "postgres://ada:p@ss:word@127.0.0.1/shop, p@ss:word, 5432",
    "postgres://127.0.0.1:6432/shop?user=ada&password=a@b, a@b, 6432",
    "postgres://127.0.0.1/shop?user=ada&password=a+b, a+b, 5432",
    "jdbc:postgresql://127.0.0.1/shop?user=ada&password=secret, secret, 5432"
  })
  void addressIsRead(String url, String password, int port) {
    var source = StoreOptions.source(url);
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
        "require", StoreOptions.source("postgres://ada@[::1]/shop?sslmode=require").getSslMode());
  }

  @Test
  void plusInTheNameOfADatabaseIsNoSpace() {
    assertEquals("a+b c", StoreOptions.source("postgres://127.0.0.1/a+b%20c").getDatabaseName());
  }

  @ParameterizedTest
  @CsvSource({
    "read-write, primary",
    "primary, primary",
    "read-only, secondary",
    "standby, secondary",
    "prefer-standby, preferSecondary",
    "any, any"
  })
  void optionsOfPsqlReachTheDriver(String target, String serverType) {
    var source =
        StoreOptions.source(
            "postgres://127.0.0.1/shop?channel_binding=require&require_auth=scram-sha-256"
                + "&connect_timeout=3&application_name=night&target_session_attrs="
                + target);
    assertEquals(
        List.of("require", "scram-sha-256", 3, "night", serverType),
        List.of(
            source.getChannelBinding(),
            source.getRequireAuth(),
            source.getConnectTimeout(),
            source.getApplicationName(),
            source.getTargetServerType()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgres://ada:secret%@127.0.0.1/shop",
        "postgres://ada:1/secret@127.0.0.1/shop",
        "postgres://127.0.0.1/shop/?password=secret",
        "jdbc:postgresql://127.0.0.1?password=secret",
        "jdbc:postgresql://ada:secret@127.0.0.1/shop",
        "jdbc:postgresql://ada:secret@127.0.0.1:5432/shop"
      })
  void refusalHidesThePassword(String url) {
    List<String> shown = new ArrayList<>();
    var console =
        new Handler() {
          @Override
          public void publish(LogRecord line) {
            shown.add(new SimpleFormatter().formatMessage(line));
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    Logger driver = Logger.getLogger("org.postgresql");
    driver.addHandler(console);
    try {
      shown.add(String.valueOf(assertThrows(CommandFailure.class, () -> StoreOptions.source(url))));
    } finally {
      driver.removeHandler(console);
    }
    assertFalse(shown.toString().contains("secret"), shown::toString);
  }

  @Test
  void argumentWithoutALocaleIsRecoveredOrRefused(@TempDir Path folder) throws IOException {
    String[] decoded = {
      new String("Zoë".getBytes(StandardCharsets.UTF_8), StandardCharsets.US_ASCII), ""
    };
    Path line = Files.writeString(folder.resolve("line"), "java\0Zoë\0\0");
    assertEquals(List.of("Zoë", ""), List.of(ArgumentEncodingRepair.of(decoded, line)));
    Files.writeString(line, "java\0@options\0");
    assertThrows(CommandFailure.class, () -> ArgumentEncodingRepair.of(decoded, line));
    assertThrows(
        CommandFailure.class, () -> ArgumentEncodingRepair.of(decoded, folder.resolve("none")));
  }
}
