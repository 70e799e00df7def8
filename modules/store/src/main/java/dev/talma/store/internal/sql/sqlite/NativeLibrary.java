package dev.talma.store.internal.sql.sqlite;

import java.sql.SQLException;
import org.sqlite.SQLiteJDBCLoader;

/// The native library of SQLite, which the driver unpacks into a temporary folder.
final class NativeLibrary {
  static final String ADVICE =
      "Let this process write and run files in that folder, or name another folder with"
          + " -Dorg.sqlite.tmpdir. In a container with a read-only root file system, mount a volume at"
          + " /tmp, such as an emptyDir";

  private NativeLibrary() {}

  /// Loads the library, unless it is loaded. The driver would do that, too, but it does not name the
  /// folder, and does not try again after a failure.
  static void load() throws SQLException {
    try {
      boolean _ = SQLiteJDBCLoader.initialize();
    } catch (Exception | UnsatisfiedLinkError e) {
      String folder = System.getProperty("org.sqlite.tmpdir", System.getProperty("java.io.tmpdir"));
      throw new NotLoadedException(folder, e);
    }
  }

  static final class NotLoadedException extends SQLException {
    private static final long serialVersionUID = 1;

    private NotLoadedException(String folder, Throwable cause) {
      super("SQLite cannot unpack or load its library in the temporary folder " + folder, cause);
    }
  }
}
