package dev.talma.cli;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "new",
    description = "Makes a project: a durable actor, a workflow, their tests, and a program.")
final class NewCommand implements Runnable {
  /// Such a name gets into file names, XML and Java.
  private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]*";

  private static final Set<String> KOTLIN_KEYWORDS =
      Set.of("as", "fun", "in", "is", "object", "typealias", "typeof", "val", "var", "when");
  private static final String ADVICE =
      " Choose the package with an option, as in: --package com.example.shop";

  @Parameters(paramLabel = "FOLDER", description = "A new folder. It gives the project its name.")
  private String folder = "";

  @Option(names = "--kotlin", description = "Kotlin in place of Java.")
  private boolean kotlin;

  @Option(
      names = "--spring",
      description = "A web service with Spring Boot in place of a plain program.")
  private boolean spring;

  @Option(names = "--gradle", description = "Gradle in place of Maven.")
  private boolean gradle;

  @Option(
      names = "--package",
      paramLabel = "NAME",
      description = "The package; by default the group, or com.example.")
  private String packageName = "";

  @Option(
      names = "--group",
      paramLabel = "ID",
      description = "Maven's group id; by default the package.")
  private String group = "";

  @Option(
      names = "--repository",
      paramLabel = "URL",
      description =
          "Use the fixed version that ./talma publish has put into this Maven repository or folder.")
  private @Nullable String repository;

  @CommandLine.Spec private CommandLine.Model.@Nullable CommandSpec spec;

  @Override
  public void run() {
    require(!folder.isEmpty(), "the name of the new folder is missing, as in: new my-app");
    Path target = Path.of(folder).toAbsolutePath();
    String chosen = !packageName.isEmpty() ? packageName : group.isEmpty() ? "com.example" : group;
    var project =
        new ProjectTemplate(
            String.valueOf(target.getFileName()),
            group.isEmpty() ? chosen : group,
            chosen,
            kotlin,
            spring,
            gradle);
    require(
        project.name().matches(NAME),
        "'"
            + project.name()
            + "' cannot be the name of a project: use letters, digits and . _ -, and begin with a letter or digit");
    require(
        project.group().matches(NAME),
        "'" + project.group() + "' cannot be a group id: it should look like com.example");
    require(
        chosen.matches("[\\w.]+") && SourceVersion.isName(chosen),
        "'" + chosen + "' cannot be a Java package." + ADVICE);
    require(
        !kotlin || Stream.of(chosen.split("\\.")).noneMatch(KOTLIN_KEYWORDS::contains),
        "'" + chosen + "' has a keyword of Kotlin." + ADVICE);
    require(!Files.exists(target, LinkOption.NOFOLLOW_LINKS), folder + " exists already");
    Path parent = Objects.requireNonNull(target.getParent());
    require(
        Files.isDirectory(parent) && Files.isWritable(parent),
        "cannot write into the folder " + parent);
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    try {
      Map<String, String> files = project.files();
      Optional<PinnedVersion> pinned = pinnedVersion();
      pinned.ifPresent(it -> files.replaceAll(it::applyTo));
      write(files, target);
      pinned.ifPresent(it ->
          out.printf(
              "%nThe project uses Talma %s from %s. ./talma publish puts that version there.%n",
              it.version(), it.repository()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot make " + folder, e);
    }
    report(project, out);
  }

  /// `./talma new` runs a jar with a snapshot version, and passes the fixed version as a property.
  private Optional<PinnedVersion> pinnedVersion() throws IOException {
    if (repository == null) {
      return Optional.empty();
    }
    String own = ProjectTemplate.versions().getProperty("talma.version");
    return Optional.of(PinnedVersion.of(System.getProperty("talma.version", own), repository));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw CommandFailure.wrongUse(otherwise);
    }
  }

  /// The folder gets its name only when it is complete.
  private static void write(Map<String, String> files, Path target) throws IOException {
    Path draft = Files.createDirectory(target.resolveSibling(".new-" + UUID.randomUUID()));
    try {
      for (var each : files.entrySet()) {
        Path file = draft.resolve(each.getKey());
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, each.getValue());
      }
      Files.move(draft, target);
    } catch (IOException e) {
      try (Stream<Path> written = Files.walk(draft)) {
        written.toList().reversed().forEach(it -> it.toFile().delete());
      }
      throw e;
    }
  }

  private void report(ProjectTemplate project, PrintWriter out) {
    boolean isWindows = File.separatorChar != '/';
    String quote = folder.contains(" ") ? "'" : "";
    String home = System.getProperty("java.home");
    String jdk = isWindows ? "$env:JAVA_HOME = '" + home + "'" : "export JAVA_HOME=" + home;
    out.printf("%n%1$s is ready:%n%n  cd %1$s%n", quote + folder + quote);
    if (!project.isDefault()) {
      out.println("  " + jdk);
    }
    out.printf(
        "  %-27s # runs the test%n  %-27s # runs the program%n", project.test(), project.run());
    if (project.isDefault()) {
      out.printf("%nMaven finds a JDK 25 by itself. If another tool needs it: %s%n", jdk);
    } else if (gradle) {
      out.printf("%nThe build needs Gradle 9.1 or newer.%n");
    }
    out.flush();
  }
}
