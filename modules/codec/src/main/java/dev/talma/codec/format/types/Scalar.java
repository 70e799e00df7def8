package dev.talma.codec.format.types;

import dev.talma.ExitReason;
import dev.talma.codec.RemoteCause;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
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
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The simple types, such as int, String and Instant: their values contain no other values. Nodes
/// identify the simple types by their codes. So never change the code of a type, and never use the
/// code of a removed type again.
@SuppressWarnings({
  // The lambdas are immutable, because they capture no variables, but the checker cannot see that.
  "ImmutableEnumChecker",
  // These checks warn if only one part of a duration is used. The codec writes all parts.
  "JavaDurationGetSecondsGetNano",
  "JavaDurationGetSecondsToToSeconds",
  "JavaInstantGetSecondsGetNano",
  "JavaPeriodGetDays"
})
public enum Scalar {
  BOOLEAN(1, "boolean", (o, v) -> o.u8((Boolean) v ? 1 : 0), Scalar::bool, boolean.class),
  BYTE(2, "byte", (o, v) -> o.u8((Byte) v), in -> (byte) in.u8(), byte.class),
  SHORT(3, "short", (o, v) -> o.zigzag((int) (Short) v), Scalar::shortOf, short.class),
  CHAR(4, "char", (o, v) -> o.varint((Character) v), Scalar::charOf, char.class),
  INT(5, "int", (o, v) -> o.zigzag((int) (Integer) v), ByteInput::zigzag, int.class),
  LONG(6, "long", (o, v) -> o.zigzag((long) (Long) v), ByteInput::zigzagLong, long.class),
  FLOAT(
      7,
      "float",
      (o, v) -> o.fixed(Float.floatToRawIntBits((Float) v)),
      in -> Float.intBitsToFloat(in.fixedInt()),
      float.class),
  DOUBLE(
      8,
      "double",
      (o, v) -> o.fixed(Double.doubleToRawLongBits((Double) v)),
      in -> Double.longBitsToDouble(in.fixedLong()),
      double.class),
  STRING(9, "String", (o, v) -> o.text((String) v), ByteInput::text, String.class),
  BIG_INTEGER(
      10,
      "BigInteger",
      (o, v) -> o.bytes(((BigInteger) v).toByteArray()),
      Scalar::bigInteger,
      BigInteger.class),
  BIG_DECIMAL(
      11,
      "BigDecimal",
      (o, v) -> {
        o.zigzag(((BigDecimal) v).scale());
        o.bytes(((BigDecimal) v).unscaledValue().toByteArray());
      },
      in -> {
        int scale = in.zigzag();
        return new BigDecimal(bigInteger(in), scale);
      },
      BigDecimal.class),
  UUID_VALUE(
      12,
      "UUID",
      (o, v) -> {
        o.fixed(((UUID) v).getMostSignificantBits());
        o.fixed(((UUID) v).getLeastSignificantBits());
      },
      in -> new UUID(in.fixedLong(), in.fixedLong()),
      UUID.class),
  DURATION(
      13,
      "Duration",
      (o, v) -> {
        o.zigzag(((Duration) v).getSeconds());
        o.varint(((Duration) v).getNano());
      },
      in -> Duration.ofSeconds(in.zigzagLong(), in.varint()),
      Duration.class),
  INSTANT(
      14,
      "Instant",
      (o, v) -> {
        o.zigzag(((Instant) v).getEpochSecond());
        o.varint(((Instant) v).getNano());
      },
      in -> Instant.ofEpochSecond(in.zigzagLong(), in.varint()),
      Instant.class),
  LOCAL_DATE(15, "LocalDate", (o, v) -> date(o, (LocalDate) v), Scalar::date, LocalDate.class),
  LOCAL_TIME(16, "LocalTime", (o, v) -> time(o, (LocalTime) v), Scalar::time, LocalTime.class),
  LOCAL_DATE_TIME(
      17,
      "LocalDateTime",
      (o, v) -> dateTime(o, (LocalDateTime) v),
      Scalar::dateTime,
      LocalDateTime.class),
  OFFSET_DATE_TIME(
      18,
      "OffsetDateTime",
      (o, v) -> {
        dateTime(o, ((OffsetDateTime) v).toLocalDateTime());
        o.zigzag(((OffsetDateTime) v).getOffset().getTotalSeconds());
      },
      in -> OffsetDateTime.of(dateTime(in), ZoneOffset.ofTotalSeconds(in.zigzag())),
      OffsetDateTime.class),
  ZONED_DATE_TIME(
      19,
      "ZonedDateTime",
      (o, v) -> {
        dateTime(o, ((ZonedDateTime) v).toLocalDateTime());
        o.zigzag(((ZonedDateTime) v).getOffset().getTotalSeconds());
        o.text(((ZonedDateTime) v).getZone().getId());
      },
      in ->
          // ofStrict would throw an exception if the other node had a different version of the time
          // zone rules.
          ZonedDateTime.ofInstant(
              dateTime(in), ZoneOffset.ofTotalSeconds(in.zigzag()), ZoneId.of(in.text())),
      ZonedDateTime.class),
  ZONE_ID(
      20,
      "ZoneId",
      (o, v) -> o.text(((ZoneId) v).getId()),
      in -> ZoneId.of(in.text()),
      ZoneId.class),
  ZONE_OFFSET(
      21,
      "ZoneOffset",
      (o, v) -> o.zigzag(((ZoneOffset) v).getTotalSeconds()),
      in -> ZoneOffset.ofTotalSeconds(in.zigzag()),
      ZoneOffset.class),
  PERIOD(
      22,
      "Period",
      (o, v) -> {
        o.zigzag(((Period) v).getYears());
        o.zigzag(((Period) v).getMonths());
        o.zigzag(((Period) v).getDays());
      },
      in -> Period.of(in.zigzag(), in.zigzag(), in.zigzag()),
      Period.class),
  URI_VALUE(23, "URI", (o, v) -> o.text(v.toString()), in -> URI.create(in.text()), URI.class),
  LOCALE(
      24,
      "Locale",
      (o, v) -> o.text(((Locale) v).toLanguageTag()),
      in -> Locale.forLanguageTag(in.text()),
      Locale.class),
  CAUSE(
      25,
      "Throwable",
      (o, v) -> ThrowableCodec.write(o, (Throwable) v, ExceptionMapping.NONE),
      in -> ThrowableCodec.read(in, ExceptionMapping.NONE),
      Throwable.class),
  EXIT_REASON(
      26,
      "ExitReason",
      (o, v) -> ExitReasonCodec.write(o, (ExitReason) v, ExceptionMapping.NONE),
      in -> ExitReasonCodec.read(in, ExceptionMapping.NONE),
      ExitReason.class);

