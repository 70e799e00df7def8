package dev.talma.schedules.weave;

import dev.talma.schedules.control.Points;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Loads the library and the scenarios from the class path, and weaves the calls of the scheduler
/// into them. All other classes come from the parent.
public final class WeavingClassLoader extends ClassLoader {
  /// This class only uses up stack, in a deep recursion that shares nothing.
  private static final String NOT_WOVEN = "StackReserve";

  private final Map<String, Optional<ClassModel>> models = new HashMap<>();
  private final ClassFile classFiles =
      ClassFile.of(
          ClassFile.ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.ofResourceParsing(getParent()).cached()));
  private final Points points;

  public WeavingClassLoader(Points points) {
    super(WeavingClassLoader.class.getClassLoader());
    this.points = points;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!isUnderTest(name)) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded != null ? loaded : findClass(name);
  }

  private static boolean isUnderTest(String name) {
    return name.startsWith("dev.talma.schedules.scenarios.")
        || (name.startsWith("dev.talma.") && !name.startsWith("dev.talma.schedules."));
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    ClassModel type =
        model(name.replace('.', '/')).orElseThrow(() -> new ClassNotFoundException(name));
    byte[] bytes =
        classFiles.transformClass(
            type,
            (out, element) -> {
              if (element instanceof MethodModel method && !name.contains(NOT_WOVEN)) {
                weave(type, method, out);
              } else {
                out.with(element);
              }
            });
    return defineClass(name, bytes, 0, bytes.length);
  }

  /// The method loses the flag `synchronized`, because its code enters the monitor instead.
  private void weave(ClassModel type, MethodModel method, ClassBuilder out) {
    out.withMethod(
        method.methodName(),
        method.methodType(),
        method.flags().flagsMask() & ~ClassFile.ACC_SYNCHRONIZED,
        woven -> {
          for (var part : method) {
            if (part instanceof CodeModel code) {
              woven.transformCode(code, new MethodWeaver(type, method, points, this::flagsOfField));
            } else if (!(part instanceof AccessFlags)) {
              woven.with(part);
            }
          }
        });
  }

  /// {@return the flags of a field that a class declares or inherits} A field that no superclass
  /// declares is a constant of an interface.
  private int flagsOfField(String owner, String name) {
    Optional<ClassModel> type = model(owner);
    for (FieldModel field : type.stream().flatMap(it -> it.fields().stream()).toList()) {
      if (field.fieldName().equalsString(name)) {
        return field.flags().flagsMask();
      }
    }
    return type.flatMap(ClassModel::superclass)
        .map(parent -> flagsOfField(parent.asInternalName(), name))
        .orElse(ClassFile.ACC_FINAL);
  }

  private Optional<ClassModel> model(String internalName) {
    return models.computeIfAbsent(internalName, this::parse);
  }

  private Optional<ClassModel> parse(String internalName) {
    try (InputStream in = getResourceAsStream(internalName + ".class")) {
      return in == null ? Optional.empty() : Optional.of(classFiles.parse(in.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
