package dev.talma.instruments;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/// Passes the settings of each new system through [Instruments#addTo]. It changes
/// `LocalSystem.create(name, settings)`, which creates all systems, with and without a cluster.
public final class Agent implements ClassFileTransformer {
  private static final ClassDesc SETTINGS = ClassDesc.of("dev.talma.SystemSettings");
  private static final ClassDesc INSTRUMENTS = ClassDesc.of("dev.talma.instruments.Instruments");
  private static final int SLOT_OF_SETTINGS = 1;

  private Agent() {}

  /// Installs the agent. Its argument is the file for the [Counts].
  public static void premain(String file, Instrumentation jvm) {
    jvm.addTransformer(new Agent());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> Counts.appendTo(Path.of(file))));
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    // A copy of the library in another class loader has other types than the instruments.
    if (!"dev/talma/internal/LocalSystem".equals(name) || loader != Agent.class.getClassLoader()) {
      return null;
    }
    ClassFile files = ClassFile.of();
    return files.transformClass(
        files.parse(bytes),
        ClassTransform.transformingMethodBodies(
            method -> method.methodName().equalsString("create"), new ReplaceSettings()));
  }

  private static final class ReplaceSettings implements CodeTransform {
    @Override
    public void atStart(CodeBuilder code) {
      code.aload(SLOT_OF_SETTINGS)
          .invokestatic(INSTRUMENTS, "addTo", MethodTypeDesc.of(SETTINGS, SETTINGS))
          .astore(SLOT_OF_SETTINGS);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      code.with(element);
    }
  }
}
