package dev.talma.codec.format.kotlin;

import dev.talma.Request;
import dev.talma.codec.format.types.Conversion;
import dev.talma.codec.format.types.KotlinClass;
import dev.talma.codec.format.types.Reflection;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The conversions for value classes, and for the values of Kotlin's library whose fields mean
/// nothing to a reader. Stored data contain the substitutes, so never change one.
public final class KotlinValues {
  private KotlinValues() {}

  public static @Nullable Conversion of(Class<?> type) {
    return switch (type.getName()) {
      case "kotlin.UByte" -> unsigned(type, byte.class, BigInteger::byteValue);
      case "kotlin.UShort" -> unsigned(type, short.class, BigInteger::shortValue);
      case "kotlin.UInt" -> unsigned(type, int.class, BigInteger::intValue);
      case "kotlin.ULong" -> unsigned(type, long.class, BigInteger::longValue);
      case "kotlin.time.Duration" -> duration(type);
      case "kotlin.time.Instant" -> parsed(type, CharSequence.class);
      case "kotlin.uuid.Uuid" -> parsed(type, String.class);
      default ->
          KotlinClass.of(type)
              .filter(KotlinClass::isValue)
              .map(KotlinValues::underlying)
              .orElse(null);
    };
  }

  /// A substitute cannot be null, and has no reply. Such value classes are records.
  private static @Nullable Conversion underlying(KotlinClass kotlin) {
    KotlinProperty only = KotlinProperty.of(kotlin).getFirst();
    if (only.declared.takesNull() || Request.class.isAssignableFrom(kotlin.type)) {
      return null;
    }
    MethodHandle getter = only.accessor().asType(MethodType.genericMethodType(1));
    var constructor =
        new KotlinConstructor(
            kotlin, kotlin.primary().orElseThrow(), List.of(only.name()), List.of(only));
    return new Conversion(
        kotlin.type,
        only.type(Map.of()),
        false,
        value -> Reflection.get(getter, value),
        value -> constructor.create(new Object[] {value}));
  }

  private static Conversion unsigned(
      Class<?> type, Class<?> signed, Function<BigInteger, Object> bits) {
    Method box = Reflection.method(type, "box-impl", signed);
    return new Conversion(
        type,
        BigInteger.class,
        false,
        value -> new BigInteger(value.toString()),
        number -> {
          Object value = Reflection.call(box, null, bits.apply((BigInteger) number));
          if (!value.toString().equals(number.toString())) {
            throw new ArithmeticException(number + " is out of range");
          }
          return value;
        });
  }

  private static Conversion duration(Class<?> type) {
    Object companion = Reflection.constant(type, "Companion");
    // The suffix is the hash of the result's type, and a part of Kotlin's binary interface.
    Method parse = Reflection.method(companion.getClass(), "parseIsoString-UwyO8pc", String.class);
    Method print = Reflection.method(type, "toIsoString-impl", long.class);
    Method box = Reflection.method(type, "box-impl", long.class);
    Method unbox = Reflection.method(type, "unbox-impl");
    return new Conversion(
        type,
        String.class,
        false,
        value -> Reflection.call(print, null, Reflection.call(unbox, value)),
        text -> Reflection.call(box, null, Reflection.call(parse, companion, text)));
  }

  private static Conversion parsed(Class<?> type, Class<?> parameter) {
    Object companion = Reflection.constant(type, "Companion");
    Method parse = Reflection.method(companion.getClass(), "parse", parameter);
    return new Conversion(
        type,
        String.class,
        false,
        Object::toString,
        text -> Reflection.call(parse, companion, text));
  }
}
