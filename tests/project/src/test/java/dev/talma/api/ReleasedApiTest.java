package dev.talma.api;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the API of each published module with its listings in
/// `src/test/resources/released-api`, which has a folder for each release. No listing ever changes:
/// `docs/contributors/releasing.md` has the command that adds a folder.
class ReleasedApiTest {
  private static final Path LISTINGS = Path.of("src/test/resources/released-api");
  private static final Path PUBLISHED = Path.of("../../modules");

  /// The listings of releases 1 to 7, which precede the rule that each new method has a default.
  private static final Set<String> BEFORE_DEFAULTS =
      Set.of("70cd0120", "95c412dd", "a6cd283a", "3fb49833", "6e0b0a57", "14a63511", "971fe1ac");

  /// The interfaces that have received abstract methods up to release 8.
  private static final Set<String> EXEMPT_BEFORE_DEFAULTS =
      Set.of(
          "dev.talma.ActorOwner",
          "dev.talma.ActorRef",
          "dev.talma.ActorScope",
          "dev.talma.ActorSystem",
          "dev.talma.Context",
          "dev.talma.Mailbox",
          "dev.talma.ReplyTo",
          "dev.talma.cluster.Cluster",
          "dev.talma.cluster.Lease",
          "dev.talma.durable.Journal",
          "dev.talma.durable.ParkedWork",
          "dev.talma.durable.Storage",
          "dev.talma.durable.Transactions",
          "dev.talma.observation.LoadRecording",
          "dev.talma.observation.Problems",
          "dev.talma.plumbing.BehaviourContext",
          "dev.talma.workflow.Workflow");

  @TempDir Path folder;

  static List<Path> listings() throws IOException {
    try (Stream<Path> files = Files.walk(LISTINGS)) {
      return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    }
  }

  private static String moduleOf(Path listing) {
    return listing.getFileName().toString().replace(".txt", "");
  }

  private static Set<String> exemptionsOf(Path listing) {
    String release = listing.getParent().getFileName().toString();
    return BEFORE_DEFAULTS.contains(release) ? EXEMPT_BEFORE_DEFAULTS : Set.of();
  }

  @ParameterizedTest
  @MethodSource("listings")
  void moduleKeepsItsReleasedApi(Path listing) throws IOException {
    List<String> breaks =
        breaks(
            Files.readAllLines(listing),
            ApiListing.ofModule(PUBLISHED.resolve(moduleOf(listing))),
            exemptionsOf(listing));
    assertTrue(
        breaks.isEmpty(),
        () ->
            "These changes break programs that use %s:\n%s"
                .formatted(LISTINGS.relativize(listing), String.join("\n", breaks)));
  }

  @Test
  void eachPublishedModuleWithAnApiHasAListing() throws IOException {
    Set<String> withApi = new TreeSet<>();
    try (Stream<Path> modules = Files.list(PUBLISHED)) {
      for (Path module : modules.toList()) {
        if (!ApiListing.ofModule(module).isEmpty()) {
          withApi.add(module.getFileName().toString());
        }
      }
    }
    assertEquals(
        withApi,
        new TreeSet<>(listings().stream().map(ReleasedApiTest::moduleOf).toList()),
        "Each module with an API needs a listing. docs/contributors/releasing.md has the command");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class A { public void m() {} }        | class A { void m() {} }
          class A { public void m(int x) {} }   | class A { public void m(long x) {} }
          class A { public void m() {} }        | class A { public static void m() {} }
          class A { public void m() {} }        | class A { public final void m() {} }
          class A { public void m() {} }        | class A { public void m() throws Exception {} }
          class A { public Class<Long> f; }     | class A { public Class<Byte> f; }
          class A {}                            | final class A {}
          class A {}                            | abstract class A {}
          class A implements Cloneable {}       | class A {}
          class A<T> {}                         | class A<T extends Number> {}
          interface A {}                        | interface A { void m(); }
          interface A { default void m() {} }   | interface A { void m(); }
          interface A {}                        | interface A extends Runnable {}
          interface A {}                        | interface A extends B {} interface B { void m(); }
          @interface A {}                       | @interface A { int value(); }
          record A(int x) {}                    | record A(int x, int y) { public A(int x) { this(x, 0); } }
          record A(int x, int y) {}             | record A(int y, int x) {}
          enum A { X }                          | enum A { X, Y }
          sealed interface A { enum X implements A {} } | sealed interface A { enum X implements A {} enum Y implements A {} }
          """)
  void incompatibleChangeIsFound(String released, String changed) throws IOException {
    assertFalse(breaks(listing(released), listing(changed), Set.of()).isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class A { void hidden() {} }          | class A { public void m() {} }
          class A { public void m() {} }        | class A extends B {} class B { public void m() {} }
          interface A { void m(); }             | interface A { default void m() {} static void n() {} }
          interface A {}                        | interface A { interface B { void m(); } }
          @interface A {}                       | @interface A { int value() default 0; }
          record A(int x) {}                    | record A(int x) { public int twice() { return 2 * x; } }
          sealed interface A {} enum X implements A {} | sealed interface A {} enum X implements A {} enum Y implements A {}
          """)
  void compatibleChangeIsAllowed(String released, String changed) throws IOException {
    assertEquals(List.of(), breaks(listing(released), listing(changed), Set.of()));
  }

  /// Release 9 has added `Context.resume` without a default, so its listing is a real case.
  @Test
  void abstractMethodOfAContextIsABreakFromRelease8On() throws IOException {
    List<String> release9 = Files.readAllLines(LISTINGS.resolve("6ce4a811/core.txt"));
    String resume =
        "new, and without a default: dev.talma.Context: must implement resume(Throwable)";
    for (String release : List.of("971fe1ac", "9c94381b")) {
      Path listing = LISTINGS.resolve(release).resolve("core.txt");
      List<String> breaks = breaks(Files.readAllLines(listing), release9, exemptionsOf(listing));
      assertEquals(release.equals("9c94381b"), breaks.contains(resume), breaks::toString);
    }
  }

  private static List<String> breaks(
      Collection<String> released, Collection<String> present, Set<String> exempt) {
    Set<String> subjects = released.stream().map(ReleasedApiTest::subject).collect(toSet());
    List<String> breaks = new ArrayList<>();
    for (String line : released) {
      if (!line.contains(ApiListing.MUST_IMPLEMENT) && !present.contains(line)) {
        breaks.add("removed or changed: " + line);
      }
    }
    for (String line : present) {
      if (line.contains(ApiListing.MUST_IMPLEMENT)
          && subjects.contains(subject(line))
          && !exempt.contains(subject(line))
          && !released.contains(line)) {
        breaks.add("new, and without a default: " + line);
      }
    }
    return breaks;
  }

  private static String subject(String line) {
    return line.substring(0, line.indexOf(':'));
  }

  /// {@return the API of a source whose first type is the public type `A`}
  private Set<String> listing(String source) throws IOException {
    Path classes = Files.createTempDirectory(folder, "classes");
    Path file = Files.writeString(classes.resolve("A.java"), "package sample; public " + source);
    String[] arguments = {"-proc:none", "-cp", classes.toString(), file.toString()};
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    return ApiListing.of(classes);
  }
}
