package dev.talma.schedules.weave;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.util.Objects.requireNonNull;

import dev.talma.schedules.jdk.JdkSeam;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Writes copies of the JDK classes whose clock or monitors the scheduler has to own, for the option
/// `--patch-module`. The copies call [JdkSeam].
public final class JdkPatch {
  /// The patch relies on private details of this version of the JDK.
  private static final int SUPPORTED_JDK = 25;

  private static final ClassDesc SEAM = ClassDesc.of(JdkSeam.class.getName());
  private static final String TIMED_PARK = "DelayedTaskSchedulers.schedule";
  private static final Pattern CLASSES =
      Pattern.compile(
          "java/(lang/VirtualThread|time/Clock.*|util/Collections\\$Synchronized.*"
              + "|util/concurrent/(?!ForkJoin|DelayScheduler|ThreadLocalRandom).*)\\.class");
  private static final Pattern REDIRECTED_CALLS =
      Pattern.compile(
          ".*[/$](System.nanoTime|System.currentTimeMillis|VM.getNanoTimeAdjustment|"
              + TIMED_PARK
              + ")");

  private JdkPatch() {}

  /// {@return why the current JDK cannot be patched; empty if it can}
  public static Optional<String> obstacle() throws IOException {
    Runtime.Version version = Runtime.version();
    if (version.feature() != SUPPORTED_JDK) {
      return Optional.of(
          "the controlled scheduler can patch only JDK " + SUPPORTED_JDK + ", not " + version);
    }
    ClassModel threads = ClassFile.of().parse(javaBase().resolve("java/lang/VirtualThread.class"));
    return code(threads).anyMatch(element -> callee(element).endsWith(TIMED_PARK))
        ? Optional.empty()
        : Optional.of("the controlled scheduler cannot patch the timed parks of JDK " + version);
  }

  /// Writes the patch into a folder.
  ///
  /// @return the options with which a JVM uses the patch
  public static List<String> writeTo(Path folder) throws IOException {
    Path base = javaBase();
    try (Stream<Path> files = Files.walk(base.resolve("java"))) {
      for (Path file : files.toList()) {
        if (CLASSES.matcher(base.relativize(file).toString()).matches()) {
          patch(ClassFile.of().parse(file), folder);
        }
      }
    }
    for (Class<?> type : List.of(JdkSeam.class, JdkSeam.Control.class)) {
      write(read(type), readingTheCarrier(), folder);
    }
    return List.of(
        "--patch-module=java.base=" + folder,
        "--add-exports=java.base/" + JdkSeam.class.getPackageName() + "=ALL-UNNAMED",
        "--add-opens=java.base/java.lang=ALL-UNNAMED");
  }

  private static void patch(ClassModel type, Path folder) throws IOException {
    // The monitors of a virtual thread itself guard the switch to and from its carrier.
    boolean reportsMonitors = type.thisClass().asInternalName().startsWith("java/util/");
    if (code(type).anyMatch(it -> isRedirected(it) || (reportsMonitors && isMonitor(it)))) {
      write(
          type,
          ClassTransform.transformingMethodBodies(
              (out, element) -> redirect(out, element, reportsMonitors)),
          folder);
    }
  }

  private static void redirect(CodeBuilder out, CodeElement element, boolean reportsMonitors) {
    if (element instanceof InvokeInstruction call && isRedirected(call)) {
      out.invokestatic(SEAM, call.name().stringValue(), call.typeSymbol());
    } else if (element instanceof MonitorInstruction monitor && reportsMonitors) {
      String hook = monitor.opcode() == Opcode.MONITORENTER ? "enterMonitor" : "exitMonitor";
      out.dup().invokestatic(SEAM, hook, MethodTypeDesc.of(CD_void, CD_Object)).with(element);
    } else {
      out.with(element);
    }
  }

  /// Gives `JdkSeam.currentCarrier` the body that javac would reject outside of `java.base`.
  private static ClassTransform readingTheCarrier() {
    ClassDesc secrets = ClassDesc.of("jdk.internal.access.SharedSecrets");
    ClassDesc access = ClassDesc.of("jdk.internal.access.JavaLangAccess");
    return (out, element) -> {
      if (element instanceof MethodModel it && it.methodName().equalsString("currentCarrier")) {
        out.withMethodBody(
            it.methodName(),
            it.methodType(),
            it.flags().flagsMask(),
            code ->
                code.invokestatic(secrets, "getJavaLangAccess", MethodTypeDesc.of(access))
                    .invokeinterface(access, "currentCarrierThread", it.methodTypeSymbol())
                    .areturn());
      } else {
        out.with(element);
      }
    };
  }

  private static boolean isMonitor(CodeElement element) {
    return element instanceof MonitorInstruction;
  }

  private static boolean isRedirected(CodeElement element) {
    return REDIRECTED_CALLS.matcher(callee(element)).matches();
  }

  private static String callee(CodeElement element) {
    return element instanceof InvokeInstruction call
        ? call.owner().asInternalName() + "." + call.name().stringValue()
        : "";
  }

  private static Stream<CodeElement> code(ClassModel type) {
    return type.methods().stream()
        .flatMap(method -> method.code().stream())
        .flatMap(code -> code.elementStream());
  }

  private static ClassModel read(Class<?> type) throws IOException {
    String resource = "/" + type.getName().replace('.', '/') + ".class";
    try (InputStream in = requireNonNull(type.getResourceAsStream(resource))) {
      return ClassFile.of().parse(in.readAllBytes());
    }
  }

  private static void write(ClassModel type, ClassTransform change, Path folder)
      throws IOException {
    Path file = folder.resolve(type.thisClass().asInternalName() + ".class");
    Files.createDirectories(file.getParent());
    Files.write(file, ClassFile.of().transformClass(type, change));
  }

  private static Path javaBase() {
    return FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
  }
}
