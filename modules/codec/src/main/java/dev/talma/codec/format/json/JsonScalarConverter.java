package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Digits;
import dev.talma.codec.format.json.JsonNode.Flag;
import dev.talma.codec.format.json.JsonNode.Text;
import dev.talma.codec.format.types.Scalar;
import dev.talma.codec.format.types.UnwritableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.IllformedLocaleException;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;

/// Converts simple values to JSON. Numbers and booleans stay numbers and booleans. All other values
/// become strings. The strings of dates and times have the format ISO 8601.
record JsonScalarConverter(Scalar kind) implements ValueToJsonConverter {
  private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

  @Override
  public void write(Object value, To to) {
    if (kind == Scalar.STRING && value instanceof String text) {
      to.out.writeString(text);
    } else if (kind == Scalar.LONG && value instanceof Long number) {
      to.out.writeNumber(number.longValue());
    } else if (kind == Scalar.INT && value instanceof Integer number) {
      to.out.writeNumber(number.intValue());
    } else {
      writeText(value, to);
    }
  }

  private void writeText(Object value, To to) {
    String text = text(value);
    if (kind == Scalar.BOOLEAN) {
      to.out.writeBoolean((Boolean) value);
    } else if (isNumber() && !NOT_FINITE.contains(text)) {
      if (text.length() > JsonText.MAX_DIGITS) {
        throw new UnwritableException(
            "A number has more than " + JsonText.MAX_DIGITS + " digits, which cannot be stored");
      }
      to.out.writeNumber(text);
    } else {
      to.out.writeString(text);
    }
  }

  @Override
  public Object read(JsonNode node, From from) {
    return switch (node) {
      case Flag(boolean value) when kind == Scalar.BOOLEAN -> value;
      // Python and PowerShell write the result of a calculation as 1200.0.
      case Digits(String digits) when from.isForeign() && isWhole() ->
          value(digits.replaceFirst("\\.0+$", ""));
      case Digits(String digits) when isNumber() -> value(digits);
      case Text(String text)
          when isNumber() ? isFloating() && NOT_FINITE.contains(text) : kind != Scalar.BOOLEAN ->
          from.isForeign() ? exactValue(text) : value(text);
      default -> throw JsonMisfit.of(node, "a value of type " + kind.text);
    };
  }

  /// Two parsers of the JDK take a malformed text for another value.
  private Object exactValue(String text) {
    Object value = value(text);
    try {
      if (kind == Scalar.LOCALE && !text.isEmpty()) {
        var _ = new Locale.Builder().setLanguageTag(text);
      }
    } catch (IllformedLocaleException _) {
      throw new JsonMisfit("the text is no language tag, such as en-GB");
    }
    if (kind == Scalar.UUID_VALUE && !value.toString().equalsIgnoreCase(text)) {
      throw new JsonMisfit("the text is no UUID of 32 digits");
    }
    return value;
  }

  private boolean isNumber() {
    return kind.isNumber() || kind == Scalar.BIG_INTEGER || kind == Scalar.BIG_DECIMAL;
  }

  private boolean isWhole() {
    return isNumber() && !isFloating() && kind != Scalar.BIG_DECIMAL;
  }

  private boolean isFloating() {
    return kind == Scalar.FLOAT || kind == Scalar.DOUBLE;
  }

  /// {@return the value as a string, which can also be the name of a field}
  String text(Object value) {
    if (!kind.holds(value)) {
      throw new ClassCastException(value.getClass().getName() + " is no " + kind.text);
    }
    return switch (value) {
      case ZoneId zone -> zone.getId();
      case Locale locale -> locale.toLanguageTag();
      default -> value.toString();
    };
  }

  /// {@return the value that a string describes}
  Object value(String text) {
    try {
      return parsed(text);
    } catch (IllegalArgumentException | ArithmeticException | DateTimeException _) {
      // The parser's exception quotes the value, so it must not become the cause.
      throw new JsonMisfit("there is a value which is no " + kind.text + ". Correct the text");
    }
  }

  private static Double doubleInRange(String text) {
    Double value = Double.valueOf(text);
    if (value.isInfinite() && !NOT_FINITE.contains(text)) {
      throw new ArithmeticException("the number is too large");
    }
    return value;
  }

  /// Newer classes may have stored a double, which a float must not round.
  private static Float exactFloat(String text) {
    Float value = Float.valueOf(text);
    Double exact = doubleInRange(text);
    if (!exact.equals(Double.valueOf(value.toString())) && !exact.equals(value.doubleValue())) {
      throw new ArithmeticException("a float has too few digits");
    }
    return value;
  }

  private Object parsed(String text) {
    return switch (kind) {
      case BOOLEAN -> {
        if (!text.equals("true") && !text.equals("false")) {
          throw new IllegalArgumentException("neither true nor false");
        }
        yield text.equals("true");
      }
      case CHAR -> {
        if (text.length() != 1) {
          throw new IllegalArgumentException(text.length() + " characters");
        }
        yield text.charAt(0);
      }
      case BYTE -> Byte.valueOf(text);
      case SHORT -> Short.valueOf(text);
      case INT -> Integer.valueOf(text);
      case LONG -> Long.valueOf(text);
      case FLOAT -> exactFloat(text);
      case DOUBLE -> doubleInRange(text);
      case STRING -> text;
      case BIG_INTEGER -> new BigInteger(text);
      case BIG_DECIMAL -> new BigDecimal(text);
      case UUID_VALUE -> UUID.fromString(text);
      case DURATION -> Duration.parse(text);
      case INSTANT -> Instant.parse(text);
      case LOCAL_DATE -> LocalDate.parse(text);
      case LOCAL_TIME -> LocalTime.parse(text);
      case LOCAL_DATE_TIME -> LocalDateTime.parse(text);
      case OFFSET_DATE_TIME -> OffsetDateTime.parse(text);
      case ZONED_DATE_TIME -> ZonedDateTime.parse(text);
      case ZONE_ID -> ZoneId.of(text);
      case ZONE_OFFSET -> ZoneOffset.of(text);
      case PERIOD -> Period.parse(text);
      case URI_VALUE -> URI.create(text);
      case LOCALE -> Locale.forLanguageTag(text);
      case CAUSE, EXIT_REASON -> throw new IllegalArgumentException(kind + " is no text");
    };
  }
}
