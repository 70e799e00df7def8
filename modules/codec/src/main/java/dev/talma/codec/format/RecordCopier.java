package dev.talma.codec.format;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The [Copier] for one record class. It makes a copy as a load does: with the constructor.
final class RecordCopier implements Copier {
  private final LocalRecord record;
  private final Class<?> type;
  private final boolean canChange;
  private final boolean hasVariables;
  private final boolean isKotlin;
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
    this.isKotlin = !type.isRecord() && KotlinClass.of(type).isPresent();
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
      if (isKotlin) {
        requireSameSizes(value, copy);
      }
    }
    pass.copies().put(value, copy);
    return copy;
  }

  /// Each copy and each load runs `init` again, so a list to which it adds would keep growing.
  private void requireSameSizes(Object value, Object copy) {
    for (int i = 0; i < parts.size(); i++) {
      if (size(parts.get(i).of(value)) != size(parts.get(i).of(copy))) {
        throw new IllegalArgumentException(
            "The init block of %s changes its property %s, and would do so again at each load. Move the change to a default value or a factory function"
                .formatted(type.getName(), record.components().get(i).name()));
      }
    }
  }

  private static int size(@Nullable Object part) {
    return switch (part) {
      case Collection<?> all -> all.size();
      case Map<?, ?> all -> all.size();
      case null, default -> 0;
    };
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
