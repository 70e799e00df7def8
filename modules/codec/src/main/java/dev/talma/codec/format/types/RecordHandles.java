package dev.talma.codec.format.types;

import dev.talma.codec.format.types.JavaType.PlainType;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates method handles that write or read all fields of a record in one call. The JVM compiles a
/// handle for a whole record to one piece of machine code, without boxing. One call for all fields
/// is several times as fast as a separate call for each field.
@SuppressWarnings("UnusedMethod") // a method handle finds these methods by name
final class RecordHandles {
  /// The greatest number of fields that one handle writes. The JIT compiler does not inline larger
  /// handles.
  private static final int PART = 16;

  private static final MethodHandles.Lookup OWN = MethodHandles.lookup();
  private static final MethodHandle WRITE_BOOLEAN = own("write", void.class, boolean.class);
  private static final MethodHandle WRITE_INT = own("write", void.class, int.class);
  private static final MethodHandle WRITE_LONG = own("write", void.class, long.class);
  private static final MethodHandle WRITE_DOUBLE = own("write", void.class, double.class);
  private static final MethodHandle WRITE_TEXT =
      find("writeText", void.class, Field.class, Object.class, WriteContext.class);
  private static final MethodHandle WRITE_VALUE =
      find(
          "writeValue",
          void.class,
          ValueWriter.class,
          Field.class,
          Object.class,
          WriteContext.class);
  private static final MethodHandle READ_BOOLEAN =
      find("readBoolean", boolean.class, ReadContext.class);
  private static final MethodHandle READ_INT = find("readInt", int.class, ReadContext.class);
  private static final MethodHandle READ_LONG = find("readLong", long.class, ReadContext.class);
  private static final MethodHandle READ_DOUBLE =
      find("readDouble", double.class, ReadContext.class);
  private static final MethodHandle READ_TEXT = find("readText", String.class, ReadContext.class);
  private static final MethodHandle READ_VALUE =
      find("readValue", Object.class, ValueReader.class, ReadContext.class);

  private static final MethodHandle READ_ARGUMENTS =
      find("readArguments", Object[].class, RecordReader.class, ReadContext.class);

  private static final MethodHandle READ_PRESENT =
      find("readPresent", boolean.class, ReadContext.class);

  private RecordHandles() {}

  /// A field of a record.
  private record Field(LocalRecord record, String name, boolean isNullable) {}

  /// {@return handles that together write all components of a record, if they are called in order;
  /// the method type of each handle is (Object, WriteContext)void}
  static MethodHandle[] writers(LocalRecord record) {
    List<LocalRecord.Component> components = record.components();
    List<MethodHandle> parts = new ArrayList<>();
    for (int start = 0; start < components.size(); start += PART) {
      List<LocalRecord.Component> some =
          components.subList(start, Math.min(start + PART, components.size()));
      MethodHandle all = writer(record, some.getLast());
      for (LocalRecord.Component each : some.reversed().subList(1, some.size())) {
        // The new handle first writes `each` and then calls `all`, with the same arguments.
        all = MethodHandles.foldArguments(all, writer(record, each));
      }
      parts.add(all);
    }
    return parts.toArray(new MethodHandle[0]);
  }

  private static MethodHandle writer(LocalRecord record, LocalRecord.Component component) {
    Field field = new Field(record, component.name(), component.isNullable());
    String where = "field " + component.name() + " of " + record.name;
    MethodHandle accessor = component.accessor();
    MethodHandle write =
        switch (primitive(component.type())) {
          case BOOLEAN -> WRITE_BOOLEAN;
          case INT -> WRITE_INT;
          case LONG -> WRITE_LONG;
          case DOUBLE -> WRITE_DOUBLE;
          case TEXT -> MethodHandles.insertArguments(WRITE_TEXT, 0, field);
          case OTHER ->
              MethodHandles.insertArguments(
                  WRITE_VALUE, 0, ValueWriterFactory.of(component.type(), where), field);
        };
    MethodHandle got =
        accessor.asType(MethodType.methodType(write.type().parameterType(0), Object.class));
    return MethodHandles.filterArguments(write, 0, got);
  }

