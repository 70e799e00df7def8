package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.testkit.Await;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.Charset;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Values on their way from real columns, through a trigger, to an actor.
@Tag("SQ-3")
@Tag("gate")
class ColumnsTest extends OnPostgres {
  private static final long SEED = Long.getLong("talma.seed", 1);
  private static final List<String> STYLES =
      List.of("postgres", "postgres_verbose", "sql_standard", "iso_8601");
  private static final List<String> ZONES =
      List.of("UTC", "Europe/Amsterdam", "Asia/Kathmandu", "America/St_Johns");

  enum Stage {
    NEW,
    IN_TRANSIT
  }

  /// Each row gives one of these fields.
  record Row(
      Optional<Boolean> theFlag,
      Optional<Byte> theByte,
      Optional<Short> theShort,
      Optional<Integer> theInt,
      Optional<Long> theLong,
      Optional<BigInteger> theBig,
      Optional<BigDecimal> theDecimal,
      Optional<Float> theFloat,
      Optional<Double> theDouble,
      Optional<Character> theChar,
      Optional<String> theText,
      Optional<UUID> theId,
      Optional<byte[]> theBytes,
      Optional<Duration> theDuration,
      Optional<Period> thePeriod,
      Optional<Instant> theInstant,
      Optional<LocalDate> theDate,
      Optional<LocalTime> theTime,
      Optional<LocalDateTime> theLocal,
      Optional<OffsetTime> theClock,
      Optional<OffsetDateTime> theMoment,
      Optional<ZonedDateTime> theZoned,
      Optional<ZoneId> theZone,
      Optional<ZoneOffset> theOffset,
      Optional<URI> theUri,
      Optional<Locale> theLocale,
      Optional<Currency> theCurrency,
      Optional<Year> theYear,
      Optional<YearMonth> theMonth,
      Optional<MonthDay> theDay,
      Optional<InetAddress> theAddress,
      Optional<Charset> theCharset,
      Optional<Stage> theStage,
      Optional<Map<Stage, Integer>> theCounts) {}

  /// @param column the type in PostgreSQL, whose input is the `toString` of a value
  private record Kind(String field, String column, Supplier<Object> value) {}

  private final Random random = new Random(SEED);
  private final List<Object> arrived = new CopyOnWriteArrayList<>();
  private final List<Object> meant = new ArrayList<>();

  private void startDesk() {
    start(
        ActorType.of(
                "desk",
                Row.class,
                () ->
                    Actor.<Row>handler(() ->
                        (row, _) -> {
                          for (var each : Row.class.getRecordComponents()) {
                            ((Optional<?>) each.getAccessor().invoke(row))
                                .map(it -> it instanceof byte[] bytes ? hex(bytes) : it)
                                .ifPresent(arrived::add);
                          }
                        }))
            .withState(Integer.class)
            .durable()
            .withSqlMessages(Row.class));
  }

  private static String hex(byte[] bytes) {
    return "\\x" + HexFormat.of().formatHex(bytes);
  }

  private <T> T any(Collection<T> all) {
    return all.stream()
        .sorted(Comparator.comparing(Object::toString))
        .toList()
        .get(random.nextInt(all.size()));
  }

  private long number(int bits) {
    return random.nextLong() >> random.nextInt(64 - bits, 64);
  }

  private LocalDateTime time() {
    return LocalDate.EPOCH.atStartOfDay().plus(number(56), ChronoUnit.MICROS);
  }

  private ZoneOffset offset() {
    return ZoneOffset.ofTotalSeconds(900 * random.nextInt(-48, 57));
  }

