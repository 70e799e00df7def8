package dev.talma.codec.format;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The [Copier] for one record class. It makes a copy as a load does: with the constructor.
final class RecordCopier implements Copier {
  private final LocalRecord record;
  private final Class<?> type;
  private final boolean canChange;
  private final boolean hasVariables;
  private final List<Part> parts = new ArrayList<>();
  private final MethodHandle constructor;

  /// @param getter has the type (Object)Object
  private record Part(MethodHandle getter, Copier copier) {
    @Nullable Object of(Object value) {
      return JsonRecord.get(getter, value);
    }
  }

  RecordCopier(LocalRecord record, boolean canChange) {
    this.record = record;
    this.type = TypeNames.raw(record.type);
    this.canChange = canChange;
    this.hasVariables = record.hasVariables();
    this.constructor =
        record.constructors().getFirst().ofArray().asType(MethodType.genericMethodType(1));
  }

  void link(Copiers copiers) {
    for (LocalRecord.Component each : record.components()) {
      MethodHandle getter = getter(each.field()).orElse(each.accessor());
      parts.add(new Part(getter.asType(MethodType.genericMethodType(1)), copiers.of(each.type())));
    }
  }

  /// An accessor may return an immutable copy of a list that another method of the record changes.
  private Optional<MethodHandle> getter(@Nullable Field field) {
    try {
      return field != null && KotlinClass.of(type).isEmpty() && field.trySetAccessible()
          ? Optional.of(MethodHandles.lookup().unreflectGetter(field))
          : Optional.empty();
    } catch (ReflectiveOperationException _) {
      return Optional.empty();
    }
  }

  @Override
  public boolean canChange() {
    return canChange;
  }

  @Override
  public Object copyParts(Object value, @Nullable Object former, Pass pass) {
    if (!type.isInstance(value)) {
      return value;
    }
    Object known = pass.copies().get(value);
    if (known != null) {
      return known;
    }
    @Nullable Object[] arguments = new @Nullable Object[parts.size()];
    boolean isCopied = hasVariables;
    for (int i = 0; i < arguments.length; i++) {
      Part part = parts.get(i);
      Object field = part.of(value);
      arguments[i] =
          part.copier.copy(
              field, former != null && type.isInstance(former) ? part.of(former) : null, pass);
      isCopied |= arguments[i] != field;
    }
    if (!isCopied) {
      return value;
    }
    Object copy = pass.earlier().get(value);
    if (copy == null || !hasSameParts(value, copy)) {
      copy = Objects.requireNonNull(JsonRecord.get(constructor, arguments));
    }
    pass.copies().put(value, copy);
    return copy;
  }

  @Override
  public boolean hasSameParts(Object value, Object copy) {
    if (!type.isInstance(value) || !type.isInstance(copy)) {
      return false;
    }
    for (Part part : parts) { // not `equals`: a record may compare only its id
      if (!part.copier.isSame(part.of(value), part.of(copy))) {
        return false;
      }
    }
    return true;
  }
}
