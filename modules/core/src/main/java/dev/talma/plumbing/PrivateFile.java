package dev.talma.plumbing;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Creates files for users' data, which only their owner can read. On Windows, a file has the rights of
/// its folder.
public final class PrivateFile {
  private static final Set<PosixFilePermission> MODE = PosixFilePermissions.fromString("rw-------");

  private PrivateFile() {}

  /// Creates an empty file. {@return false if the file exists; it then keeps its mode}
  ///
  /// The method is synchronized, because closing a file releases the locks of the whole process on it.
  /// So a second store must not open the file before the first one has created and closed it.
  ///
  /// @param file the file
  /// @throws IOException if the file cannot be created
  public static synchronized boolean create(Path file) throws IOException {
    if (Files.isSymbolicLink(file) && Files.notExists(file)) { // such as a link to a new volume
      return create(file.resolveSibling(Files.readSymbolicLink(file)));
    }
    try {
      Path _ =
          hasModes(file)
              ? Files.createFile(file, PosixFilePermissions.asFileAttribute(MODE))
              : Files.createFile(file);
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    }
  }

  /// Takes the rights of other accounts from a file that another library has just created.
  ///
  /// @param file the file; nothing happens if it does not exist
  /// @throws IOException if the mode cannot be changed
  public static void restrict(Path file) throws IOException {
    if (hasModes(file) && Files.exists(file)) {
      Path _ = Files.setPosixFilePermissions(file, MODE);
    }
  }

  /// {@return whether the mode of a file gives no right to other accounts}
  ///
  /// @param file the file
  /// @throws IOException if the mode cannot be read
  public static boolean isPrivate(Path file) throws IOException {
    return !hasModes(file)
        || PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------");
  }

  private static boolean hasModes(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
