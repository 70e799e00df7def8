package dev.talma.codec.format.types;

import java.util.Arrays;
import java.util.List;

/// An enum that this node can send or store.
public final class LocalEnum extends LocalTypeDescriptor {
  private final List<Enum<?>> constants;
  private final List<String> names;

  LocalEnum(int number, String name, Class<?> type) {
    super(number, name, type);
    this.constants =
        Arrays.stream(type.getEnumConstants()).<Enum<?>>map(each -> (Enum<?>) each).toList();
    this.names = constants.stream().map(each -> nameOf(type, each)).toList();
  }

  public List<Enum<?>> constants() {
    return constants;
  }

  /// {@return the names of the constants, in the order of their declaration}
  public List<String> names() {
    return names;
  }

  private static String nameOf(Class<?> type, Enum<?> constant) {
    try {
      return TypeNormalizer.name(type.getField(constant.name()), constant.name());
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  @SuppressWarnings("EnumOrdinal") // the declaration order is the order on the wire
  public void write(Object value, WriteContext to) {
    Enum<?> constant = (Enum<?>) value;
    if (constant.getDeclaringClass() != type) {
      throw new ClassCastException(value.getClass().getName() + " is no " + name);
    }
    to.checkConstant(this, constant.ordinal());
    to.out.varint(constant.ordinal());
  }

  @Override
  public TypeDescriptor descriptor() {
    return new TypeDescriptor.OfEnum(name, names);
  }
}
