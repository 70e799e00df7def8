package dev.talma.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs each program of the manual as a reader would, and compares its output with the pages.
class ProgramsTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Path EXPECTED = Path.of("expected");
  private static final String MAIN = "void main(";

  /// A code block of a page: its language, and its text.
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```");

  static List<String> programs() throws IOException {
    List<String> programs = new ArrayList<>();
    for (String name : namesIn(SOURCES, ".java")) {
      if (source(name).contains(MAIN)) {
        programs.add(name);
      }
    }
    return programs;
  }

  @Tag("long")
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest(name = "{0}")
  @MethodSource("programs")
  void programPrintsItsExpectedOutput(String name, @TempDir Path folder) throws Exception {
    Path output = folder.resolve("output");
    Path errors = folder.resolve("errors");
    var command =
        new ProcessBuilder(
                JavaProcess.command(System.getProperty("java.class.path"), Class.forName(name)))
            .directory(Files.createDirectory(folder.resolve("work")).toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile());
    command.command().add(1, "-Dstdout.encoding=UTF-8");
    if (source(name).contains("DATABASE_URL")) {
      command.environment().put("DATABASE_URL", databaseUrl());
    }

    Process process = command.start();
    try {
      boolean ended = process.waitFor(50, TimeUnit.SECONDS);
      String log = name + " has logged:\n" + read(errors);
      assertTrue(ended, () -> name + " does not end. " + log);
      assertEquals(expected(name), read(output), log);
      assertEquals(0, process.exitValue(), log);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void eachProgramHasAnExpectedOutput() throws IOException {
    assertEquals(programs(), namesIn(EXPECTED, ".out"));
  }

  @Test
  void pageWithAProgramShowsItsOutput() throws IOException {
    List<String> checked = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (Path page : pages()) {
      var blocks = BLOCK.matcher(read(page)).results().toList();
      for (String name : programs()) {
        String source = withoutSpace(source(name));
        String output = expected(name);
        if (blocks.stream().anyMatch(block -> isProgram(block.group(2), source))) {
          checked.add(name);
          if (!output.isEmpty() && blocks.stream().noneMatch(it -> it.group(2).equals(output))) {
            missing.add(ROOT.relativize(page) + " lacks a block with the output of " + name);
          }
        }
      }
    }
    assertFalse(checked.isEmpty(), "no page shows a program");
    assertEquals(List.of(), missing);
  }

  /// {@return whether a code block has a `main` method, and is made of pieces of a source} Empty
  /// lines divide the block into pieces.
  private static boolean isProgram(String block, String source) {
    return block.contains(MAIN)
        && Stream.of(block.split("\n\\s*\n")).allMatch(it -> source.contains(withoutSpace(it)));
  }

  /// A page may break lines elsewhere than its source, and leaves out the javadoc.
  private static String withoutSpace(String code) {
    return code.lines()
        .filter(line -> !line.strip().startsWith("///"))
        .collect(Collectors.joining())
        .replaceAll("\\s+", "");
  }

  private static String databaseUrl() throws Exception {
    var database = TestPostgres.newDatabase("select 1");
    return "jdbc:postgresql://%s:%d/%s?user=postgres"
        .formatted(
            database.getServerNames()[0], database.getPortNumbers()[0], database.getDatabaseName());
  }

  private static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
    for (String folder : List.of("docs/manual", "docs/guides", "docs/reference", "examples")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(folder), 2)) {
        files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
      }
    }
    return pages;
  }

  private static List<String> namesIn(Path folder, String extension) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(extension))
          .map(name -> name.substring(0, name.length() - extension.length()))
          .sorted()
          .toList();
    }
  }

  private static String source(String name) throws IOException {
    return read(SOURCES.resolve(name + ".java"));
  }

  private static String expected(String name) throws IOException {
    return read(EXPECTED.resolve(name + ".out"));
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file).replace("\r\n", "\n");
  }
}
