package dev.talma.codec.format.types;

import dev.talma.plumbing.Values;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the getters that cache a result in a field, so that [CheckedBeanWriter] calls them only on a copy.
///
/// Suppose that `getTotal()` keeps its first result. If the write after a cart's first item called that
/// getter, the total would stay that of one item. A cache has a holder such as Lombok's cell, or computes
/// its result from other fields, and not from the clock. Each other getter runs on the bean, because it
/// creates data: a reader must see the booking date of today, and not that of the read.
final class LazyGetters {
  private static final ClassMemo<Class<?>, Map<Method, List<Field>>> FOUND = new ClassMemo<>();
  private static final Pattern CLOCK =
      Pattern.compile(
          "java/(time/\\w+\\.now|lang/System\\.currentTimeMillis|util/Calendar\\.getInstance|util/Date\\.<init>\\(\\))");

  private LazyGetters() {}

  /// {@return the lazy getters that a class declares, each with the fields that it fills}
  static Map<Method, List<Field>> declaredBy(Class<?> type) {
    return JacksonBridge.isBean(type) && !type.isRecord()
        ? FOUND.get(type, type, () -> find(type))
        : Map.of();
  }

  /// {@return the fields that the declared and inherited getters of a class fill}
  static List<Field> fieldsOf(Class<?> type) {
    return OptionalLibraryReflection.lineage(type)
        .flatMap(it -> declaredBy(it).values().stream())
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /// Whether a field is the cell in which Lombok's `@Getter(lazy = true)` keeps its result.
  static boolean isCell(Field field) {
    return field.getGenericType() instanceof ParameterizedType cell
        && cell.getRawType() == AtomicReference.class
        && cell.getActualTypeArguments()[0] == Object.class
        && OptionalLibraryReflection.getter(field)
            .filter(it -> it.getReturnType() != AtomicReference.class)
            .isPresent();
  }

  private static Map<Method, List<Field>> find(Class<?> type) {
    List<Field> fields = OptionalLibraryReflection.instanceFields(type).toList();
    List<ClassModel> code =
        OptionalLibraryReflection.lineage(type)
            .filter(JacksonBridge::isBean)
            .flatMap(it -> ConstructorAnalyzer.classFileOf(it).stream())
            .toList();
    Map<Method, List<Field>> all = new HashMap<>();
    for (Method each : type.getDeclaredMethods()) {
      if (isGetter(each)) {
        List<CodeElement> run = new ArrayList<>();
        methods(code, each.getName())
            .filter(it -> it.methodTypeSymbol().parameterCount() == 0)
            .forEach(it -> collect(code, it, run, new HashSet<>()));
        List<Field> filled =
            fields.stream()
                .filter(it -> uses(run, Opcode.PUTFIELD, it) || isHolderOf(each, it))
                .filter(Field::trySetAccessible)
                .toList();
        boolean isCache =
            filled.stream().anyMatch(it -> isHolderOf(each, it))
                || (fields.stream().anyMatch(it -> isInput(it, each, run))
                    && run.stream().noneMatch(LazyGetters::readsClock));
        if (!filled.isEmpty() && isCache && BeanMixIns.canHide(each)) {
          all.put(each, filled);
        }
      }
    }
    // The result of a getter cannot become outdated if nothing else can change.
    boolean canChange =
        fields.stream()
            .filter(it -> !isCell(it))
            .anyMatch(it ->
                !Values.isSimple(it.getType())
                    || (!Modifier.isFinal(it.getModifiers())
                        && all.values().stream().noneMatch(filled -> filled.contains(it))));
    return canChange || !Modifier.isFinal(type.getModifiers()) ? Map.copyOf(all) : Map.of();
  }

  /// Whether a getter computes its result from a field. Another getter may fill that field on the way.
  private static boolean isInput(Field field, Method getter, List<CodeElement> run) {
    return uses(run, Opcode.GETFIELD, field)
        && !Modifier.isTransient(field.getModifiers())
        && !OptionalLibraryReflection.isGetter(getter, field)
        && (!uses(run, Opcode.PUTFIELD, field)
            || OptionalLibraryReflection.getter(field).isPresent());
  }

  private static boolean uses(List<CodeElement> run, Opcode access, Field field) {
    return run.stream()
        .anyMatch(each ->
            each instanceof FieldInstruction it
                && it.opcode() == access
                && it.name().equalsString(field.getName()));
  }

  /// Two copies get the same date, so no comparison shows that a result depends on the clock.
  private static boolean readsClock(CodeElement element) {
    return element instanceof InvokeInstruction call
        && CLOCK
            .matcher(call.owner().asInternalName() + "." + call.name() + call.type())
            .lookingAt();
  }

  private static boolean isGetter(Method method) {
    return method.getParameterCount() == 0
        && Modifier.isPublic(method.getModifiers())
        && !Modifier.isStatic(method.getModifiers())
        && !method.isSynthetic()
        && (method.getName().startsWith("get") || method.getName().startsWith("is"));
  }

  /// Whether a field has an object that keeps the result of a getter: Lombok's cell, a memoizing
  /// `Supplier`, or Kotlin's `by lazy`.
  private static boolean isHolderOf(Method getter, Field field) {
    if (field.getType().getName().equals("kotlin.Lazy")) {
      return field
          .getName()
          .equalsIgnoreCase(getter.getName().replaceFirst("^get", "") + "$delegate");
    }
    return OptionalLibraryReflection.isGetter(getter, field)
        && getter.getReturnType() != field.getType()
        && (isCell(field) || Supplier.class.isAssignableFrom(field.getType()));
  }

  private static Stream<MethodModel> methods(List<ClassModel> code, String name) {
    return code.stream()
        .flatMap(it -> it.methods().stream())
        .filter(it -> it.methodName().equalsString(name));
  }

  /// Follows the calls of the class's own methods, as in `if (total == null) recalculate()`.
  private static void collect(
      List<ClassModel> code, MethodModel method, List<CodeElement> run, Set<MethodModel> seen) {
    if (!seen.add(method)) {
      return;
    }
    for (var each : method.code().map(it -> it.elementList()).orElse(List.of())) {
      run.add(each);
      if (each instanceof InvokeInstruction call
          && !call.name().equalsString("<init>")
          && code.stream().anyMatch(it -> it.thisClass().equals(call.owner()))) {
        methods(code, call.name().stringValue())
            .filter(it -> it.methodTypeSymbol().equals(call.typeSymbol()))
            .forEach(it -> collect(code, it, run, seen));
      }
    }
  }
}
