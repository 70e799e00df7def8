package dev.talma.codec;

import dev.talma.ActorType;
import dev.talma.codec.format.json.SchemaFileContent;
import dev.talma.codec.format.types.MalformedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A check for the tests of a program. It finds a change of classes that a store or an older node
/// would reject, before the deploy does.
///
/// {@snippet :
/// SchemaFile.check(Path.of("src/test/talma-schemas.json"), ACCOUNT);
/// }
///
/// The file has all versions of the classes of each actor type. If the current classes are new and
/// pass the check, the check adds them to the file. Commit the file with the classes.
///
/// *Threading*: only one test at a time may check a file.
public final class SchemaFile {
  private SchemaFile() {}

  /// Checks the actor types of a program that runs as a cluster, with rolling deploys. The current
  /// classes must pass [#checkStore(Path, ActorType...)]. Also, they and each version in the file
  /// must understand each other's messages, replies and states. New classes and enum constants in
  /// messages pass, and so do removed ones if the type is not durable.
  ///
  /// @param file the file; it is created if it does not exist
  /// @param types the actor types. Other types in the file stay as they are
  /// @throws AssertionError if a change would be rejected. The message names each such type with
  ///   its field, and says what to do. The file stays unchanged
  /// @throws IllegalArgumentException if a class can be neither sent nor stored
  /// @throws UncheckedIOException if the file cannot be read or written
  public static void check(Path file, ActorType<?>... types) {
    check(file, List.of(types), true);
  }

  /// Checks the actor types of a program of which only one version runs at a time. For each durable
  /// type, a store with data of all versions in the file must accept the current classes. A stored
  /// reminder or message can outlive its class. So the check also fails if the messages have lost a
  /// class or an enum constant since the latest version, unless [Removed] names it.
  ///
  /// @param file the file; it is created if it does not exist
  /// @param types the actor types. Other types in the file stay as they are
  /// @throws AssertionError as for [#check(Path, ActorType...)]
  /// @throws IllegalArgumentException if a class cannot be stored
  /// @throws UncheckedIOException if the file cannot be read or written
  public static void checkStore(Path file, ActorType<?>... types) {
    check(file, List.of(types), false);
  }

  private static void check(Path file, List<ActorType<?>> types, boolean withNodes) {
    try {
      SchemaFileContent known =
          new SchemaFileContent(
              Files.exists(file) ? Files.readString(file).replaceFirst("^\\uFEFF", "") : "{}");
      List<String> problems = new ArrayList<>();
      types.forEach(type -> known.add(type, withNodes).ifPresent(problems::add));
      if (!problems.isEmpty()) {
        throw new AssertionError(
            "The classes do not fit their versions in "
                + file
                + ".\n"
                + String.join("\n", problems));
      }
      if (known.hasChanged()) {
        Path parent = file.toAbsolutePath().getParent();
        if (parent != null) {
          Files.createDirectories(parent);
        }
        Files.writeString(file, known.text());
      }
    } catch (MalformedException e) {
      throw new AssertionError(
          "%s is no file of schemas: %s. Restore it from version control"
              .formatted(file, e.getMessage()),
          e);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The file of schemas " + file + " cannot be read or written", e);
    }
  }
}
