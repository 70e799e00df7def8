package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.constant.ConstantDescs;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Compares the list in [ClassInitializer] with the class files of core. A new enum needs a line
/// there, and so does a class with its first constant such as a `static final Duration`.
class ClassInitializerTest {
  private static final List<String> LISTED = ClassInitializer.CLASSES.lines().toList();
  private static final Set<String> WITH_INITIALIZER = new TreeSet<>();

  @BeforeAll
  static void readClassFiles() throws IOException, URISyntaxException {
    var core = LocalSystem.class.getProtectionDomain().getCodeSource().getLocation();
    try (Stream<Path> files = Files.walk(Path.of(core.toURI()))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        ClassModel type = ClassFile.of().parse(file);
        if (type.methods().stream()
            .anyMatch(method -> method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME))) {
          String name = type.thisClass().asInternalName().replace('/', '.');
          WITH_INITIALIZER.add(name.substring(ClassInitializer.PACKAGE.length()));
        }
      }
    }
  }

  @Test
  void listNamesEachClassOfCoreThatHasStaticInitializer() {
    assertEquals(
        List.of(),
        WITH_INITIALIZER.stream().filter(name -> !LISTED.contains(name)).toList(),
        "These classes have a static initializer. Add a line for each to ClassInitializer.CLASSES");
  }

  @Test
  void listNamesNoOtherClass() {
    assertEquals(
        List.of(),
        LISTED.stream().filter(name -> !WITH_INITIALIZER.contains(name)).toList(),
        "These classes are gone, or have no static initializer. Remove them from ClassInitializer.CLASSES");
  }
}
