package dev.talma.api;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.support.BreakingChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the API of each published module with that of the last release, which is listed in
/// `src/test/resources/released-api`. A break passes only if the changelog has its upgrade step.
class ReleasedApiTest {
  private static final Path LISTINGS = Path.of("src/test/resources/released-api");
  private static final Path PUBLISHED = Path.of("../../modules");

  /// The name of the field or method of a line.
  private static final Pattern MEMBER =
      Pattern.compile(
          ": (?:(?:protected|static|final) )*(\\w+)(?:<.*>)?\\(|: (?:protected|static|final) .* (\\w+)(?: = .*)?$");

  @TempDir Path folder;

  static List<Path> listings() throws IOException {
    try (Stream<Path> files = Files.list(LISTINGS)) {
      return files.sorted().toList();
    }
  }

  private static String moduleOf(Path listing) {
    return listing.getFileName().toString().replace(".txt", "");
  }

  @ParameterizedTest
  @MethodSource("listings")
  void moduleKeepsItsReleasedApi(Path listing) throws IOException {
    List<String> breaks =
        breaks(
            Files.readAllLines(listing),
            ApiListing.ofModule(PUBLISHED.resolve(moduleOf(listing))),
            BreakingChanges.names());
    assertTrue(
        breaks.isEmpty(),
        () ->
            "These changes break programs. Undo them, or name them in the changelog's table \"Breaking changes\":\n%s"
                .formatted(String.join("\n", breaks)));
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class A { public void m() {} }   | class A {}                | A.m | true
          class A { public void m() {} }   | class A {}                | A.n | false
          class A { public void m() {} }   | class A {}                | A   | false
          class A { public static int f; } | class A {}                | A.f | true
          class A {}                       | class A { A() {} }        | A   | true
          class A {}                       | final class A {}          | A   | true
          interface A {}                   | interface A { void m(); } | A   | true
          interface A {}                   | interface A { void m(); } | B   | false
          interface A { interface B { void m(); } } | interface A {}   | A.B | true
          interface A { interface B { void m(); } } | interface A {}   | A   | false
          """)
  void breakPassesOnlyIfTheChangelogNamesIt(
      String released, String changed, String name, boolean passes) throws IOException {
    assertEquals(passes, breaks(listing(released), listing(changed), Set.of(name)).isEmpty());
  }

  @Test
  void onlyUnreleasedBreaksWithAStepCount() {
    String changelog =
        """
        ## [Unreleased]
        ### Breaking changes
        | who is affected | what you will see | step |
        | callers of `A.m` or `B` | an error about `C` | call `D.n` |
        | callers of `E.m` | an error | |
        ### Added
        | `F` | is | new |
        ## [Release 12]
        ### Breaking changes
        | callers of `G.m` | an error | remove the call |
        """;
    assertEquals(Set.of("A.m", "B"), BreakingChanges.names(changelog));
  }

  /// @param announced the names that have an upgrade step
  private static List<String> breaks(
      Collection<String> released, Collection<String> present, Set<String> announced) {
    Set<String> former = released.stream().map(ReleasedApiTest::subject).collect(toSet());
    Set<String> current = present.stream().map(ReleasedApiTest::subject).collect(toSet());
    Stream<String> removed =
        released.stream()
            .filter(line -> !line.contains(ApiListing.MUST_IMPLEMENT) && !present.contains(line))
            .filter(line -> !announced.contains(nameOf(line, current.contains(subject(line)))))
            .map("removed or changed: "::concat);
    Stream<String> required =
        present.stream()
            .filter(line -> line.contains(ApiListing.MUST_IMPLEMENT) && !released.contains(line))
            .filter(line -> former.contains(subject(line)))
            .filter(line -> !announced.contains(nameOf(line, false)))
            .map("new, and without a default: "::concat);
    return Stream.concat(removed, required).toList();
  }

  /// {@return how the changelog names a line: `Type.member` for a field or method, otherwise `Type`}
  /// A Spring property and a module have their full names.
  private static String nameOf(String line, boolean withMember) {
    String type =
        subject(line).replaceFirst("^(property |module |([a-z]+\\.)+)", "").replace('$', '.');
    Matcher member = MEMBER.matcher(line);
    return withMember && member.find()
        ? type + "." + Objects.requireNonNullElse(member.group(1), member.group(2))
        : type;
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
