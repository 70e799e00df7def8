package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Items;
import dev.talma.codec.format.json.JsonNode.Text;
import dev.talma.codec.format.types.JdkValues;
import dev.talma.codec.format.types.Scalar;
import dev.talma.codec.format.types.SubstituteConversion;
import java.math.MathContext;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The formats of strings whose content the SQL function `talma_read_text` checks. They are parts
/// of an [SqlValidationSchema].
final class SqlValidationStringFormats {
  static final JsonNode BYTES =
      format("bytes", "a bytea or base 64, while the setting bytea_output is hex");
  static final JsonNode REFERENCE = format("reference", "a type and a name, such as account:ada");

  /// A class of [JdkValues].
  private record Known(String as, String example) {}

  private static final Map<Class<?>, Known> CONVERTED =
      Map.of(
          Currency.class, new Known("currency", "EUR"),
          YearMonth.class, new Known("year_month", "2027-01"),
          MonthDay.class, new Known("month_day", "--01-31"),
          OffsetTime.class, new Known("offset_time", "08:00+01:00"),
          InetAddress.class, new Known("address", "192.0.2.1"),
          Charset.class, new Known("charset", "UTF-8"),
          MathContext.class, new Known("math_context", "precision=7 roundingMode=HALF_EVEN"),
          Runtime.Version.class, new Known("version", "25.0.1"));

  private SqlValidationStringFormats() {}

  static JsonNode of(Scalar kind) {
    String wanted =
        switch (kind) {
          case INSTANT, OFFSET_DATE_TIME, ZONED_DATE_TIME ->
              "a date and a time with a zone, as a timestamptz has";
          case LOCAL_DATE_TIME -> "a date and a time without a zone";
          case LOCAL_TIME -> "a time of day without a zone";
          case LOCAL_DATE -> "a date without a time";
          case DURATION -> "an interval with units, and without months or years";
          case PERIOD -> "an interval of years, months and days";
          default -> "a " + kind.text;
        };
    return format(
        kind.name().toLowerCase(Locale.ROOT),
        wanted + ", such as the text " + JsonText.write(JsonExample.scalar(kind)));
  }

  static Optional<JsonNode> of(SubstituteConversion conversion) {
    return known(conversion).map(it -> format(it.as, "a text such as " + it.example));
  }

  static Optional<JsonNode> example(SubstituteConversion conversion) {
    return known(conversion).map(it -> new Text(it.example));
  }

  /// A converter of the program has a format of its own.
  private static Optional<Known> known(SubstituteConversion conversion) {
    return Optional.ofNullable(CONVERTED.get(conversion.type))
        .filter(_ -> conversion.equals(JdkValues.of(conversion.type)));
  }

  private static JsonNode format(String as, String wanted) {
    Stream<String> among =
        switch (as) {
          case "zone_id" -> ZoneId.getAvailableZoneIds().stream();
          case "currency" ->
              Currency.getAvailableCurrencies().stream().map(Currency::getCurrencyCode);
          default -> Stream.empty();
        };
    return new Fields(
        Map.of(
            "is",
            new Text("string"),
            "as",
            new Text(as),
            "wanted",
            new Text(wanted),
            "among",
            new Items(among.sorted().<JsonNode>map(Text::new).toList())));
  }
}
