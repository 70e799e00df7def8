package dev.talma.internal.support;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;

/// Checks that the stack has room for a whole operation, before the operation begins. So no
/// `StackOverflowError` can end an operation in the middle, neither in Talma nor in the JDK's
/// scheduler.
///
/// At each call, the JVM checks that the frame of the called method fits on the stack. So a call of
/// a method with a 4 KB frame checks for 4 KB, in a few nanoseconds. A compiled method has a big
/// frame only if it holds hundreds of values at once. This class generates such a method at run
/// time, because the source code of the method would be too long.
///
/// See `docs/adr/0002-scheduling.md#stack-overflows-and-a-full-heap`.
public final class StackReserve {
  /// The number of values in a frame, 8 bytes each. The compilers refuse methods with many more
  /// values.
  private static final int VALUES = 500;

  private static final Probe PROBE = generate();

  /// How many more calls of [#require] count as first calls. One in 128 first calls fills its
  /// frame, because the compiler would otherwise remove the code that fills the frame. The number
  /// need not be exact.
  private static int firstCalls = 100_000;

  /// The source of the values that fill the frame.
  @SuppressWarnings("unused") // the generated method uses it
  static volatile long value;

  private StackReserve() {}

  /// The interface of the generated class.
  interface Probe {
    /// Calls itself `more` times, and then a method `last` with an equal frame. Each call fills its
    /// frame if `fill` is true.
    ///
    /// Many checks need only two frames. With the method `last`, such a check needs no recursion,
    /// and takes a third less time.
    void touch(boolean fill, int more);
  }

  /// Checks that the stack has room for 8 KB. This method is for operations that call no other
  /// operation with a check of the stack.
  public static void require() {
    require(1);
  }

  /// Checks for 8 KB, and for another 4 KB for each level above 1. An outer operation checks for
  /// more levels than the operations that it calls. So if the check of the outer operation
  /// succeeds, the inner checks succeed, too.
  ///
  /// @param levels 1 if the operation calls no other operation that checks the stack; otherwise one
  ///   level more than the called operation with the most levels
  /// @throws StackOverflowError if the stack has less room
  public static void require(int levels) {
    int left = firstCalls;
    if (left > 0) {
      firstCalls = left - 1;
    }
    PROBE.touch(left > 0 && left % 128 == 0, levels - 1);
  }

  /// The generated method calls this while it holds all its values, so the values need a frame.
  @SuppressWarnings("NonAtomicVolatileUpdate") // the value has no meaning
  static void pause() {
    value = VALUES;
  }

  private static Probe generate() {
    ClassDesc name = ClassDesc.of(StackReserve.class.getPackageName(), "GeneratedProbe");
    MethodTypeDesc touch =
        MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_boolean, ConstantDescs.CD_int);
    MethodTypeDesc last = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_boolean);
    byte[] bytes =
        ClassFile.of()
            .build(
                name,
                type ->
                    type.withInterfaceSymbols(Probe.class.describeConstable().orElseThrow())
                        .withMethodBody(
                            ConstantDescs.INIT_NAME,
                            ConstantDescs.MTD_void,
                            ClassFile.ACC_PUBLIC,
                            code ->
                                code.aload(0)
                                    .invokespecial(
                                        ConstantDescs.CD_Object,
                                        ConstantDescs.INIT_NAME,
                                        ConstantDescs.MTD_void)
                                    .return_())
                        .withMethodBody(
                            "touch",
                            touch,
                            ClassFile.ACC_PUBLIC,
                            code -> {
                              Label more = code.newLabel();
                              Label called = code.newLabel();
                              code.iload(2).ifne(more);
                              code.iload(1).invokestatic(name, "last", last).goto_(called);
                              code.labelBinding(more).aload(0).iload(1);
                              code.iload(2).iconst_1().isub().invokevirtual(name, "touch", touch);
                              fill(code.labelBinding(called), 1);
                            })
                        .withMethodBody("last", last, ClassFile.ACC_STATIC, code -> fill(code, 0)));
    try {
      Class<?> made = MethodHandles.lookup().defineHiddenClass(bytes, true).lookupClass();
      return (Probe) made.getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /// Generates the end of a method: fills the frame if the local variable `fill` is true, and
  /// returns.
  private static void fill(CodeBuilder code, int fill) {
    ClassDesc outer = StackReserve.class.describeConstable().orElseThrow();
    Label end = code.newLabel();
    code.iload(fill).ifeq(end);
    for (int i = 0; i < VALUES; i++) {
      code.getstatic(outer, "value", ConstantDescs.CD_long);
    }
    code.invokestatic(outer, "pause", ConstantDescs.MTD_void);
    for (int i = 1; i < VALUES; i++) {
      code.lxor();
    }
    // in the interpreter, the highest local variable determines the size of the frame
    code.lstore(VALUES).labelBinding(end).return_();
  }
}
