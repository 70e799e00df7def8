package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Checks the documentation. Empty lines divide Java code into pieces, and each piece must be part
/// of a compiled source. No document names a test method. [LinksTest] checks the links.
class DocumentationTest {
  private static final Path ROOT = Modules.ROOT;
  private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```(?:java|kotlin)\\n(.*?)```");
  private static final Pattern IGNORED = Pattern.compile("///.*|// @(start|end)\\b.*");
  private static final String SNIPPET = "{@snippet :\n";

  private static final Pattern TEST = Pattern.compile("`([A-Z]\\w*Test)#(\\w+)`");

  private static String compiled;

  @BeforeAll
  static void readSources() throws IOException {
    compiled = normalized(read(sources()));
  }

  @TestFactory
  Stream<DynamicTest> javaInDocumentsIsCompiled() throws IOException {
    return documents()
        .map(document ->
            DynamicTest.dynamicTest(
                name(document), () -> assertShown(blocks(JAVA_BLOCK, read(document)))));
  }

  @TestFactory
  Stream<DynamicTest> javaInJavadocIsCompiled() throws IOException {
    return sources()
        .filter(source -> read(source).contains(SNIPPET))
        .map(source ->
            DynamicTest.dynamicTest(
                name(source),
                () -> {
                  assertShown(snippets(read(source).replaceAll("(?m)^ */// ?", "")));
                }));
  }

  /// The ids of promises connect the pages with the tests: see [PromisesTest].
  @Test
  void documentsNameNoTestMethods() throws IOException {
    assertEquals(
        List.of(), TEST.matcher(read(documents())).results().map(MatchResult::group).toList());
  }

  /// Without a phase, Maven selects no toolchain, and starts the machine's default `java`.
  @Test
  void commandsCompileBeforeTheyExecute() throws IOException {
    assertEquals(
        List.of(),
        read(documents())
            .lines()
            .filter(line -> line.contains("exec:exec") && !line.contains("compile exec:exec"))
            .toList());
  }

  private static void assertShown(List<String> blocks) {
    assertAll(
        blocks.stream()
            .flatMap(block -> Stream.of(block.split("\n\\s*\n")))
            .map(block ->
                () -> {
                  String wanted = normalized(block);
                  assertFalse(wanted.isBlank(), "an empty example");
                  if (!compiled.contains(wanted)) {
                    fail("no compiled source has these lines:\n" + block);
                  }
                }));
  }

  private static List<String> blocks(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  /// Finds the snippets in a javadoc. A snippet ends at the closing brace.
  private static List<String> snippets(String text) {
    List<String> found = new ArrayList<>();
    for (int at = text.indexOf(SNIPPET); at >= 0; at = text.indexOf(SNIPPET, at)) {
      int begin = at + SNIPPET.length();
      int open = 1;
      for (at = begin; open > 0; at++) {
        char c = text.charAt(at);
        open += c == '{' ? 1 : c == '}' ? -1 : 0;
      }
      found.add(text.substring(begin, at - 1));
    }
    return found;
  }

  /// Removes the javadoc of a source, because a snippet in the javadoc must not count as its own
  /// source. Removes comments that mark the beginning or the end of a snippet. Removes all white
  /// space, because the same code can have other line breaks in a document than in its source.
  private static String normalized(String text) {
    return text.lines()
        .filter(line -> !IGNORED.matcher(line.strip()).matches())
        .collect(Collectors.joining("\n"))
        .replaceAll("\\s+", "");
  }

  static Stream<Path> documents() throws IOException {
    List<Path> found = new ArrayList<>(List.of(ROOT.resolve("README.md")));
    found.add(ROOT.resolve("CONTRIBUTING.md"));
    found.add(ROOT.resolve("SECURITY.md"));
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      docs.filter(path ->
              path.toString().endsWith(".md") && !path.startsWith(ROOT.resolve("docs/site")))
          .filter(path -> !path.startsWith(ROOT.resolve("docs/format")))
          .sorted()
          .forEach(found::add);
    }
    try (Stream<Path> examples = Files.list(ROOT.resolve("examples"))) {
      examples
          .filter(example -> !example.endsWith("template")) // its README is that of a new project
          .map(example -> example.resolve("README.md"))
          .filter(Files::exists)
          .sorted()
          .forEach(found::add);
    }
    try (Stream<Path> gallery = Files.walk(ROOT.resolve("examples/gallery/src"))) {
      gallery.filter(path -> path.endsWith("README.md")).sorted().forEach(found::add);
    }
    return found.stream();
  }

  /// {@return the Java and Kotlin files of all Maven modules}
  static Stream<Path> sources() throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path module : Modules.folders().toList()) {
      try (Stream<Path> files = Files.walk(module)) {
        files
            .filter(path -> path.toString().endsWith(".java") || path.toString().endsWith(".kt"))
            .filter(path -> path.toString().contains("/src/"))
            .sorted()
            .forEach(found::add);
      }
    }
    return found.stream();
  }

  static String read(Stream<Path> files) {
    return files.map(DocumentationTest::read).collect(Collectors.joining("\n"));
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static String name(Path file) {
    return ROOT.relativize(file).toString();
  }
}
