package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/// Checks the project's rules for the code of tests. These rules need only the constant pools, which are
/// much faster to read than ArchUnit's model.
class TestCodeTest {
  /// The package of the tests in which actors really block. Only tests in this package may sleep.
  private static final String MAY_SLEEP = "dev/talma/actors/blocking/";

  private static final Set<String> SLEEPERS =
      Set.of("java/lang/Thread", "java/util/concurrent/TimeUnit");

  @Test
  void noTestSleeps() throws IOException {
    List<String> sleeping =
        classesWith(entry ->
            entry instanceof MemberRefEntry member
                && member.name().equalsString("sleep")
                && SLEEPERS.contains(member.owner().asInternalName()));
    assertEquals(
        List.of(),
        sleeping.stream().filter(name -> !name.startsWith(MAY_SLEEP)).toList(),
        "a test waits for what it needs: a probe, virtual time, or a bounded await");
  }

  @Test
  void noTestUsesJavaUtilDate() throws IOException {
    List<String> users =
        classesWith(entry ->
            entry instanceof Utf8Entry text
                && (text.equalsString("java/util/Date")
                    || text.stringValue().contains("Ljava/util/Date;")));
    users.remove("dev/talma/project/TestCodeTest"); // for the texts above
    assertEquals(
        List.of("dev/talma/codec/format/RefusalTest$Bad$ADate"),
        users,
        "only this example needs a Date");
  }

  private static List<String> classesWith(Predicate<PoolEntry> fits) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path folder : Modules.testClassFolders()) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
          ClassModel type = ClassFile.of().parse(file);
          if (StreamSupport.stream(type.constantPool().spliterator(), false).anyMatch(fits)) {
            found.add(type.thisClass().asInternalName());
          }
        }
      }
    }
    return found;
  }
}
