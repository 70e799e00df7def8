package dev.talma.patterns;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.talma.Stash;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that [Stash] and [Router] use only the public API. If [Stash] and [Router] needed
/// internal classes, users could not build similar tools.
@Tag("gate")
class PrimitivesSufficeTest {
  private static final List<String> PATTERNS =
      List.of(
          "Stash",
          "routing.Router",
          "routing.RouterHandler",
          "routing.Routing",
          "routing.RouteeSelector",
          "routing.RoundRobinSelector",
          "routing.LeastLoadedSelector",
          "routing.ConsistentHashSelector",
          "routing.HashRing");

  @Test
  void stashAndRouterUseNoInternalClasses() {
    JavaClasses classes =
        new ClassFileImporter()
            .withImportOption(location ->
                PATTERNS.stream().anyMatch(name -> isOf(location.asURI().toString(), name)))
            .importPackages(Stash.class.getPackageName());
    for (String name : PATTERNS) {
      assertTrue(classes.contain("dev.talma." + name), name + " was not found");
    }
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.talma.internal..")
        .check(classes);
  }

  private static boolean isOf(String location, String name) {
    String path = "/dev/talma/" + name.replace('.', '/');
    return location.endsWith(path + ".class") || location.contains(path + "$");
  }
}
