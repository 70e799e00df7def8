package dev.talma.project;

import static java.util.Map.entry;
import static java.util.stream.Collectors.toUnmodifiableMap;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The Maven modules of the project, and their compiled classes.
final class Modules {

  /// For every Maven module of the project, the other modules that it may use.
  static final Map<String, Set<String>> MAY_USE =
      Map.ofEntries(
          entry("core", Set.of()),
          entry("codec", Set.of("core")),
          entry("store", Set.of("core", "codec")),
          entry("otp", Set.of("core")),
          entry("workflow", Set.of("core", "codec")),
          entry("cron", Set.of("core")),
          entry("testkit", Set.of("core", "workflow")),
          entry("testkit.junit", Set.of("core", "testkit")),
          entry("opentelemetry", Set.of("core")),
          entry("cluster", Set.of("core", "codec")),
          entry("micrometer", Set.of("core", "cluster")),
          entry("cli", Set.of("core", "cluster", "store", "observer", "workflow")),
          entry("observer", Set.of("core", "codec", "cluster", "workflow")),
          entry(
              "spring",
              Set.of(
                  "core",
                  "codec",
                  "cluster",
                  "store",
                  "micrometer",
                  "observer",
                  "opentelemetry",
                  "workflow")),
          entry("spring.test", Set.of("core", "spring", "store", "testkit", "workflow")),
          entry("agent", Set.of("core", "codec", "spring", "workflow")),
          entry("auction", Set.of("core", "spring", "workflow")),
          entry("sample", Set.of("core", "spring", "cron", "workflow")),
          entry("examples", Set.of("core", "otp", "cluster", "store", "observer", "workflow")),
          entry(
              "benchmarks",
              Set.of(
                  "examples",
                  "core",
                  "codec",
                  "otp",
                  "cluster",
                  "store",
                  "postgres",
                  "observer",
                  "testkit",
                  "micrometer",
                  "opentelemetry",
                  "workflow")));

  /// The packages of core, below `dev.talma`.
  private static final Set<String> CORE_PACKAGES =
      Set.of(
          "admin",
          "admission",
          "durable",
          "internal",
          "jdbc",
          "observation",
          "plumbing",
          "remote",
          "routing",
          "spi",
          "streams");

  /// The folder of the whole project.
  static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  private Modules() {}

  /// {@return the Maven module to which a class belongs, according to the package of the class}
  static String moduleOf(JavaClass type) {
    String name = type.getPackageName();
    if (name.equals("dev.talma") || CORE_PACKAGES.contains(name.split("\\.")[2])) {
      return "core";
    }
    if (name.startsWith("dev.talma.testkit.junit")) {
      return "testkit.junit";
    }
    if (name.startsWith("dev.talma.spring.test")) {
      return "spring.test";
    }
    return name.split("\\.")[2];
  }

  /// {@return whether a class belongs to this project}
  static boolean isOurs(JavaClass type) {
    return type.getPackageName().equals("dev.talma")
        || type.getPackageName().startsWith("dev.talma.");
  }

  /// {@return the classes of `src/main/java` of all Maven modules, except those in `tests`, which
  /// may use internal packages, the template, which is the beginning of a user's program, and the
  /// programs of the manual, which have no package}
  static JavaClasses mainClasses() {
    return classesIn(
        folders()
            .filter(
                module -> !module.startsWith(ROOT.resolve("tests")) && !module.endsWith("template"))
            .filter(module -> !module.endsWith("kotlin") && !module.endsWith("manual"))
            .map(module -> module.resolve("target/classes")));
  }

  /// {@return the class folders of `src/test/java` of all Maven modules, and the fixtures in `tests`}
  static List<Path> testClassFolders() {
    return Stream.concat(
            folders().map(module -> module.resolve("target/test-classes")),
            Stream.of("tests/support", "tests/library")
                .map(module -> ROOT.resolve(module).resolve("target/classes")))
        .filter(Files::isDirectory)
        .toList();
  }

  private static JavaClasses classesIn(Stream<Path> folders) {
    return new ClassFileImporter().importPaths(folders.filter(Files::isDirectory).toList());
  }

  /// {@return the folders of all Maven modules}
  static Stream<Path> folders() {
    try (Stream<Path> children = Files.walk(ROOT, 2)) {
      return children
          .filter(child -> !child.equals(ROOT) && Files.exists(child.resolve("pom.xml")))
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// {@return the number of classes in each Maven module}
  static Map<String, Long> sizes(JavaClasses classes) {
    return classes.stream().collect(toUnmodifiableMap(Modules::moduleOf, _ -> 1L, Long::sum));
  }
}
