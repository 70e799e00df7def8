package dev.talma.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the list of the examples.
class MainTest {

  static Iterable<Main.Example> examples() {
    return Main.EXAMPLES;
  }

  @ParameterizedTest
  @MethodSource("examples")
  void eachExampleHasAMainMethod(Main.Example example) throws Exception {
    assertNotNull(example.main());
  }

  @Test
  void eachDocumentedExampleExists() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(Path.of("../../README.md")));
    for (String folder : List.of("manual", "reference")) {
      try (Stream<Path> files = Files.walk(Path.of("../../docs", folder))) {
        files.filter(it -> it.toString().endsWith(".md")).forEach(pages::add);
      }
    }
    try (Stream<Path> examples = Files.list(Path.of(".."))) {
      examples.map(it -> it.resolve("README.md")).filter(Files::exists).forEach(pages::add);
    }
    Set<String> names = new TreeSet<>();
    Pattern call = Pattern.compile("\\./talma run ([a-z][a-z-]*)");
    for (Path page : pages) {
      call.matcher(Files.readString(page)).results().forEach(it -> names.add(it.group(1)));
    }

    Main.EXAMPLES.forEach(it -> names.remove(it.name()));
    assertEquals(Set.of("agent", "auction"), names, "the script starts only these two itself");
  }
}
