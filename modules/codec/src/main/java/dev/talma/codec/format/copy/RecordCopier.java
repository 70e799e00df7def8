package dev.talma.codec.format.copy;

import dev.talma.codec.format.types.KotlinClass;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.OptionalLibraryReflection;
import dev.talma.codec.format.types.TypeNormalizer;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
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

  /// Whether a part can lead to further records that may need a copy. Only then can a graph have more
  /// paths than objects, or a cycle.
  private final boolean hasRecords;

  /// @param getter has the type (Object)Object
  private record Part(MethodHandle getter, Copier copier) {
    @Nullable Object of(Object value) {
      return OptionalLibraryReflection.get(getter, value);
    }

    /// {@return how many more elements the copy has in this part}
    int growth(Object value, Object copy) {
      return copier.canChange() ? size(of(copy)) - size(of(value)) : 0;
    }
  }

  RecordCopier(LocalRecord record, boolean canChange) {
    this.record = record;
    this.type = TypeNormalizer.raw(record.type);
    this.canChange = canChange;
    this.isKotlin = !type.isRecord() && KotlinClass.of(type).isPresent();
    this.hasVariables = record.hasVariables();
    this.hasRecords =
        record.components().stream().anyMatch(it -> Copiers.hasMutableRecords(it.type()));
    this.constructor =
        record.constructors().getFirst().ofArray().asType(MethodType.genericMethodType(1));
  }

  void link(Copiers copiers) {
    for (LocalRecord.Component each : record.components()) {
      parts.add(
          new Part(
              getter(each), copiers.of(each.type(), type.getSimpleName() + "." + each.name())));
    }
  }

  /// An accessor may return an immutable copy of a list that another method of the record changes.
  static MethodHandle getter(LocalRecord.Component component) {
    Field field = component.field();
    MethodHandle getter;
    try {
      getter =
          field != null
                  && KotlinClass.of(field.getDeclaringClass()).isEmpty()
                  && field.trySetAccessible()
              ? MethodHandles.lookup().unreflectGetter(field)
              : component.accessor();
    } catch (ReflectiveOperationException _) {
      getter = component.accessor();
    }
    return getter.asType(MethodType.genericMethodType(1));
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
    UncopiedRecord undone = pass.undone().isEmpty() ? null : pass.undone().get(value);
    if (undone != null) { // the constructor adds once more, as at a load
      Arrays.setAll(arguments, i -> parts.get(i).copier.copy(undone.parts.get(i), null, pass));
      return Objects.requireNonNull(OptionalLibraryReflection.get(constructor, arguments));
    }
    Boolean isImmutable = hasRecords ? pass.searched().putIfAbsent(value, false) : null;
    if (isImmutable != null) {
      if (!isImmutable) {
        throw new IllegalArgumentException("A " + type.getSimpleName() + " contains itself");
      }
      return value;
    }
    boolean isCopied = hasVariables;
    if (hasVariables) {
      pass.meets(value);
    }
    for (int i = 0; i < arguments.length; i++) {
      Part part = parts.get(i);
      Object field = part.of(value);
      arguments[i] =
          part.copier.copy(
              field, former != null && type.isInstance(former) ? part.of(former) : null, pass);
      isCopied |= arguments[i] != field;
    }
    if (hasRecords) {
      Boolean _ = isCopied ? pass.searched().remove(value) : pass.searched().put(value, true);
    }
    if (!isCopied) {
      return value;
    }
    Object copy = pass.earlier().get(value);
    if (copy == null || !hasSameParts(value, copy)) {
      copy = Objects.requireNonNull(OptionalLibraryReflection.get(constructor, arguments));
      if (!keepSizes(value, copy, pass)) {
        return value;
      }
    }
    pass.copies().put(value, copy);
    return copy;
  }

  /// Each copy runs the constructor again, so a list to which it adds would keep growing. The copy
  /// of a record gets the elements of its original back. A Kotlin class is refused.
  ///
  /// @return false if the list is immutable, so that no true copy can be made
  private boolean keepSizes(Object value, Object copy, Pass pass) {
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      int growth = part.growth(value, copy);
      if (isKotlin && growth != 0) {
        throw new IllegalArgumentException(
            "The init block of %s changes its property %s, and would do so again at each load. Move the change to a default value or a factory function"
                .formatted(type.getName(), record.components().get(i).name()));
      }
      if (growth > 0 && growsAgain(part, copy)) {
        refill(part.of(copy), part.copier.copy(part.of(value), null, pass));
        if (part.growth(value, copy) > 0) {
          List<@Nullable Object> content = new ArrayList<>();
          parts.forEach(it -> content.add(it.copier.copy(it.of(value), null, new Pass())));
          pass.uncopied()
              .put(
                  value,
                  new UncopiedRecord(this, value, record.components().get(i).name(), content));
          return false;
        }
      }
    }
    return true;
  }

  /// False for a constructor that only fills in defaults, which other objects may share.
  private boolean growsAgain(Part part, Object copy) {
    @Nullable Object[] arguments =
        parts.stream().map(it -> it.copier.copy(it.of(copy), null, new Pass())).toArray();
    return part.growth(
            copy, Objects.requireNonNull(OptionalLibraryReflection.get(constructor, arguments)))
        > 0;
  }

  @SuppressWarnings("unchecked") // both are values of the same component
  private static void refill(@Nullable Object container, @Nullable Object content) {
    try {
      if (container instanceof Collection<?> all && content instanceof Collection<?> elements) {
        all.clear();
        ((Collection<@Nullable Object>) all).addAll(elements);
      } else if (container instanceof Map<?, ?> all && content instanceof Map<?, ?> entries) {
        all.clear();
        ((Map<@Nullable Object, @Nullable Object>) all).putAll(entries);
      }
    } catch (UnsupportedOperationException _) {
      // it keeps its size, which the caller refuses
    }
  }

  private static int size(@Nullable Object part) {
    return switch (part) {
      case Collection<?> all -> all.size();
      case Map<?, ?> all -> all.size();
      case null, default -> 0;
    };
  }

  /// Whether the components of a record have this content.
  boolean hasParts(Object value, List<@Nullable Object> content) {
    return IntStream.range(0, parts.size())
        .allMatch(i -> parts.get(i).copier.isSame(parts.get(i).of(value), content.get(i)));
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
