package dev.talma.codec.format.types;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A sealed type that this node can send or store.
public final class LocalUnion extends LocalTypeDescriptor {
  private final Map<Class<?>, LocalTypeDescriptor> members = new HashMap<>();
  private List<LocalTypeDescriptor> inOrder = List.of();

  LocalUnion(int number, String name, Type type) {
    super(number, name, type);
  }

  void link(List<LocalTypeDescriptor> descriptors) {
    inOrder = List.copyOf(descriptors);
    for (LocalTypeDescriptor each : descriptors) {
      members.put(TypeNormalizer.raw(each.type), each);
    }
  }

  public List<LocalTypeDescriptor> members() {
    return inOrder;
  }

  boolean holds(LocalTypeDescriptor descriptor) {
    return inOrder.contains(descriptor);
  }

  /// {@return the record or the enum of a value}
  public LocalTypeDescriptor memberOf(Object value) {
    Class<?> type = value instanceof Enum<?> it ? it.getDeclaringClass() : value.getClass();
    LocalTypeDescriptor member = members.get(type);
    if (member == null) {
      throw new ClassCastException(type.getName() + " is no part of " + name);
    }
    return member;
  }

  @Override
  public void write(Object value, WriteContext to) {
    LocalTypeDescriptor member = memberOf(value);
    to.check(member);
    to.out.varint(member.number);
    member.write(value, to);
  }

  @Override
  public TypeDescriptor descriptor() {
    return new TypeDescriptor.OfUnion(name, inOrder.stream().map(each -> each.number).toList());
  }
}
