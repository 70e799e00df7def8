package dev.talma.schedules.weave;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;
import static java.util.Map.entry;

import dev.talma.schedules.control.Hooks;
import dev.talma.schedules.control.Point;
import dev.talma.schedules.control.Points;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Map;
import java.util.function.ToIntBiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Rewrites one method. It puts a [Point] before each action that another thread can see, and
/// replaces monitors, clocks, random numbers and platform threads with [Hooks].
final class MethodWeaver implements CodeTransform {
  private static final ClassDesc HOOKS = ClassDesc.of(Hooks.class.getName());
  private static final ClassDesc THREAD = ClassDesc.of("java.lang.Thread");
  private static final ClassDesc RANDOM = ClassDesc.of("java.util.Random");
  private static final MethodTypeDesc OF_OBJECT = MethodTypeDesc.of(CD_void, CD_Object);
  private static final String SHARED_THREAD = "dev/talma/internal/support/SharedThread";

  /// The calls that a hook replaces, with the name of that hook.
  private static final Map<String, String> REPLACEMENTS =
      Map.ofEntries(
          entry("System.nanoTime", "nanoTime"),
          entry("System.currentTimeMillis", "currentTimeMillis"),
          entry("Thread.yield", "spin"),
          entry("Thread.onSpinWait", "spin"),
          entry("Thread.isVirtual", "isVirtual"),
          entry("Thread.getState", "getState"),
          entry("Object.notify", "notifyOneWaiter"),
          entry("Object.notifyAll", "notifyAllWaiters"),
          entry("TimeUnit.timedWait", "timedWait"),
          entry("SharedThread.isCurrent", "isOnSharedThread"),
          entry("CompletableFuture.delayedExecutor", "delayedExecutor"),
          entry("CompletableFuture.orTimeout", "orTimeout"),
          entry("CompletableFuture.completeOnTimeout", "completeOnTimeout"));

  private static final Pattern SYNCHRONISING_CALL =
      Pattern.compile(
          "java/util/concurrent/(?!TimeUnit).*\\.\\w+|java/lang/invoke/VarHandle\\.\\w+"
              + "|java/lang/Thread\\.(start.*|interrupt.*|isInterrupted|isAlive|join|sleep)");
  private static final Pattern COLLECTION_CALL =
      Pattern.compile("java/util/\\w*(Map|Set|List|Queue|Deque|Collection|Iterator)\\.(?!of$)\\w+");

  private final ClassModel type;
  private final MethodModel method;
  private final Points points;
  private final ToIntBiFunction<String, String> flagsOfField;
  private final String typeName;
  private final boolean isClassInitializer;
  private int line;

  /// Where the code of a synchronized method holds its monitor; null in other methods.
  private @Nullable Label startOfMonitor;

  /// True between a dropped `new` and its `dup`.
  private boolean dropsNextDup;

  MethodWeaver(
      ClassModel type,
      MethodModel method,
      Points points,
      ToIntBiFunction<String, String> flagsOfField) {
    this.type = type;
    this.method = method;
    this.points = points;
    this.flagsOfField = flagsOfField;
    typeName = type.thisClass().asInternalName().replace('/', '.');
    isClassInitializer = method.methodName().equalsString("<clinit>");
  }