  private List<Kind> kinds() {
    return List.of(
        new Kind("flag", "boolean", random::nextBoolean),
        new Kind("byte", "smallint", () -> (byte) number(8)),
        new Kind("short", "smallint", () -> (short) number(16)),
        new Kind("int", "integer", () -> (int) number(32)),
        new Kind("long", "bigint", () -> number(64)),
        new Kind("long", "numeric(30, 2)", () -> number(64)),
        new Kind("long", "text", () -> number(64)),
        new Kind("big", "numeric", () -> new BigInteger(200, random)),
        new Kind("decimal", "numeric", () -> BigDecimal.valueOf(number(64), random.nextInt(30))),
        new Kind("float", "real", () -> Float.intBitsToFloat(random.nextInt())),
        new Kind("float", "text", () -> (float) number(40)),
        new Kind("double", "float8", () -> Double.longBitsToDouble(random.nextLong())),
        new Kind("double", "text", () -> (double) number(64)),
        new Kind("char", "char(1)", () -> (char) random.nextInt(33, 0xd000)),
        new Kind("text", "text", () -> "\\\"'\n😀 " + (char) random.nextInt(1, 0xd000)),
        new Kind("id", "uuid", () -> new UUID(number(64), number(64))),
        new Kind(
            "bytes", "bytea", () -> hex(new BigInteger(random.nextInt(900), random).toByteArray())),
        new Kind("duration", "interval", () -> Duration.of(number(50), ChronoUnit.MICROS)),
        new Kind(
            "period",
            "interval",
            () -> Period.of(0, (int) number(9), (int) number(9)).normalized()),
        new Kind("instant", "timestamptz", () -> time().toInstant(ZoneOffset.UTC)),
        new Kind("date", "date", () -> time().toLocalDate()),
        new Kind("time", "time", () -> time().toLocalTime()),
        new Kind("local", "timestamp", this::time),
        new Kind("clock", "timetz", () -> time().toLocalTime().atOffset(offset())),
        new Kind("moment", "text", () -> time().atOffset(offset())),
        new Kind("zoned", "text", () -> time().atZone(ZoneId.of(any(ZONES)))),
        new Kind("zone", "text", () -> ZoneId.of(any(ZoneId.getAvailableZoneIds()))),
        new Kind("offset", "text", this::offset),
        new Kind("uri", "text", () -> URI.create("https://example.com/a%20b?n=" + number(64))),
        new Kind("locale", "text", () -> any(List.of(Locale.UK, Locale.GERMAN, Locale.ROOT))),
        new Kind("currency", "char(3)", () -> any(Currency.getAvailableCurrencies())),
        new Kind("year", "integer", () -> Year.from(time())),
        new Kind("month", "text", () -> YearMonth.from(time())),
        new Kind("day", "text", () -> MonthDay.from(time())),
        new Kind("address", "inet", () -> InetAddress.ofLiteral("192.0.2." + random.nextInt(256))),
        new Kind("charset", "text", () -> any(Charset.availableCharsets().values())),
        new Kind("stage", "char(12)", () -> any(List.of(Stage.values()))));
  }

  @Test
  @Tag("long")
  void generatedValuesArriveEqualFromARoleThatMayOnlyInsert() throws SQLException {
    startDesk();
    String role = "clerk_" + source.getCurrentSchema();
    sql(
        """
        create role %1$s login;
        grant usage on schema %2$s to %1$s;
        create function tell() returns trigger language plpgsql security definer as $$
        begin perform talma_send('desk', 'a', 'Row', to_jsonb(new)); return null; end $$\
        """
            .formatted(role, source.getCurrentSchema()));
    try (Connection owner = source.getConnection();
        Connection clerk = as(role).getConnection()) {
      for (Kind kind : kinds()) {
        sql(
            owner,
            """
            drop table if exists form;
            create table form (the_%s %s);
            create trigger tell after insert on form for each row execute function tell();
            grant insert on form to %s\
            """
                .formatted(kind.field, kind.column, role));
        for (int i = 0; i < 40 * Integer.getInteger("talma.rounds", 1); i++) {
          Object value = kind.value.get();
          meant.add(value);
          sql(
              clerk,
              "set intervalstyle = %s; set timezone = '%s'; insert into form values (%s($v$%s$v$))"
                  .formatted(
                      any(STYLES),
                      any(ZONES),
                      value instanceof Duration && random.nextBoolean() ? "justify_hours" : "",
                      value instanceof InetAddress address ? address.getHostAddress() : value));
        }
      }
    }
    assertArrived();
  }

  private void assertArrived() {
    Await.until(
        "all rows arrive",
        PATIENCE,
        () -> arrived.size() + system.parkedWork().count() >= meant.size());
    assertEquals(List.of(), system.parkedWork().list(1), "seed " + SEED);
    assertIterableEquals(meant, arrived, "seed " + SEED);
  }

  private static String send(String field, String json) {
    return "select talma_send('desk', 'a', 'Row', '{\"the_%s\": %s}')"
        .formatted(field, json.replace('\'', '"'));
  }

