package dev.talma.cron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cron.internal.CronReader;
import dev.talma.spi.Schedule;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @ParameterizedTest
  @Tag("DA-15")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 2 * * *      | 2026-03-28T02:30+01:00 | 03-29T03:00+02:00 03-30T02:30+02:00
          0,30 2,3 * * *  | 2026-03-29T01:00+01:00 | 03-29T03:00+02:00 03-29T03:30+02:00
          30 2 * * *      | 2026-10-24T02:30+02:00 | 10-25T02:30+02:00 10-26T02:30+01:00
          30 2 * * *      | 2026-10-25T02:10+01:00 | 10-26T02:30+01:00
          15 * * * *      | 2026-03-29T01:00+01:00 | 03-29T01:15+01:00 03-29T03:15+02:00
          0 * * * *       | 2026-10-25T01:30+02:00 | 10-25T02:00+02:00 10-25T02:00+01:00 10-25T03:00+01:00
          */30 * * * *    | 2026-10-25T02:10+02:00 | 10-25T02:30+02:00 10-25T02:00+01:00 10-25T02:30+01:00
          0 * 1 11 *      | 2026-01-01T00:00+01:00 | 11-01T00:00+01:00
          0 9 * * MON-FRI | 2026-01-02T09:00:00.5+01:00 | 01-05T09:00+01:00
          0 9 * * SUN-MON | 2026-01-02T09:00+01:00 | 01-04T09:00+01:00 01-05T09:00+01:00 01-11T09:00+01:00
          0 9 * * sat-sun | 2026-01-02T09:00+01:00 | 01-03T09:00+01:00 01-04T09:00+01:00 01-10T09:00+01:00
          0 0 13 * 5      | 2026-01-08T00:00+01:00 | 01-09T00:00+01:00 01-13T00:00+01:00
          0 0 0 13 * 5    | 2026-01-08T00:00+01:00 | 02-13T00:00+01:00 03-13T00:00+01:00 11-13T00:00+01:00
          0 30 2 * * ?    | 2026-03-28T02:30+01:00 | 03-29T03:00+02:00 03-30T02:30+02:00
          */20 * * * * *  | 2026-10-25T02:59:30+02:00 | 10-25T02:59:40+02:00 10-25T02:00+01:00
          @daily          | 2026-01-08T09:00+01:00 | 01-09T00:00+01:00
          @WEEKLY         | 2026-01-08T09:00+01:00 | 01-11T00:00+01:00
          0 9 ? * MON     | 2026-01-08T09:00+01:00 | 01-12T09:00+01:00
          0 0 15,L * *    | 2026-01-20T09:00+01:00 | 01-31T00:00+01:00 02-15T00:00+01:00 02-28T00:00+01:00
          0 0 0 L-3 * *   | 2026-01-20T09:00+01:00 | 01-28T00:00+01:00 02-25T00:00+01:00
          0 0 0 1W,LW * ? | 2026-01-20T09:00+01:00 | 01-30T00:00+01:00 02-02T00:00+01:00
          0 0 0 * * 5L    | 2026-01-01T09:00+01:00 | 01-30T00:00+01:00 02-27T00:00+01:00
          0 0 0 ? * FRI#2 | 2026-01-01T09:00+01:00 | 01-09T00:00+01:00 02-13T00:00+01:00
          """)
  void scheduleHasItsTimesAlsoWhenClocksChange(
      String expression, OffsetDateTime start, String times) {
    Schedule stored = new CronReader().read(Cron.of(expression, BERLIN).text()).orElseThrow();
    Instant time = start.toInstant();
    for (String expected : times.split(" ", -1)) {
      time = stored.nextAfter(time).orElseThrow();
      assertEquals(
          OffsetDateTime.parse("2026-" + expected), time.atZone(BERLIN).toOffsetDateTime());
    }
  }

  @Test
  void leapDayIsFound() {
    assertEquals(
        Optional.of(Instant.parse("2028-02-29T00:00:00Z")),
        Cron.of(" 0\t0 29  2 * ", ZoneOffset.UTC).nextAfter(Instant.parse("2024-03-01T00:00:00Z")));
  }

  @ParameterizedTest
  @Tag("DA-16")
  @ValueSource(
      strings = {
        "",
        "nightly",
        "61 * * * *",
        "0 24 * * *",
        "*/0 * * * *",
        "0 0 30 2 *",
        "0 0 * * \"x"
      })
  void wrongExpressionIsRefused(String expression) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> Cron.of(expression, BERLIN))
            .getMessage();
    assertTrue(message.contains("\"" + expression + "\""), message);
  }

  @ParameterizedTest
  @Tag("DA-16")
  @CsvSource({
    "0 0 9 ? * 2-6, Quartz counts Sunday",
    "0 0 9 * * ? 2027, Leave out the year",
    "0 12 * * ? *, seems to be a year",
    "0 0 9 * * L, L alone",
    "? 9 * * *, fields of days",
    "0 0 22-2 * * *, runs backwards",
    "0 0 6 1 NOV-FEB *, runs backwards",
    "0 0 6 1 11-feb *, runs backwards",
    "'0 0 6 1 JUN,NOV-2 *', runs backwards",
    "0 6 L 11-2 *, runs backwards",
    "@reboot, @daily",
    "0 0 0 30 2 *, never due"
  })
  void refusalNamesItsCause(String expression, String cause) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> Cron.of(expression, BERLIN))
            .getMessage();
    assertTrue(message.contains(cause), message);
  }

  @Test
  @Tag("DA-16")
  void storedBackwardRangeKeepsItsTimesAndTwoRangesCoverTheWinter() {
    Instant november = Instant.parse("2027-11-02T00:00:00Z");
    String text = "cron Z 0 0 6 1 NOV-FEB *";
    Schedule stored = new CronReader().read(text).orElseThrow();
    assertEquals(text, stored.text());
    assertEquals(Optional.of(Instant.parse("2028-11-01T06:00:00Z")), stored.nextAfter(november));
    assertEquals(
        Optional.of(Instant.parse("2027-12-01T06:00:00Z")),
        Cron.of("0 0 6 1 NOV-DEC,JAN-FEB *", ZoneOffset.UTC).nextAfter(november));
  }
}
