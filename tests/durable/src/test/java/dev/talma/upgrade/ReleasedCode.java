package dev.talma.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.talma.cluster.Cluster;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.tools.ToolProvider;

/// The classes of the last release. They are compiled from the git history, against the present
/// versions of the libraries, and kept in `target`.
public final class ReleasedCode {
  /// The commit of the last release. `docs/contributors/releasing.md` says when to change it.
  static final String COMMIT = "6e0b0a579b6fe91730fe9795330c6c6d89527004";

  private static final List<String> MODULES =
      List.of("core", "codec", "store", "cluster", "workflow", "observer");
  private static final Path ROOT = Path.of("../..");

  /// The folder with the classes and resources of the release.
  static final Path CLASSES = classesOf(COMMIT);

  private ReleasedCode() {}

  private static Path classesOf(String commit) {
    return Path.of("target", "released-" + commit, String.join("-", MODULES)).toAbsolutePath();
  }

  /// {@return a class path with the release, the tests and the libraries} Skips the test if the
  /// checkout lacks the commit.
  ///
  /// @param work an empty folder for the sources
  public static String classPath(Path work) throws IOException {
    return classPath(COMMIT, work);
  }

  /// As [#classPath(Path)], for any release.
  static String classPath(String commit, Path work) throws IOException {
    List<String> libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(ReleasedCode::isLibrary)
            .toList();
    String path = String.join(File.pathSeparator, libraries);
    if (!Files.exists(classesOf(commit))) {
      assumeTrue(
          hasCommit(commit),
          "this checkout has no git history with the last release. In a shallow clone, run `git fetch --unshallow`");
      try (Stream<Path> optional = Files.list(Path.of("target", "optional-libraries"))) {
        compile(
            commit, optional.map(it -> File.pathSeparator + it).reduce(path, String::concat), work);
      }
    }
    return String.join(
        File.pathSeparator, classesOf(commit).toString(), locationOf(Jobs.class), path);
  }

  /// {@return the folder or jar from which a class was loaded}
  private static String locationOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /// {@return whether an entry of the class path is a jar without classes of Talma}
  private static boolean isLibrary(String entry) {
    if (!entry.endsWith(".jar")) {
      return false;
    }
    try (ZipFile jar = new ZipFile(entry)) {
      return jar.stream().noneMatch(each -> each.getName().startsWith("dev/talma/"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean hasCommit(String commit) {
    try {
      git(List.of("cat-file", "-e", commit));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /// The folder of the classes appears only when it is complete.
  private static void compile(String commit, String libraries, Path work) throws IOException {
    Path target = classesOf(commit);
    Path archive = work.resolve("sources.zip");
    List<String> export = new ArrayList<>(List.of("archive", "--output=" + archive, commit));
    MODULES.forEach(module -> export.add("modules/" + module + "/src/main"));
    git(export);

    Path classes =
        Files.createTempDirectory(Files.createDirectories(target.getParent()), "incomplete");
    copyScaleCube(classes);
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn"));
    arguments.addAll(List.of("-cp", classes + File.pathSeparator + libraries));
    arguments.addAll(List.of("-d", classes.toString()));
    try (FileSystem content = FileSystems.newFileSystem(archive);
        Stream<Path> files = Files.walk(content.getPath("/"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = file.subpath(5, file.getNameCount()).toString(); // modules/*/src/main/*/name
        boolean isSource = name.endsWith(".java");
        Path copy = copy(file, (isSource ? work : classes).resolve(name));
        if (isSource && !name.equals("module-info.java")) {
          arguments.add(copy.toString());
        }
      }
    }
    var errors = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, arguments.toArray(String[]::new));
    assertEquals(0, exitCode, () -> "The release does not compile:\n" + errors.toString(UTF_8));
    try {
      Files.move(classes, target, ATOMIC_MOVE);
    } catch (IOException failure) {
      if (!Files.exists(target)) { // otherwise, a test in another process was faster
        throw failure;
      }
    }
  }

  /// The library ScaleCube has no jar on the class path: the build copies its classes into the
  /// module of clusters. Only its jar renames them. Talma's own classes in these packages begin
  /// with `Talma`.
  private static void copyScaleCube(Path classes) throws IOException {
    Path root = Path.of(locationOf(Cluster.class)).resolveSibling("classes");
    try (Stream<Path> files = Files.walk(root.resolve("io/scalecube"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.getFileName().toString().startsWith("Talma")) {
          Path _ = copy(file, classes.resolve(root.relativize(file)));
        }
      }
    }
  }

  private static Path copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    // Several modules provide the same service.
    return to.getParent().endsWith("services")
        ? Files.write(
            to, Files.readAllLines(from), StandardOpenOption.CREATE, StandardOpenOption.APPEND)
        : Files.copy(from, to, REPLACE_EXISTING);
  }

  private static void git(List<String> arguments) throws IOException {
    List<String> command = Stream.concat(Stream.of("git"), arguments.stream()).toList();
    Process git =
        new ProcessBuilder(command).directory(ROOT.toFile()).redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    if (git.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " has failed: " + output);
    }
  }
}
