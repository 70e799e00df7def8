package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ClassInitializerTest {

  @Test
  void listNamesEachClassOfCoreThatHasStaticInitializer() {
    var core = LocalSystem.class.getProtectionDomain().getCodeSource().getLocation();
    Set<String> found =
        new ClassFileImporter()
            .importUrl(core).stream()
                .filter(each -> each.getStaticInitializer().isPresent())
                .map(JavaClass::getName)
                .map(name -> name.substring(ClassInitializer.PACKAGE.length()))
                .collect(Collectors.toCollection(TreeSet::new));

    assertEquals(
        found, ClassInitializer.CLASSES.lines().collect(Collectors.toCollection(TreeSet::new)));
  }
}
