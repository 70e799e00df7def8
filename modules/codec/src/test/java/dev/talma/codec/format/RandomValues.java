package dev.talma.codec.format;

import dev.talma.ExitReason;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.JavaType.ArrayType;
import dev.talma.codec.format.types.JavaType.CollectionType;
import dev.talma.codec.format.types.JavaType.MapType;
import dev.talma.codec.format.types.JavaType.NamedType;
import dev.talma.codec.format.types.JavaType.OptionalType;
import dev.talma.codec.format.types.JavaType.PlainType;
import dev.talma.codec.format.types.JavaType.RefType;
import dev.talma.codec.format.types.LocalEnum;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.LocalTypeDescriptor;
import dev.talma.codec.format.types.LocalUnion;
import dev.talma.codec.format.types.LocalValueDescriptor;
import dev.talma.codec.format.types.Scalar;
import dev.talma.codec.format.types.TypeDescriptor;
import java.lang.reflect.Array;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/// Creates random values of all types in a schema.
final class RandomValues {
  private static final List<String> ZONES =
      List.of("Europe/Berlin", "UTC", "+02:00", "America/New_York", "Z", "UTC+01:00");

  private final Random random;
  private final Map<String, LocalTypeDescriptor> descriptors;
  private final NamedRefs refs;

  RandomValues(Random random, Map<String, LocalTypeDescriptor> descriptors, NamedRefs refs) {
    this.random = random;
    this.descriptors = descriptors;
    this.refs = refs;
  }

  Object of(Class<?> root) {
    return of(root.getName());
  }

  /// {@return a random value of the type with this name}
  Object of(String name) {
    return of(new NamedType(descriptors.get(name)), 6);
  }

  private Object of(JavaType type, int depth) {
    return switch (type) {
      case PlainType(Scalar kind, _) -> plain(kind);
      case CollectionType collection -> collection.of(elements(collection.element(), depth));
      case ArrayType(Class<?> component, JavaType element) -> {
        Object[] elements = elements(element, depth);
        Object array = Array.newInstance(component, elements.length);
        IntStream.range(0, elements.length).forEach(i -> Array.set(array, i, elements[i]));
        yield array;
      }
      case MapType(JavaType.MapKind kind, JavaType key, JavaType value) -> {
        boolean sorted = kind == JavaType.MapKind.SORTED;
        Map<Object, Object> map = sorted ? new TreeMap<>() : new LinkedHashMap<>();
        for (Object each : elements(key, depth)) {
          map.put(each, of(value, depth - 1));
        }
        yield map;
      }
      case OptionalType(Class<?> kind, JavaType value) -> optional(kind, value, depth);
      case JavaType.ConvertedType _ ->
          throw new IllegalArgumentException(type + " has no generator");
      case RefType _ -> refs.ref("/shop/cart-" + random.nextInt(5));
      case NamedType(LocalTypeDescriptor descriptor) -> ofNamedType(descriptor, depth);
    };
  }

  private Object ofNamedType(LocalTypeDescriptor descriptor, int depth) {
    return switch (descriptor) {
      case LocalRecord record -> {
        Object[] parts =
            record.components().stream().map(each -> of(each.type(), depth - 1)).toArray();
        try {
          yield record
              .constructor(IntStream.range(0, parts.length).boxed().toList())
              .ofArray()
              .invoke(parts);
        } catch (Throwable e) {
          throw new IllegalStateException(e);
        }
      }
      case LocalEnum constants ->
          constants.constants().get(random.nextInt(constants.constants().size()));
      case LocalUnion union -> {
        List<Integer> members = ((TypeDescriptor.OfUnion) union.descriptor()).members();
        List<LocalTypeDescriptor> choice =
            descriptors.values().stream()
                .filter(each -> members.contains(each.number))
                .filter(each -> depth > 0 || isLeaf(each))
                .toList();
        yield ofNamedType(choice.get(random.nextInt(choice.size())), depth);
      }
      case LocalValueDescriptor value -> of(value.javaType(), depth);
    };
  }

  private static boolean isLeaf(LocalTypeDescriptor descriptor) {
    return !(descriptor instanceof LocalRecord record)
        || record.components().stream()
            .noneMatch(each ->
                each.type() instanceof NamedType(LocalTypeDescriptor part)
                    && part instanceof LocalUnion);
  }

