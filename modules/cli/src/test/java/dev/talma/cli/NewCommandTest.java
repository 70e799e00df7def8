package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewCommandTest {
  @TempDir Path folder;

  private static List<Path> files(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  void eachKindGetsItsNamesAndEachSourceOfTheTemplateIsUsed() throws IOException {
    Set<Path> used = new HashSet<>();
    for (int kind = 0; kind < 8; kind++) {
      Path project = folder.resolve("shop" + kind);
      Run.of(
              "new",
              project,
              "--group",
              "org.shop",
              "--kotlin=" + (kind % 2 == 1),
              "--spring=" + (kind % 4 > 1),
              "--gradle=" + (kind > 3))
          .prints("is ready");
      for (Path file : files(project)) {
        if (file.getParent().endsWith("talma-manual")) {
          continue; // its tutorials have a project of their own
        }
        used.add(file.getFileName());
        String text = file + Files.readString(file);
        assertFalse(
            Pattern.compile("#if|#end|@[a-z.-]+@|com.example|my-app|talma-parent")
                .matcher(text)
                .find(),
            text);
      }
    }
    for (String sources : List.of("src", "variants/src")) {
      for (Path file : files(Path.of("../../examples/template", sources))) {
        assertTrue(used.contains(file.getFileName()), file.toString());
      }
    }
  }

  @Test
  void projectHasTheOnePageAndEachLinkLeadsToAFile() throws IOException {
    Path project = folder.resolve("shop");
    Run.of("new", project).prints("is ready");
    assertEquals(
        Files.readString(Path.of("../../docs/manual/one-page.md"))
            .replaceAll("\\[([^]]+)]\\(\\.\\./(guides/[^)]+)\\)", "$1 (Talma's `docs/$2`)")
            .lines()
            .toList(),
        Files.readString(project.resolve("AGENTS.md"))
            .replace("talma-manual/", "")
            .lines()
            .toList());
    for (Path page : files(project).stream().filter(it -> it.toString().endsWith(".md")).toList()) {
      Pattern.compile("]\\(([^)#:]+)[)#]")
          .matcher(Files.readString(page))
          .results()
          .forEach(link ->
              assertTrue(
                  Files.exists(page.resolveSibling(link.group(1))), page + ": " + link.group()));
    }
    assertTrue(
        Files.readString(project.resolve("talma-manual/durable.md"))
            .contains("(Talma's `docs/reference/artifacts.md`)"));
  }

  @Test
  void badNamesLeaveNothingBehind() throws IOException {
    Path project = folder.resolve("shop");
    Run.of("new", "", "--spring", "--spring").fails(2, "is missing");
    Run.of("new", folder).fails(2, "exists already");
    Run.of("new", folder.resolve("a&b")).fails(2, "cannot be the name of a project");
    Run.of("new", project.resolve("below")).fails(2, "cannot write into the folder");
    Run.of("new", project, "--group", "my-firm").fails(2, "cannot be a Java package");
    Run.of("new", project, "--package", "org.new").fails(2, "cannot be a Java package");
    Run.of("new", project, "--kotlin", "--package", "in.shop").fails(2, "keyword of Kotlin");
    assertEquals(List.of(), files(folder));
  }
}
