package dev.talma.codec.format.kotlin;

import dev.talma.Request;
import dev.talma.codec.format.types.KotlinClass;
import dev.talma.codec.format.types.OptionalLibraryReflection;
import dev.talma.codec.format.types.SubstituteConversion;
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

  public static @Nullable SubstituteConversion of(Class<?> type) {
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
  private static @Nullable SubstituteConversion underlying(KotlinClass kotlin) {
    KotlinProperty only = KotlinProperty.of(kotlin).getFirst();
    if (only.declared.takesNull() || Request.class.isAssignableFrom(kotlin.type)) {
      return null;
    }
    MethodHandle getter = only.accessor().asType(MethodType.genericMethodType(1));
    var constructor =
        new KotlinConstructor(
            kotlin, kotlin.primary().orElseThrow(), List.of(only.name()), List.of(only));
    return new SubstituteConversion(
        kotlin.type,
        only.type(Map.of()),
        false,
        value -> OptionalLibraryReflection.get(getter, value),
        value -> constructor.create(new Object[] {value}));
  }

  private static SubstituteConversion unsigned(
      Class<?> type, Class<?> signed, Function<BigInteger, Object> bits) {
    Method box = OptionalLibraryReflection.method(type, "box-impl", signed);
    return new SubstituteConversion(
        type,
        BigInteger.class,
        false,
        value -> new BigInteger(value.toString()),
        number -> {
          Object value = OptionalLibraryReflection.call(box, null, bits.apply((BigInteger) number));
          if (!value.toString().equals(number.toString())) {
            throw new ArithmeticException("the number is out of range");
          }
          return value;
        });
  }

  private static SubstituteConversion duration(Class<?> type) {
    Object companion = OptionalLibraryReflection.constant(type, "Companion");
    // The suffix is the hash of the result's type, and a part of Kotlin's binary interface.
    Method parse =
        OptionalLibraryReflection.method(
            companion.getClass(), "parseIsoString-UwyO8pc", String.class);
    Method print = OptionalLibraryReflection.method(type, "toIsoString-impl", long.class);
    Method box = OptionalLibraryReflection.method(type, "box-impl", long.class);
    Method unbox = OptionalLibraryReflection.method(type, "unbox-impl");
    return new SubstituteConversion(
        type,
        String.class,
        false,
        value ->
            OptionalLibraryReflection.call(
                print, null, OptionalLibraryReflection.call(unbox, value)),
        text ->
            OptionalLibraryReflection.call(
                box, null, OptionalLibraryReflection.call(parse, companion, text)));
  }

  private static SubstituteConversion parsed(Class<?> type, Class<?> parameter) {
    Object companion = OptionalLibraryReflection.constant(type, "Companion");
    Method parse = OptionalLibraryReflection.method(companion.getClass(), "parse", parameter);
    return new SubstituteConversion(
        type,
        String.class,
        false,
        Object::toString,
        text -> OptionalLibraryReflection.call(parse, companion, text));
  }
}
