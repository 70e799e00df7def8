package dev.talma.codec.format.types;

import dev.talma.plumbing.Values;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Finds out from the class file of a record which components get the parameters of a constructor.
/// Reflection knows only the types of the parameters, so it cannot tell `(owner, balance)` from
/// `(owner, overdraft)`.
///
/// This class follows the parameters through the code to the call `this(…)`. It understands only
/// code without branches. For other code, it compares the names in the debug information.
final class ConstructorAnalyzer {
  /// On the operand stack: a value that is not an unchanged parameter.
  private static final int OTHER = -1;

  private static final Set<Opcode> UNARY =
      Set.of(Opcode.INEG, Opcode.LNEG, Opcode.FNEG, Opcode.DNEG, Opcode.ARRAYLENGTH);

  /// For each constructor and its suggested places: the places that it takes, and whether they are a
  /// guess.
  private static final ClassMemo<List<?>, Optional<Map.Entry<List<Integer>, Boolean>>> FINDINGS =
      new ClassMemo<>();

  /// The components that a constructor takes.
  ///
  /// @param places for each parameter the index of its component
  /// @param isGuess whether the class file neither confirms nor refutes the places
  record Finding(List<Integer> places, boolean isGuess) {}

  private final ClassModel model;
  private final RecordComponent[] components;
  private final MethodTypeDesc canonical;