  private Object[] elements(JavaType type, int depth) {
    int count = depth <= 0 ? 0 : random.nextInt(20) == 0 ? 100 : random.nextInt(4);
    return IntStream.range(0, count).mapToObj(_ -> of(type, count > 4 ? 0 : depth - 1)).toArray();
  }

  private Object optional(Class<?> kind, JavaType type, int depth) {
    boolean empty = depth <= 0 || random.nextBoolean();
    if (kind == OptionalInt.class) {
      return empty ? OptionalInt.empty() : OptionalInt.of(random.nextInt());
    }
    if (kind == OptionalLong.class) {
      return empty ? OptionalLong.empty() : OptionalLong.of(random.nextLong());
    }
    if (kind == OptionalDouble.class) {
      return empty ? OptionalDouble.empty() : OptionalDouble.of(random.nextGaussian());
    }
    return empty ? Optional.empty() : Optional.of(of(type, depth - 1));
  }

  private Object plain(Scalar kind) {
    return switch (kind) {
      case BOOLEAN -> random.nextBoolean();
      case BYTE -> (byte) random.nextInt();
      case SHORT -> (short) random.nextInt();
      case CHAR -> (char) random.nextInt();
      case INT -> (int) someLong();
      case LONG -> someLong();
      case FLOAT -> Float.intBitsToFloat(random.nextInt() & 0xff7fffff);
      case DOUBLE -> random.nextInt(4) == 0 ? Double.NaN : random.nextGaussian();
      case STRING -> text();
      case BIG_INTEGER -> new BigInteger(random.nextInt(1, 200), random);
      case BIG_DECIMAL -> new BigDecimal(BigInteger.valueOf(someLong()), random.nextInt(-9, 99));
      case UUID_VALUE -> new UUID(random.nextLong(), random.nextLong());
      case DURATION -> Duration.ofSeconds(someLong(), random.nextInt(1_000_000_000));
      case INSTANT -> Instant.ofEpochSecond(seconds(), random.nextInt(1_000_000_000));
      case LOCAL_DATE -> LocalDate.ofEpochDay(random.nextInt(-1_000_000, 1_000_000));
      case LOCAL_TIME -> LocalTime.ofNanoOfDay(random.nextLong(86_400_000_000_000L));
      case LOCAL_DATE_TIME -> dateTime();
      case OFFSET_DATE_TIME -> OffsetDateTime.of(dateTime(), offset());
      case ZONED_DATE_TIME -> ZonedDateTime.of(dateTime(), zone());
      case ZONE_ID -> zone();
      case ZONE_OFFSET -> offset();
      case PERIOD -> Period.of(random.nextInt(), random.nextInt(), random.nextInt());
      case URI_VALUE -> URI.create("http://example.com/" + random.nextInt() + "?a=%20b#c");
      case LOCALE -> List.of(Locale.GERMANY, Locale.ROOT, Locale.JAPANESE).get(random.nextInt(3));
      case CAUSE -> new IllegalStateException("broken", new IllegalArgumentException("inside"));
      case EXIT_REASON ->
          List.of(
                  ExitReason.normal(),
                  ExitReason.shutdown(),
                  ExitReason.shutdown("by hand"),
                  ExitReason.killed(),
                  ExitReason.noProcess(),
                  ExitReason.noConnection())
              .get(random.nextInt(6));
    };
  }

  private long someLong() {
    return random.nextLong() >> random.nextInt(64);
  }

  private long seconds() {
    return random.nextLong(-31_557_014_167_219_200L, 31_556_889_864_403_199L);
  }

  private LocalDateTime dateTime() {
    return LocalDateTime.ofEpochSecond(
        random.nextInt(), random.nextInt(1_000_000_000), ZoneOffset.UTC);
  }

  private ZoneOffset offset() {
    return ZoneOffset.ofTotalSeconds(random.nextInt(-64_800, 64_801));
  }

  private ZoneId zone() {
    return ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    int kind = random.nextInt(5);
    for (int left = random.nextInt(40); left > 0; left--) {
      switch (kind) {
        case 0, 1 -> text.append((char) random.nextInt(' ', '~'));
        case 2 -> text.append((char) random.nextInt(0x400));
        case 3 -> text.appendCodePoint(random.nextInt(0x1f600, 0x1f640));
        // the string may also contain single halves of surrogate pairs
        default -> text.append((char) random.nextInt(0x10000)).append('?');
      }
    }
    return text.toString();
  }
}
