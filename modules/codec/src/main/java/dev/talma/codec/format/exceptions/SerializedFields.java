package dev.talma.codec.format.exceptions;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutput;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads and sets the fields that one class of exceptions declares, also private and final ones.
///
/// From JDK 26 on, reflection that sets a final field prints a warning. JEP 500 refers serialization
/// libraries to `sun.reflect.ReflectionFactory` instead, which needs no flag and no open package. Its
/// method handles exchange the values with an object stream. The two streams here are only maps: they
/// have no bytes, and call no `readObject`.
///
/// This class calls the factory by reflection, because the compiler warns of each use of its name.
final class SerializedFields {
  private final MethodHandle getter;
  private final MethodHandle setter;

  SerializedFields(Class<?> type) throws ReflectiveOperationException {
    getter = handle("defaultWriteObjectForSerialization", type);
    setter = handle("defaultReadObjectForSerialization", type);
  }

  private static MethodHandle handle(String name, Class<?> type)
      throws ReflectiveOperationException {
    Object factory = factory();
    if (factory.getClass().getMethod(name, Class.class).invoke(factory, type)
        instanceof MethodHandle handle) {
      return handle;
    }
    throw new IllegalArgumentException(type.getName() + " chooses its own serializable fields");
  }

  private static Object factory() throws ReflectiveOperationException {
    return Class.forName("sun.reflect.ReflectionFactory")
        .getMethod("getReflectionFactory")
        .invoke(null);
  }

  /// {@return a constructor that makes an exception of this class from its message} It runs only the
  /// code of `Throwable(String)`.
  static Constructor<?> constructorOf(Class<?> type) throws ReflectiveOperationException {
    Object factory = factory();
    return (Constructor<?>)
        factory
            .getClass()
            .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
            .invoke(factory, type, Throwable.class.getConstructor(String.class));
  }

  /// {@return the values of the fields that are neither static nor transient, by their names}
  Map<String, @Nullable Object> get(Throwable thrown) throws Throwable {
    var output = new Output();
    getter.invoke(thrown, output);
    return output.values;
  }

  /// Sets all fields that are neither static nor transient.
  void set(Throwable made, Map<String, @Nullable Object> values) throws Throwable {
    setter.invoke(made, new Input(values));
  }

  private static final class Output extends ObjectOutputStream {
    final Map<String, @Nullable Object> values = new HashMap<>();

    Output() throws IOException {}

    @Override
    public void writeFields() {}

    @Override
    public PutField putFields() {
      return new PutField() {
        @Override
        public void put(String name, boolean value) {
          values.put(name, value);
        }

        @Override
        public void put(String name, byte value) {
          values.put(name, value);
        }

        @Override
        public void put(String name, char value) {
          values.put(name, value);
        }

        @Override
        public void put(String name, short value) {
          values.put(name, value);
        }

        @Override
        public void put(String name, int value) {
          values.put(name, value);
        }

        @Override
        public void put(String name, long value) {
          values.put(name, value);
        }

        @Override
        public void put(String name, float value) {
          values.put(name, value);
        }

        @Override
        public void put(String name, double value) {
          values.put(name, value);
        }

        @Override
        public void put(String name, @Nullable Object value) {
          values.put(name, value);
        }

        @Override
        @SuppressWarnings({"deprecation", "removal"}) // the method is abstract
        public void write(ObjectOutput out) {
          throw new UnsupportedOperationException();
        }
      };
    }
  }

  private static final class Input extends ObjectInputStream {
    private final Map<String, @Nullable Object> values;

    Input(Map<String, @Nullable Object> values) throws IOException {
      this.values = values;
    }

    private Object value(String name, Object fallback) {
      Object value = values.get(name);
      return value == null ? fallback : value;
    }

    @Override
    public GetField readFields() {
      return new GetField() {
        @Override
        public boolean get(String name, boolean fallback) {
          return (boolean) value(name, fallback);
        }

        @Override
        public byte get(String name, byte fallback) {
          return (byte) value(name, fallback);
        }

        @Override
        public char get(String name, char fallback) {
          return (char) value(name, fallback);
        }

        @Override
        public short get(String name, short fallback) {
          return (short) value(name, fallback);
        }

        @Override
        public int get(String name, int fallback) {
          return (int) value(name, fallback);
        }

        @Override
        public long get(String name, long fallback) {
          return (long) value(name, fallback);
        }

        @Override
        public float get(String name, float fallback) {
          return (float) value(name, fallback);
        }

        @Override
        public double get(String name, double fallback) {
          return (double) value(name, fallback);
        }

        @Override
        public @Nullable Object get(String name, @Nullable Object fallback) {
          return values.get(name);
        }

        @Override
        public boolean defaulted(String name) {
          return !values.containsKey(name);
        }

        @Override
        public ObjectStreamClass getObjectStreamClass() {
          throw new UnsupportedOperationException();
        }
      };
    }
  }
}