  private ConstructorAnalyzer(ClassModel model, RecordComponent[] components) {
    this.model = model;
    this.components = components;
    this.canonical =
        descriptor(
            Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
  }

  /// {@return the components that a constructor takes; empty if it does not take them in order}
  ///
  /// @param places for each parameter the index of the component that its type suggests
  static Optional<Finding> check(Constructor<?> constructor, List<Integer> places) {
    return FINDINGS
        .get(
            constructor.getDeclaringClass(),
            List.of(constructor, places),
            () -> read(constructor, places).map(it -> Map.entry(it.places(), it.isGuess())))
        .map(it -> new Finding(it.getKey(), it.getValue()));
  }

  private static Optional<Finding> read(Constructor<?> constructor, List<Integer> places) {
    Class<?> type = constructor.getDeclaringClass();
    Optional<Finding> guess = Optional.of(new Finding(places, true));
    try {
      return classFileOf(type)
          .map(it ->
              new ConstructorAnalyzer(it, type.getRecordComponents())
                  .check(descriptor(constructor.getParameterTypes()), places))
          .orElse(guess);
    } catch (IllegalArgumentException unreadable) {
      return guess;
    }
  }

  /// {@return the class file of a class; empty if its loader has none, as for a generated class}
  static Optional<ClassModel> classFileOf(Class<?> type) {
    try (InputStream in =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return in == null ? Optional.empty() : Optional.of(ClassFile.of().parse(in.readAllBytes()));
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  /// Whether the constructor of a record may put another collection into a component than it has received,
  /// as with `prices = sorted(prices)`. A simple value does not count, as in `name = name.strip()`.
  static boolean mayReplaceComponents(Class<?> type) {
    return type.isRecord()
        && classFileOf(type)
            .map(it -> new ConstructorAnalyzer(it, type.getRecordComponents()).assignsNewValue())
            .orElse(true);
  }

  private boolean assignsNewValue() {
    List<Integer> slots = slots(canonical);
    List<String> names = Arrays.stream(components).map(RecordComponent::getName).toList();
    Instruction previous = null;
    for (CodeElement each : code(canonical)) {
      if (each instanceof Instruction next) {
        boolean isParameter =
            previous instanceof LoadInstruction load && slots.contains(load.slot());
        int place =
            switch (next) {
              case StoreInstruction it -> slots.indexOf(it.slot());
              case FieldInstruction it when it.opcode() == Opcode.PUTFIELD && !isParameter ->
                  names.indexOf(it.name().stringValue());
              default -> OTHER;
            };
        if (place >= 0 && !Values.isSimple(components[place].getType())) {
          return true;
        }
        previous = next;
      }
    }
    return false;
  }

  private Optional<Finding> check(MethodTypeDesc constructor, List<Integer> places) {
    List<Integer> parameters = IntStream.range(0, places.size()).boxed().toList();
    List<Integer> passed =
        follow(constructor, parameters, model.methods().size()).orElse(List.of());
    boolean isGuess = false;
    for (int i : parameters) {
      int place = places.get(i);
      boolean arrives = !passed.isEmpty() && passed.get(place) == i;
      if (!arrives && !hasName(constructor, i, components[place].getName())) {
        if (passed.contains(i)) {
          return actual(constructor, passed);
        }
        isGuess = true;
      }
    }
    return Optional.of(new Finding(places, isGuess));
  }

  /// {@return the components that get the parameters; empty unless each parameter goes to exactly
  /// one component of its class, in order}
  private Optional<Finding> actual(MethodTypeDesc constructor, List<Integer> passed) {
    List<Integer> places =
        IntStream.range(0, passed.size())
            .filter(place -> passed.get(place) != OTHER)
            .boxed()
            .toList();
    boolean fits =
        places.size() == constructor.parameterCount()
            && IntStream.range(0, places.size())
                .allMatch(i ->
                    passed.get(places.get(i)) == i
                        && canonical
                            .parameterType(places.get(i))
                            .equals(constructor.parameterType(i)));
    return fits ? Optional.of(new Finding(places, false)) : Optional.empty();
  }

  /// {@return the arguments that the canonical constructor gets; empty if they are not known}
  ///
  /// @param arguments for each parameter of `constructor` the index of a parameter of the first
  ///   constructor, or [#OTHER]
  /// @param calls how many more calls may follow
  private Optional<List<Integer>> follow(
      MethodTypeDesc constructor, List<Integer> arguments, int calls) {
    if (constructor.equals(canonical)) {
      return Optional.of(arguments);
    }
    List<Integer> slots = slots(constructor);
    List<Integer> stack = new ArrayList<>();
    for (CodeElement element : code(constructor)) {
      if (element instanceof LoadInstruction load) {
        int parameter = slots.indexOf(load.slot());
        stack.add(parameter < 0 ? OTHER : arguments.get(parameter));
      } else if (element instanceof InvokeInstruction call
          && call.name().equalsString(ConstantDescs.INIT_NAME)
          && call.owner().equals(model.thisClass())
          && stack.size() == call.typeSymbol().parameterCount() + 1) {
        return calls == 0
            ? Optional.empty()
            : follow(call.typeSymbol(), stack.subList(1, stack.size()), calls - 1);
      } else if (element instanceof Instruction instruction && !run(instruction, stack)) {
        break;
      }
    }
    return Optional.empty();
  }

  /// Applies an instruction to the operand stack. {@return false if the instruction is not known}
  private static boolean run(Instruction instruction, List<Integer> stack) {
    return switch (instruction) {
      case ConstantInstruction _, NewObjectInstruction _ -> replace(stack, 0, true);
      case FieldInstruction it when it.opcode() == Opcode.GETSTATIC -> replace(stack, 0, true);
      case FieldInstruction it when it.opcode() == Opcode.GETFIELD -> replace(stack, 1, true);
      case ConvertInstruction _, NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ ->
          replace(stack, 1, true);
      case OperatorInstruction it -> replace(stack, UNARY.contains(it.opcode()) ? 1 : 2, true);
      case TypeCheckInstruction it -> it.opcode() == Opcode.CHECKCAST;
      case InvokeInstruction it when keepsItsArgument(it) -> true;
      case InvokeInstruction it ->
          call(stack, it.typeSymbol(), it.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
      case InvokeDynamicInstruction it -> call(stack, it.typeSymbol(), 0);
      default -> instruction.opcode() == Opcode.DUP && stack.add(stack.getLast());
    };
  }

  /// {@return whether a call is `Objects.requireNonNull`, `List.copyOf` or the like}
  private static boolean keepsItsArgument(InvokeInstruction call) {
    return call.opcode() == Opcode.INVOKESTATIC
        && call.typeSymbol().parameterCount() == 1
        && call.owner().asInternalName().startsWith("java/util/")
        && (call.name().equalsString("requireNonNull") || call.name().equalsString("copyOf"));
  }

  private static boolean call(List<Integer> stack, MethodTypeDesc method, int receivers) {
    boolean hasResult = !method.returnType().equals(ConstantDescs.CD_void);
    return replace(stack, method.parameterCount() + receivers, hasResult);
  }

  private static boolean replace(List<Integer> stack, int operands, boolean hasResult) {
    if (operands > stack.size()) {
      return false;
    }
    stack.subList(stack.size() - operands, stack.size()).clear();
    if (hasResult) {
      stack.add(OTHER);
    }
    return true;
  }

  private boolean hasName(MethodTypeDesc constructor, int parameter, String name) {
    int slot = slots(constructor).get(parameter);
    return code(constructor).stream()
        .anyMatch(each ->
            each instanceof LocalVariable it && it.slot() == slot && it.name().equalsString(name));
  }

  private List<CodeElement> code(MethodTypeDesc constructor) {
    return model.methods().stream()
        .filter(method -> method.methodName().equalsString(ConstantDescs.INIT_NAME))
        .filter(method -> method.methodTypeSymbol().equals(constructor))
        .findFirst()
        .flatMap(MethodModel::code)
        .map(CodeModel::elementList)
        .orElse(List.of());
  }

  /// {@return for each parameter the number of its local variable}
  private static List<Integer> slots(MethodTypeDesc constructor) {
    List<Integer> slots = new ArrayList<>();
    int next = 1;
    for (int i = 0; i < constructor.parameterCount(); i++) {
      slots.add(next);
      next += TypeKind.from(constructor.parameterType(i)).slotSize();
    }
    return slots;
  }

  private static MethodTypeDesc descriptor(Class<?>[] parameters) {
    return MethodTypeDesc.ofDescriptor(
        MethodType.methodType(void.class, parameters).toMethodDescriptorString());
  }
}