  @Override
  public void atStart(CodeBuilder out) {
    if (isClassInitializer) {
      out.invokestatic(HOOKS, "beginClassInitializer", MTD_void);
    } else if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
      addPoint(out, "synchronized", true);
      callWithOwnMonitor(out, "enterMonitor");
      startOfMonitor = out.newBoundLabel();
    }
  }

  @Override
  public void atEnd(CodeBuilder out) {
    Label start = startOfMonitor;
    if (start != null) {
      Label handler = out.newBoundLabel();
      callWithOwnMonitor(out, "exitMonitor");
      out.athrow().exceptionCatchAll(start, handler, handler);
    }
  }

  @Override
  public void accept(CodeBuilder out, CodeElement element) {
    switch (element) {
      case LineNumber number -> {
        line = number.line();
        out.with(element);
      }
      case ReturnInstruction _ when isClassInitializer ->
          out.invokestatic(HOOKS, "endClassInitializer", MTD_void).with(element);
      case ReturnInstruction _ when startOfMonitor != null -> {
        callWithOwnMonitor(out, "exitMonitor");
        out.with(element);
      }
      case NewObjectInstruction it when it.className().name().equalsString(SHARED_THREAD) ->
          dropsNextDup = true;
      case StackInstruction _ when dropsNextDup -> dropsNextDup = false;
      case MonitorInstruction it when it.opcode() == Opcode.MONITORENTER -> {
        addPoint(out, "synchronized", true);
        out.invokestatic(HOOKS, "enterMonitor", OF_OBJECT);
      }
      case MonitorInstruction _ -> out.invokestatic(HOOKS, "exitMonitor", OF_OBJECT);
      case FieldInstruction access -> weaveAccess(out, access);
      case InvokeInstruction call -> weaveCall(out, call);
      default -> out.with(element);
    }
  }

  private void weaveAccess(CodeBuilder out, FieldInstruction access) {
    String name = access.name().stringValue();
    int flags = flagsOfField.applyAsInt(access.owner().asInternalName(), name);
    boolean reads = access.opcode() == Opcode.GETFIELD || access.opcode() == Opcode.GETSTATIC;
    String action = (reads ? "reads " : "writes ") + name;
    if ((flags & ClassFile.ACC_VOLATILE) != 0) {
      addPoint(out, action, true);
    } else if ((flags & ClassFile.ACC_FINAL) == 0 && !method.methodName().equalsString("<init>")) {
      addPoint(out, action, false);
    }
    out.with(access);
  }

  private void weaveCall(CodeBuilder out, InvokeInstruction call) {
    String name = call.name().stringValue();
    String fullName = call.owner().asInternalName() + "." + name;
    String shortName = fullName.substring(fullName.lastIndexOf('/') + 1);
    MethodTypeDesc signature = call.typeSymbol();
    String hook = REPLACEMENTS.get(shortName);
    if (hook != null) {
      if (shortName.startsWith("Thread.")) {
        addPoint(out, shortName, true);
      }
      boolean isStatic = call.opcode() == Opcode.INVOKESTATIC;
      out.invokestatic(
          HOOKS,
          hook,
          isStatic ? signature : signature.insertParameterTypes(0, call.owner().asSymbol()));
    } else if (shortName.equals("SharedThread.<init>")) {
      out.invokestatic(HOOKS, "newSharedThread", signature.changeReturnType(THREAD));
    } else if (shortName.equals("SharedThread.start")) {
      out.invokevirtual(THREAD, name, signature);
    } else if (shortName.equals("ThreadLocalRandom.current")) {
      out.invokestatic(HOOKS, "random", MethodTypeDesc.of(RANDOM));
    } else if (shortName.startsWith("ThreadLocalRandom.")) {
      out.invokevirtual(RANDOM, name, signature);
    } else if (shortName.matches("(Reentrant)?Lock\\.(lock|lockInterruptibly)")) {
      addPoint(out, shortName, true);
      out.dup().with(call).ldc(typeName);
      out.invokestatic(HOOKS, "lockAcquired", MethodTypeDesc.of(CD_void, CD_Object, CD_String));
    } else if (shortName.matches("(Reentrant)?Lock\\.unlock")) {
      addPoint(out, shortName, true);
      out.dup().with(call).invokestatic(HOOKS, "lockReleased", OF_OBJECT);
    } else {
      if (SYNCHRONISING_CALL.matcher(fullName).matches()) {
        addPoint(out, shortName, true);
      } else if (COLLECTION_CALL.matcher(fullName).matches()) {
        addPoint(out, shortName, false);
      }
      out.with(call);
    }
  }

  private void addPoint(CodeBuilder out, String action, boolean synchronises) {
    if (!isClassInitializer) {
      String place = method.methodName().stringValue() + (line == 0 ? "" : ":" + line);
      out.loadConstant(points.register(new Point(typeName, place + " " + action, synchronises)));
      out.invokestatic(
          HOOKS, synchronises ? "pass" : "passPlainPoint", MethodTypeDesc.of(CD_void, CD_int));
    }
  }

  private void callWithOwnMonitor(CodeBuilder out, String hook) {
    if (method.flags().has(AccessFlag.STATIC)) {
      out.ldc(type.thisClass().asSymbol());
    } else {
      out.aload(0);
    }
    out.invokestatic(HOOKS, hook, OF_OBJECT);
  }
}