  private void means(Connection on, String field, Object value, String spellings)
      throws SQLException {
    for (String json : spellings.split("\\|", -1)) {
      sql(on, send(field, json));
      meant.add(value);
    }
  }

  @Test
  void spellingsOfOtherLanguagesArrive() throws SQLException {
    startDesk();
    try (Connection on = source.getConnection()) {
      means(on, "long", 100L, "100.00|'100'|1e2|'100.00'|'1E+2'");
      means(on, "flag", true, "'True'|'t'");
      means(on, "float", 0.1f, "0.1|0.10000000149011612");
      means(on, "double", 1 / 3.0, "0.33333333333333333333");
      means(on, "double", Double.NaN, "'NaN'");
      means(on, "stage", Stage.IN_TRANSIT, "'in_transit'|'inTransit'|'In transit'|'in-transit'");
      means(
          on,
          "instant",
          Instant.parse("2027-01-31T08:00:00Z"),
          "'2027-01-31T08:00:00.000Z'|'2027-01-31 09:00:00+01'|'2027-01-31T09:00+0100'|'2027-01-31 08:00:00 UTC'");
      means(on, "instant", Instant.MAX, "'" + Instant.MAX + "'");
      means(
          on,
          "duration",
          Duration.ofHours(-1),
          "'-1 day, 23:00:00'|'-1 days +23:00:00'|'-PT1H'|'-60 minutes'");
      means(on, "duration", Duration.ofHours(-26), "'-1 2:00:00'|'@ 1 day 2 hours ago'");
      means(on, "bytes", "\\x6162", "'YWI='|'YWI'");
      means(on, "id", new UUID(0, 10), "'0000000000000000000000000000000A'");
      means(on, "currency", Currency.getInstance("EUR"), "'eur'");
      means(on, "counts", Map.of(Stage.NEW, 1), "{'new': '1'}|[['NEW', 1.0]]");
    }
    assertArrived();
  }

  @Test
  void nearMissFailsTheCallAndNamesItsField() throws SQLException {
    startDesk();
    String misses =
        """
        long|1.5|'1,000'|'$1.00'|''|'0x10'|true|9223372036854775808|'NaN'|[1]
        flag|1|'no way'
        decimal|'NaN'|'1,5'
        float|16777217|1e39|1e-60
        double|1e400|1e-400|9007199254740993
        char|'ab'|''|'😀'
        text|1|{}
        id|'1-2-3-4-5'|'123e4567-e89b-12d3-a456-42661417400'
        bytes|'tea'|'a b'|'\\\\x1'|[1]
        duration|'1 mon'|'P1M'|'15'|15|'15:00'|''|'infinity'
        period|'1 day 02:00:00'|'24:00:00'
        instant|'2027-01-31T08:00:00'|'2027-01-31'|1801382400|'infinity'|'2027-02-29T08:00Z'|'2027-01-31T08:00+19'
        date|'01/02/2027'|'2027-01-30T23:00:00.000Z'|'0044-03-15 BC'
        time|'24:00:00'|'08:00+01'|'08:00 PM'
        local|'2027-01-31T08:00Z'
        zone|'Europe/Pariss'
        uri|'a b'
        locale|'en_US.UTF-8'|'english'
        currency|'EURO'
        month|'27-01'|'2027-01-01'
        day|'--02-30'
        address|'192.0.2'|'192.0.2.0/24'
        stage|'old'|0|'-new'
        counts|{'new': 1, 'NEW': 2}|{'new': null}|[1]\
        """;
    try (Connection on = source.getConnection()) {
      for (String line : misses.lines().toList()) {
        List<String> cells = List.of(line.split("\\|", -1));
        for (String json : cells.subList(1, cells.size())) {
          var refusal =
              assertThrows(SQLException.class, () -> sql(on, send(cells.getFirst(), json)), json);
          assertEquals("22023", refusal.getSQLState(), refusal::toString);
          assertTrue(
              refusal.getMessage().contains("Row.the_" + cells.getFirst()), refusal::toString);
        }
      }
    }
    assertRefused(
        source,
        "set bytea_output = escape; select talma_send('desk', 'a', 'Row', jsonb_build_object('the_bytes', 'abcd'::bytea))",
        "bytea_output");
  }
}
