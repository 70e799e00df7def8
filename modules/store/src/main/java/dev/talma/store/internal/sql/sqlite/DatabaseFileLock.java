package dev.talma.store.internal.sql.sqlite;

import dev.talma.durable.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Makes sure that only one actor system uses the file of a store.
///
/// This class locks a second file beside the file of the store. A lock on the store's own file
/// would also lock out programs that only read the file. The operating system releases the lock
/// when the process ends, also after a crash. The second file is not deleted.
final class DatabaseFileLock implements AutoCloseable {
  /// The store files that this process uses. This set must be checked before a lock file is opened
  /// a second time: on Linux, closing the second handle would release the lock of the first handle.
  private static final Set<Path> HERE = ConcurrentHashMap.newKeySet();

  /// The position of the locked byte. The locked byte is behind the text in the file, because on
  /// Windows other processes cannot read a locked byte.
  private static final long LOCKED = 1024;

  private final Path file;
  private final FileChannel channel;

  private DatabaseFileLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /// @throws StoreException if another system uses the file
  static DatabaseFileLock of(Path file) {
    Path real;
    try {
      Path target = Files.exists(file) ? file.toRealPath() : file; // follows symbolic links
      Path lockFile = target.resolveSibling(target.getFileName() + ".lock");
      Path folder = lockFile.getParent();
      real = (folder == null ? lockFile : folder.toRealPath().resolve(lockFile.getFileName()));
    } catch (IOException e) {
      throw new StoreException(
          "The store %s could not be opened: there is no such folder. Create it".formatted(file),
          e);
    }
    if (!HERE.add(real)) {
      throw used(file, "another system of this process");
    }
    boolean owned = false;
    try {
      FileChannel channel =
          FileChannel.open(
              real, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      try {
        FileLock lock = channel.tryLock(LOCKED, 1, false);
        if (lock == null) {
          throw used(file, "another process " + Files.readString(real).strip());
        }
        channel.truncate(0);
        channel.write(
            ByteBuffer.wrap(
                (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII)));
        owned = true;
        return new DatabaseFileLock(real, channel);
      } finally {
        if (!owned) {
          channel.close();
        }
      }
    } catch (IOException e) {
      throw new StoreException(
          "The store %s could not be opened: %s cannot be locked. Check that this process may write to the folder"
              .formatted(file, real),
          e);
    } finally {
      if (!owned) {
        HERE.remove(real);
      }
    }
  }

  private static StoreException used(Path file, String owner) {
    return new StoreException(
        "The store %s is in use by %s. Close that one first, or choose another file"
            .formatted(file, owner));
  }

  @Override
  public void close() {
    if (!channel.isOpen()) {
      return; // closed before; another system may use the file now
    }
    try {
      channel.close();
    } catch (IOException _) {
      // The operating system releases the lock when the process ends.
    }
    HERE.remove(file);
  }
}