  /// {@return a handle that reads the arguments of a constructor in their order, and then calls the
  /// constructor; its method type is (ReadContext)Object}
  ///
  /// @param constructor the constructor
  /// @param types the types of the constructor's parameters
  /// @param readers the readers of the constructor's arguments
  /// @param fields the fields of the peer, which are the arguments
  static MethodHandle reader(
      MethodHandle constructor,
      List<JavaType> types,
      List<ValueReader> readers,
      List<TypeDescriptor.Field> fields) {
    MethodHandle all = constructor.asType(constructor.type().changeReturnType(Object.class));
    MethodHandle[] arguments = new MethodHandle[readers.size()];
    for (int i = 0; i < arguments.length; i++) {
      Class<?> parameter = constructor.type().parameterType(i);
      boolean plain = readers.get(i) instanceof ValueReaderFactory.Same;
      MethodHandle read =
          switch (plain ? primitive(types.get(i)) : Frequent.OTHER) {
            case BOOLEAN -> READ_BOOLEAN;
            case INT -> READ_INT;
            case LONG -> READ_LONG;
            case DOUBLE -> READ_DOUBLE;
            case TEXT -> READ_TEXT;
            case OTHER -> READ_VALUE.bindTo(readers.get(i));
          };
      if (fields.get(i).nullable()) {
        MethodType boxed = read.type().wrap();
        read =
            MethodHandles.guardWithTest(
                READ_PRESENT, read.asType(boxed), MethodHandles.empty(boxed));
      }
      arguments[i] = read.asType(MethodType.methodType(parameter, ReadContext.class));
    }
    // The JVM calls the filters from the first argument to the last. This is also the order of the
    // fields on the wire.
    return MethodHandles.permuteArguments(
        MethodHandles.filterArguments(all, 0, arguments),
        MethodType.methodType(Object.class, ReadContext.class),
        new int[arguments.length]);
  }

  /// {@return a handle for a record whose fields have another order on the wire than the parameters
  /// of the constructor; its method type is (ReadContext)Object}
  ///
  /// @param ofArray calls the constructor with the elements of an array
  /// @param reader reads the arguments into an array
  static MethodHandle reader(MethodHandle ofArray, RecordReader reader) {
    return MethodHandles.filterArguments(
        ofArray.asType(MethodType.methodType(Object.class, Object[].class)),
        0,
        READ_ARGUMENTS.bindTo(reader));
  }

  private enum Frequent {
    BOOLEAN,
    INT,
    LONG,
    DOUBLE,
    TEXT,
    OTHER
  }

  private static Frequent primitive(JavaType type) {
    if (type instanceof PlainType(Scalar kind, Class<?> java)
        && (java.isPrimitive() || kind == Scalar.STRING)) {
      return switch (kind) {
        case BOOLEAN -> Frequent.BOOLEAN;
        case INT -> Frequent.INT;
        case LONG -> Frequent.LONG;
        case DOUBLE -> Frequent.DOUBLE;
        case STRING -> Frequent.TEXT;
        default -> Frequent.OTHER;
      };
    }
    return Frequent.OTHER;
  }

  private static MethodHandle own(String name, Class<?> result, Class<?> value) {
    return find(name, result, value, WriteContext.class);
  }

  private static MethodHandle find(String name, Class<?> result, Class<?>... parameters) {
    try {
      return OWN.findStatic(RecordHandles.class, name, MethodType.methodType(result, parameters));
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private static void write(boolean value, WriteContext to) {
    to.out.u8(value ? 1 : 0);
  }

  private static void write(int value, WriteContext to) {
    to.out.zigzag(value);
  }

  private static void write(long value, WriteContext to) {
    to.out.zigzag(value);
  }

  private static void write(double value, WriteContext to) {
    to.out.fixed(Double.doubleToRawLongBits(value));
  }

  private static void writeText(Field field, @Nullable Object value, WriteContext to) {
    if (value == null) {
      to.absent(field.record, field.name);
    } else {
      if (field.isNullable) {
        to.present();
      }
      to.out.text((String) value);
    }
  }

  private static void writeValue(
      ValueWriter writer, Field field, @Nullable Object value, WriteContext to) {
    if (value == null) {
      to.absent(field.record, field.name);
      return;
    }
    if (field.isNullable) {
      to.present();
    }
    writer.write(value, to);
  }

  private static boolean readPresent(ReadContext from) {
    return ValueReaderFactory.present(from.in);
  }

  private static boolean readBoolean(ReadContext from) {
    return Scalar.bool(from.in);
  }

  private static int readInt(ReadContext from) {
    return from.in.zigzag();
  }

  private static long readLong(ReadContext from) {
    return from.in.zigzagLong();
  }

  private static double readDouble(ReadContext from) {
    return Double.longBitsToDouble(from.in.fixedLong());
  }

  private static String readText(ReadContext from) {
    return from.in.text();
  }

  private static Object readValue(ValueReader reader, ReadContext from) {
    return reader.read(from);
  }

  private static @Nullable Object[] readArguments(RecordReader reader, ReadContext from) {
    return reader.arguments(from);
  }
}