  private static final Map<Class<?>, Scalar> BY_CLASS = new HashMap<>();
  private static final Map<Integer, Scalar> BY_CODE = new HashMap<>();
  private static final Map<String, Scalar> BY_TEXT = new HashMap<>();

  static {
    for (Scalar each : values()) {
      BY_CLASS.put(each.type, each);
      BY_CLASS.put(boxed(each.type), each);
      BY_CODE.put(each.code, each);
      BY_TEXT.put(each.text, each);
    }
    // Each exception is read as a RemoteCause. So a field for an exception must be declared with
    // RemoteCause or one of its superclasses.
    BY_CLASS.put(Exception.class, CAUSE);
    BY_CLASS.put(RuntimeException.class, CAUSE);
    BY_CLASS.put(RemoteCause.class, CAUSE);
  }

  public final int code;
  public final String text;
  private final BiConsumer<ByteOutput, Object> writer;
  private final Function<ByteInput, Object> reader;
  private final Class<?> type;

  private final Class<?> boxedType;

  Scalar(
      int code,
      String text,
      BiConsumer<ByteOutput, Object> writer,
      Function<ByteInput, Object> reader,
      Class<?> type) {
    this.code = code;
    this.text = text;
    this.writer = writer;
    this.reader = reader;
    this.type = type;
    this.boxedType = boxed(type);
  }

  public static @Nullable Scalar of(Class<?> type) {
    return BY_CLASS.get(type);
  }

  public static @Nullable Scalar of(int code) {
    return BY_CODE.get(code);
  }

  public static @Nullable Scalar of(String text) {
    return BY_TEXT.get(text);
  }

  static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  /// {@return whether a value is of this type}
  public boolean holds(Object value) {
    return boxedType.isInstance(value);
  }

  void write(ByteOutput out, Object value) {
    writer.accept(out, value);
  }

  Object read(ByteInput in) {
    return reader.apply(in);
  }

  void skip(ByteInput in) {
    switch (this) {
      case STRING -> in.skip(in.varint() >>> 1);
      case BIG_INTEGER -> in.skip(in.count());
      default -> {
        var _ = reader.apply(in);
      }
    }
  }

  public boolean isNumber() {
    return switch (this) {
      case BYTE, SHORT, INT, LONG, FLOAT, DOUBLE -> true;
      default -> false;
    };
  }

  boolean hasDefault() {
    return isNumber() || this == BOOLEAN || this == CHAR;
  }

  Object defaultValue() {
    return switch (this) {
      case BOOLEAN -> false;
      case CHAR -> '\0';
      default -> widen(0);
    };
  }

  /// {@return whether each value of this type can be converted to the other type}
  public boolean widensTo(Scalar other) {
    return this == other
        || switch (this) {
          case BYTE, SHORT, INT ->
              List.of(SHORT, INT, LONG).contains(other) && compareTo(other) < 0;
          case FLOAT -> other == DOUBLE;
          default -> false;
        };
  }

  /// {@return the number, converted to this type}
  Object widen(Number value) {
    return switch (this) {
      case BYTE -> value.byteValue();
      case SHORT -> value.shortValue();
      case INT -> value.intValue();
      case LONG -> value.longValue();
      case FLOAT -> value.floatValue();
      case DOUBLE -> value.doubleValue();
      default -> throw new IllegalArgumentException(this + " is no number");
    };
  }

  public static boolean bool(ByteInput in) {
    int value = in.u8();
    if (value > 1) {
      throw new MalformedException("A boolean is neither 0 nor 1");
    }
    return value == 1;
  }

  private static Object shortOf(ByteInput in) {
    int value = in.zigzag();
    if (value != (short) value) {
      throw new MalformedException("A short has more than 16 bits");
    }
    return (short) value;
  }

  private static Object charOf(ByteInput in) {
    int value = in.varint();
    if (value != (char) value) {
      throw new MalformedException("A char has more than 16 bits");
    }
    return (char) value;
  }

  private static BigInteger bigInteger(ByteInput in) {
    return new BigInteger(in.bytes());
  }

  private static void date(ByteOutput out, LocalDate value) {
    out.zigzag(value.toEpochDay());
  }

  private static LocalDate date(ByteInput in) {
    return LocalDate.ofEpochDay(in.zigzagLong());
  }

  private static void time(ByteOutput out, LocalTime value) {
    out.varlong(value.toNanoOfDay());
  }

  private static LocalTime time(ByteInput in) {
    return LocalTime.ofNanoOfDay(in.varlong());
  }

  private static void dateTime(ByteOutput out, LocalDateTime value) {
    date(out, value.toLocalDate());
    time(out, value.toLocalTime());
  }

  private static LocalDateTime dateTime(ByteInput in) {
    return LocalDateTime.of(date(in), time(in));
  }
}
