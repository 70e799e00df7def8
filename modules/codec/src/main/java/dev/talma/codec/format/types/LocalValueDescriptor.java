package dev.talma.codec.format.types;

import java.lang.reflect.Type;

/// A message type or state type that is neither a record, nor an enum, nor a sealed type, such as
/// `String`.
public final class LocalValueDescriptor extends LocalTypeDescriptor {
  private final JavaType javaType;
  private final ValueWriter writer;

  LocalValueDescriptor(int number, String name, Type type, JavaType javaType) {
    super(number, name, type);
    this.javaType = javaType;
    this.writer = ValueWriterFactory.of(javaType, "a value of type " + name);
  }

  public JavaType javaType() {
    return javaType;
  }

  @Override
  public void write(Object value, WriteContext to) {
    writer.write(value, to);
  }

  @Override
  public TypeDescriptor descriptor() {
    return new TypeDescriptor.OfValue(name, javaType.wire());
  }
}
